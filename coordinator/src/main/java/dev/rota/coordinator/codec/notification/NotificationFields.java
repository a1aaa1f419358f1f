package dev.rota.coordinator.codec.notification;

import dev.rota.coordinator.domain.notification.Notification;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Maps a notification to the named fields that receivers see. */
public final class NotificationFields {
    private NotificationFields() {}

    /** The field values by name, some possibly empty. Cluster names are separated by commas. */
    public static Map<String, String> of(Notification n) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("id", n.id().toString());
        all.put("event", n.kind().label());
        all.put("code", n.code());
        all.put("clusters", String.join(",", n.clusters()));
        all.put("rollout", n.rollout());
        all.put("node", n.node());
        all.put("sentence", n.sentence());
        all.put("at", n.at().toString());
        all.put("command", n.command());
        all.put("remedy", n.remedy());
        all.put("link", n.link());
        all.put("text", n.text());
        return Collections.unmodifiableMap(all);
    }
}
