package dev.rota.agent.action.compose.rule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes an image's name into the text of a Compose file or of {@code .env}, and keeps its comments and quotes. */
public final class ImageEdits {
    private ImageEdits() {}

    private static Pattern assignment(String variable) {
        return Pattern.compile(
                "^([ \\t]*(?:export[ \\t]+)?" + Pattern.quote(variable) + "[ \\t]*[=:][ \\t]*[\"']?)[^\"'\\s]*",
                Pattern.MULTILINE | Pattern.UNIX_LINES);
    }

    public static boolean assigns(String text, String variable) {
        return assignment(variable).matcher(text).find();
    }

    /** Changes the variable where it is assigned, or else appends it. */
    public static String assign(String text, String variable, String value) {
        if (assigns(text, variable)) {
            return assignment(variable).matcher(text).replaceAll("$1" + Matcher.quoteReplacement(value));
        }
        return text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + variable + "=" + value + "\n";
    }

    /** Replaces a whole name, after {@code image:} or an anchor. */
    public static String rename(String text, String from, String to) {
        return replace(text, from, to, "[\"',}\\s]|$");
    }

    /** Replaces a repository whose tag is a variable. */
    public static String move(String text, String from, String to) {
        return replace(text, from, to, "[:@]");
    }

    private static String replace(String text, String from, String to, String end) {
        Pattern name =
                Pattern.compile("((?:image[\"']?:|&[^ \\n]+)[ \\t]*[\"']?)" + Pattern.quote(from) + "(?=" + end + ")");
        return name.matcher(text).replaceAll(found -> {
            boolean inComment = text.lastIndexOf('#', found.start()) > text.lastIndexOf('\n', found.start());
            return inComment ? "$0" : "$1" + Matcher.quoteReplacement(to);
        });
    }

    /**
     * The value that a variable needs for a service to get an image.
     *
     * @param form the service's image if the variable is {@code probe}
     */
    public static Optional<String> valueFor(String form, String probe, String reference) {
        String before = form.substring(0, form.indexOf(probe));
        String after = form.substring(before.length() + probe.length());
        return spellings(reference).stream()
                .filter(name -> name.startsWith(before)
                        && name.endsWith(after)
                        && name.length() >= before.length() + after.length())
                .map(name -> name.substring(before.length(), name.length() - after.length()))
                .findFirst();
    }

    /** Docker Hub's images have several names. */
    private static List<String> spellings(String reference) {
        if (reference.matches("(?!docker\\.io/)([^/]*[.:][^/]*|localhost)/.*")) {
            return List.of(reference);
        }
        String shortest = reference.replaceFirst("^(docker\\.io/)?(library/)?", "");
        return List.of(reference, shortest, "docker.io/" + shortest, "docker.io/library/" + shortest);
    }

    /** The variables that a file assigns. */
    public static Set<String> assigned(String text) {
        return Pattern.compile("^[ \\t]*(?:export[ \\t]+)?([A-Za-z_]\\w*)[ \\t]*=", Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }
}
