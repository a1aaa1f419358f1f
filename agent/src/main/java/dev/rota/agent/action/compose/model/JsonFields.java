package dev.rota.agent.action.compose.model;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A JSON value whose missing, null or differently typed parts read as empty. Docker's versions differ in which fields they print. */
public record JsonFields(JsonElement element) {
    public static JsonFields parse(String text) {
        return new JsonFields(JsonParser.parseString(text));
    }

    public JsonFields at(String... keys) {
        JsonElement found = element;
        for (String key : keys) {
            found = found instanceof JsonObject object && object.has(key) ? object.get(key) : JsonNull.INSTANCE;
        }
        return new JsonFields(found);
    }

    boolean exists() {
        return !element.isJsonNull();
    }

    public String text() {
        return element.isJsonPrimitive() ? element.getAsString() : "";
    }

    boolean isTrue() {
        return text().equals("true");
    }

    public int number() {
        return element.isJsonPrimitive() && element.getAsJsonPrimitive().isNumber() ? element.getAsInt() : 0;
    }

    public List<JsonFields> items() {
        return element instanceof JsonArray array
                ? array.asList().stream().map(JsonFields::new).toList()
                : List.of();
    }

    /** The strings of an array, or a single string as a list of one. */
    public List<String> texts() {
        return element.isJsonPrimitive()
                ? List.of(text())
                : items().stream().map(JsonFields::text).toList();
    }

    SortedMap<String, JsonFields> members() {
        SortedMap<String, JsonFields> members = new TreeMap<>();
        if (element instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> members.put(key, new JsonFields(value)));
        }
        return members;
    }

    SortedMap<String, String> textsByKey() {
        SortedMap<String, String> texts = new TreeMap<>();
        members().forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    /** An array of {@code NAME=VALUE}. */
    SortedMap<String, String> assignments() {
        SortedMap<String, String> values = new TreeMap<>();
        for (String assignment : texts()) {
            String[] parts = assignment.split("=", 2);
            values.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        return values;
    }
}
