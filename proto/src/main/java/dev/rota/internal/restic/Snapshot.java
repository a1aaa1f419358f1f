package dev.rota.internal.restic;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.TreeMap;

/**
 * One of Rota's snapshots in a restic repository.
 *
 * @param tags the value of each {@code NAME=VALUE}; empty for a plain name
 */
public record Snapshot(String id, Instant time, String host, Map<String, String> tags) {
    private static final int SHORT_ID = 8;

    static Snapshot of(JsonObject json) {
        Map<String, String> tags = new TreeMap<>();
        for (JsonElement tag : json.has("tags") ? json.getAsJsonArray("tags") : new JsonArray()) {
            String[] parts = tag.getAsString().split("=", 2);
            tags.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        String host = json.has("hostname") ? json.get("hostname").getAsString() : "";
        return new Snapshot(
                json.get("id").getAsString(),
                OffsetDateTime.parse(json.get("time").getAsString()).toInstant(),
                host,
                tags);
    }

    /** An id as restic shows it. */
    public static String shortId(String id) {
        return id.substring(0, Math.min(id.length(), SHORT_ID));
    }

    /** Whether this text is an id, or a beginning of it that is at least as long as the short id. */
    public static boolean isNamedBy(String id, String text) {
        return text.length() >= SHORT_ID && id.startsWith(text);
    }

    /** Empty if it has no such tag. */
    public String tag(String name) {
        return tags.getOrDefault(name, "");
    }
}
