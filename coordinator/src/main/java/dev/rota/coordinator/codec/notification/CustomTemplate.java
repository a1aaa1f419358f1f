package dev.rota.coordinator.codec.notification;

import dev.rota.contract.Template;
import dev.rota.coordinator.domain.notification.Notification;
import java.util.LinkedHashMap;
import java.util.Map;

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

    @Override
    public String toString() {
        return label();
    }
}
