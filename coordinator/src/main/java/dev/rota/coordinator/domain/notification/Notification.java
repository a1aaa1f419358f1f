package dev.rota.coordinator.domain.notification;

import dev.rota.contract.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A message for notification targets. Each text field is one line without control characters.
 *
 * @param code a stable code that refines the kind; may be empty
 * @param clusters the affected clusters; empty for all
 * @param rollout may be empty
 * @param node may be empty
 * @param sentence at most {@value #MAX_SENTENCE} characters
 * @param command a suggested next command; may be empty
 * @param remedy the best checked way out, with its command; set only for a delivery, and may be empty
 * @param link the console's page about it; set only for a delivery, and empty without a console
 */
public record Notification(
        NotificationId id,
        NotificationKind kind,
        String code,
        SortedSet<String> clusters,
        String rollout,
        String node,
        String sentence,
        Instant at,
        String command,
        String remedy,
        String link) {
    /** Longer sentences are truncated: chat systems accept about 2000 characters, and escaping adds some. */
    public static final int MAX_SENTENCE = 1000;

    private static final int MAX_REMEDY = 600;
    private static final int MAX_WORD = 300;
    private static final String NO_TEXT = "[\\p{Cntrl}\\u0080-\\u009f\\u2028\\u2029]+";

    public Notification {
        code = line(code, MAX_WORD);
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
        rollout = line(rollout, MAX_WORD);
        node = line(node, MAX_WORD);
        sentence = line(sentence, MAX_SENTENCE);
        command = line(command, MAX_WORD);
        // A command that is cut short may do something else.
        remedy = remedy.length() > MAX_REMEDY ? "" : line(remedy, MAX_REMEDY);
    }

    /** Without a remedy and a link. */
    public Notification(
            NotificationId id,
            NotificationKind kind,
            String code,
            SortedSet<String> clusters,
            String rollout,
            String node,
            String sentence,
            Instant at,
            String command) {
        this(id, kind, code, clusters, rollout, node, sentence, at, command, "", "");
    }

    public Notification withLink(String url) {
        return new Notification(id, kind, code, clusters, rollout, node, sentence, at, command, remedy, url);
    }

    public Notification withRemedy(String text) {
        return new Notification(id, kind, code, clusters, rollout, node, sentence, at, command, text, link);
    }

    /** Creates a notification that tests delivery. */
    public static Notification test(String sentence, Instant at) {
        // Each test gets its own id, so that receivers do not discard it as a duplicate.
        NotificationId id = new NotificationId(at.toEpochMilli(), 0);
        return new Notification(
                id, NotificationKind.TEST, "", new TreeSet<>(), "", "", sentence, at, "rota notifications");
    }

    /** Formats the notification as two to five lines of plain text. */
    public String text() {
        List<String> about = new ArrayList<>();
        if (!rollout.isEmpty()) {
            about.add("rollout " + rollout);
        }
        if (!node.isEmpty()) {
            about.add("node " + node);
        }
        about.add(Instant.ofEpochSecond(at.getEpochSecond()).toString());
        return "[" + kind.label() + "] " + sentence + "\n" + String.join(", ", about)
                + (command.isEmpty() ? "" : "\nnext: " + command)
                + (remedy.isEmpty() ? "" : "\nremedy: " + remedy)
                + (link.isEmpty() ? "" : "\n" + link);
    }

    private static String line(String text, int max) {
        return Text.shorten(text.replaceAll(NO_TEXT, " ").strip(), max);
    }
}
