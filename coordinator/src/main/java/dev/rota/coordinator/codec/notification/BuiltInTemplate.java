package dev.rota.coordinator.codec.notification;

import dev.rota.coordinator.domain.notification.Notification;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Payload formats for common webhook receivers. Notification text can contain node output, so chat formats escape
 * markup and mass mentions.
 */
public enum BuiltInTemplate implements NotificationTemplate {
    /** All fields, for programs. */
    JSON("json"),
    /** Incoming webhooks of Slack. */
    SLACK("slack"),
    /** Microsoft Teams workflows, which accept only Adaptive Cards. */
    TEAMS("teams"),
    /** Incoming webhooks of Mattermost and other receivers of Markdown text. */
    MATTERMOST("mattermost"),
    /** Plain text. */
    TEXT("text");

    /** A zero-width space, which breaks up mentions, tags and links. */
    private static final String NOTHING = "\u200b";

    private final String label;

    BuiltInTemplate(String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }

    public static Optional<BuiltInTemplate> of(String label) {
        return Arrays.stream(values()).filter(t -> t.label.equals(label)).findFirst();
    }

    public static String[] labels() {
        return Arrays.stream(values()).map(BuiltInTemplate::label).toArray(String[]::new);
    }

    @Override
    public String contentType() {
        return this == TEXT ? "text/plain; charset=utf-8" : "application/json";
    }

    @Override
    public String body(Notification n) {
        return switch (this) {
            case JSON -> json(n);
            case SLACK -> slack(n.text());
            case TEAMS -> teams(n.text());
            case MATTERMOST -> JsonText.of(Map.of("text", plain(n.text())));
            case TEXT -> n.text();
        };
    }

    private static String json(Notification n) {
        Map<String, Object> all = JsonText.object();
        all.putAll(NotificationFields.of(n));
        all.put("clusters", List.copyOf(n.clusters()));
        return JsonText.of(all);
    }

    private static String slack(String shown) {
        Map<String, Object> text = JsonText.object();
        text.put("type", "plain_text");
        text.put("text", shown);
        text.put("emoji", false);
        Map<String, Object> block = JsonText.object();
        block.put("type", "section");
        block.put("text", text);
        Map<String, Object> all = JsonText.object();
        // Slack shows this only in notifications, where just these three characters start markup.
        all.put("text", shown.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
        all.put("blocks", List.of(block));
        return JsonText.of(all);
    }

    private static String teams(String shown) {
        Map<String, Object> card = JsonText.object();
        card.put("$schema", "http://adaptivecards.io/schemas/adaptive-card.json");
        card.put("type", "AdaptiveCard");
        card.put("version", "1.2");
        card.put("body", shown.lines().map(BuiltInTemplate::line).toList());
        Map<String, Object> attachment = JsonText.object();
        attachment.put("contentType", "application/vnd.microsoft.card.adaptive");
        attachment.put("content", card);
        Map<String, Object> all = JsonText.object();
        all.put("type", "message");
        all.put("attachments", List.of(attachment));
        return JsonText.of(all);
    }

    /**
     * Text blocks render some Markdown, so link syntax is broken up to keep the target visible. Text runs render none, but Teams rejects
     * them in some places.
     */
    private static Map<String, Object> line(String text) {
        Map<String, Object> block = JsonText.object();
        block.put("type", "TextBlock");
        block.put("text", text.replace("](", "]" + NOTHING + "("));
        block.put("wrap", true);
        return block;
    }

    /** Escapes Markdown. */
    private static String plain(String text) {
        return text.replaceAll("([\\\\`*_{}\\[\\]()~|<>])", "\\\\$1").replaceAll("([@#])", "$1" + NOTHING);
    }
}
