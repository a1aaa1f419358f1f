package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A YAML example of a how-to page. */
record YamlExample(String text) {
    /** The page's first example that starts with this line. */
    static YamlExample of(String page, String firstLine) throws IOException {
        String text = Files.readString(Scene.repository().resolve("deploy/doc/how-to/" + page));
        assertThat(text).contains(firstLine + "\n");
        int begin = text.indexOf(firstLine + "\n");
        return new YamlExample(text.substring(begin, text.indexOf("```", begin)));
    }

    YamlExample replace(String placeholder, Object value) {
        assertThat(text).contains(placeholder);
        return new YamlExample(text.replace(placeholder, value.toString()));
    }

    /** Adds the example's keys to a configuration that the harness has written as JSON. */
    void addTo(Path file) throws IOException {
        JsonObject settings = Json.parse(Files.readString(file));
        Object example = new Load(LoadSettings.builder().build()).loadFromString(text);
        merge(new Gson().toJsonTree(example).getAsJsonObject(), settings);
        Files.writeString(file, settings.toString());
    }

    private static void merge(JsonObject from, JsonObject into) {
        from.asMap().forEach((key, value) -> {
            if (value.isJsonObject() && into.has(key)) {
                merge(value.getAsJsonObject(), into.getAsJsonObject(key));
            } else {
                into.add(key, value);
            }
        });
    }
}
