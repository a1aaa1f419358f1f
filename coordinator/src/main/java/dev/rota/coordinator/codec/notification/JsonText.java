package dev.rota.coordinator.codec.notification;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The Gson settings of the coordinator's JSON output: indented, and without HTML escapes. */
public final class JsonText {
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private JsonText() {}

    /** An object whose fields keep their order. */
    public static Map<String, Object> object() {
        return new LinkedHashMap<>();
    }

    /** The document, ended by a line feed. */
    public static String of(Object value) {
        return json(value) + "\n";
    }

    /** The text as a JSON string, without the quotes. */
    static String escaped(String text) {
        String quoted = json(text);
        return quoted.substring(1, quoted.length() - 1);
    }

    /** Also escapes DEL and surrogates: text that was cut inside a surrogate pair has no UTF-8 encoding. */
    private static String json(Object value) {
        return GSON.toJson(value)
                .chars()
                .mapToObj(c ->
                        c == 0x7f || Character.isSurrogate((char) c) ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
