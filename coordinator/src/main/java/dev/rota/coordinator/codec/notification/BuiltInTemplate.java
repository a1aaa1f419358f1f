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
    /** All of it, for programs. */
    JSON("json"),
    /** Incoming webhooks of Slack. */
    SLACK("slack"),
    /** Workflows of Microsoft Teams, which take Adaptive Cards only. */
    TEAMS("teams"),
    /** Incoming webhooks of Mattermost and others that take a text in Markdown. */
    MATTERMOST("mattermost"),
    /** Its text alone. */
    TEXT("text");

    /** Has no width, and keeps what stands before it from being a call, a tag or a link. */
    private static final String NOTHING = "\u200b";

    private final String label;

    BuiltInTemplate(String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }

    /** The one with that label. */
    public static Optional<BuiltInTemplate> of(String label) {
        return Arrays.stream(values()).filter(t -> t.label.equals(label)).findFirst();
    }

    /** The words there are. */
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
        // Shown in notifications only; the three characters are all that begins markup there.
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
     * Text blocks take some Markdown: what looks like a link must not hide where it leads. Runs of text take none, but Teams refuses them
     * in some places.
     */
    private static Map<String, Object> line(String text) {
        Map<String, Object> block = JsonText.object();
        block.put("type", "TextBlock");
        block.put("text", text.replace("](", "]" + NOTHING + "("));
        block.put("wrap", true);
        return block;
    }

    /** Text that Markdown shows as it is. */
    private static String plain(String text) {
        return text.replaceAll("([\\\\`*_{}\\[\\]()~|<>])", "\\\\$1").replaceAll("([@#])", "$1" + NOTHING);
    }
}
