package dev.rota.demo;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Optional;

/** Reads what {@code rota --output json} prints; an omitted field has its empty value. */
public final class Json {
    private Json() {}

    /**
     * Parses an object.
     *
     * @throws IllegalStateException quoting the text, if it is not a JSON object
     */
    public static JsonObject parse(String text) {
        try {
            return JsonParser.parseString(text).getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) {
            throw new IllegalStateException("not a JSON object: " + text, e);
        }
    }

    public static String text(JsonObject object, String field) {
        return field(object, field).map(JsonElement::getAsString).orElse("");
    }

    /** Reads a number. Protobuf JSON quotes 64-bit numbers. */
    public static long number(JsonObject object, String field) {
        return field(object, field).map(JsonElement::getAsLong).orElse(0L);
    }

    public static boolean flag(JsonObject object, String field) {
        return field(object, field).map(JsonElement::getAsBoolean).orElse(false);
    }

    public static JsonArray list(JsonObject object, String field) {
        return field(object, field).map(JsonElement::getAsJsonArray).orElseGet(JsonArray::new);
    }

    public static List<JsonObject> objects(JsonObject object, String field) {
        return list(object, field).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    public static List<String> strings(JsonObject object, String field) {
        return list(object, field).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    public static JsonObject object(JsonObject object, String field) {
        return field(object, field).map(JsonElement::getAsJsonObject).orElseGet(JsonObject::new);
    }

    private static Optional<JsonElement> field(JsonObject object, String field) {
        return Optional.ofNullable(object.get(field)).filter(value -> !value.isJsonNull());
    }
}
