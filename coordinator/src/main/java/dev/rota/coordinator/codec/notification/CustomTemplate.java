package dev.rota.coordinator.codec.notification;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import dev.rota.contract.template.Template;
import dev.rota.coordinator.domain.notification.Notification;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator-defined JSON template for notifications.
 *
 * @param text with <code>${...}</code> inside its strings for the {@linkplain NotificationFields parts} of a notice; may hold secrets
 */
public record CustomTemplate(String text) implements NotificationTemplate {
    @Override
    public String label() {
        return "own template";
    }

    @Override
    public String contentType() {
        return "application/json";
    }

    @Override
    public String body(Notification n) {
        Map<String, String> escaped = new LinkedHashMap<>();
        NotificationFields.of(n).forEach((name, value) -> escaped.put(name, JsonText.escaped(value)));
        return Template.expand(text, escaped);
    }

    /** Why the body would not be JSON. Never quotes the text. */
    public Optional<String> problem() {
        Map<String, String> samples = new LinkedHashMap<>();
        // An id is also valid as a JSON number. All other fields need quotes.
        Template.names(text).forEach(name -> samples.put(name, name.equals("id") ? "1.1" : "x"));
        try (JsonReader reader = new JsonReader(new StringReader(Template.expand(text, samples)))) {
            reader.setStrictness(Strictness.STRICT);
            while (reader.hasNext()) {
                var unused = new Gson().getAdapter(JsonElement.class).read(reader);
            }
            return Optional.empty();
        } catch (IOException e) {
            Matcher line = Pattern.compile(" at line \\d+").matcher(String.valueOf(e.getMessage()));
            return Optional.of("body is not valid JSON" + (line.find() ? line.group() + " of its text" : "")
                    + "; check its syntax, and put each field inside quotes: \"${sentence}\"");
        }
    }

    @Override
    public String toString() {
        return label();
    }
}
