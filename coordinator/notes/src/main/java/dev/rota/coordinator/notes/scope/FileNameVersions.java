package dev.rota.coordinator.notes.scope;

import dev.rota.coordinator.notes.scope.Heading.Certainty;
import dev.rota.notefile.NoteNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Extracts releases from paths such as {@code from_17.03_to_17.06.md}, {@code upgrade_3_5.md}, {@code e6.0.0.en.md}
 * and {@code 23.01/upgrade.md}.
 */
public final class FileNameVersions {
    private static final int MAX_LENGTH = 200;
    private static final int MAX_PARTS = 4;

    private FileNameVersions() {}

    /** The releases in the name of a file, or else in that of its directory. */
    public static Optional<Heading> read(String path) {
        return ofFile(path).or(() -> ofDirectory(path));
    }

    static Optional<Heading> ofFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        int extension = NoteNames.extension(name).length();
        return versions(extension == 0 ? name : name.substring(0, name.lastIndexOf('.')));
    }

    static Optional<Heading> ofDirectory(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? Optional.empty() : versions(path.substring(path.lastIndexOf('/', slash - 1) + 1, slash));
    }

    private static Optional<Heading> versions(String name) {
        if (name.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        return Heading.of(words(name.toLowerCase(Locale.ROOT)))
                .map(h -> h.certainty() == Certainty.NUMBERED
                                && h.to().low().parts().size() > 2
                        ? h.with(Certainty.CERTAIN)
                        : h);
    }

    /** Rewrites a name as a heading: {@code changes-26_0_0} becomes "changes 26.0.0". */
    private static String words(String name) {
        List<String> parts = new ArrayList<>();
        StringBuilder separators = new StringBuilder();
        int start = 0;
        for (int at = 0; at <= name.length(); at++) {
            char c = at < name.length() ? name.charAt(at) : ' ';
            boolean afterWord = c == '.' && at > 0 && Character.isLetter(name.charAt(at - 1));
            if (c == '_' || c == '-' || c == ' ' || afterWord) {
                parts.add(name.substring(start, at));
                separators.append(c);
                start = at + 1;
            }
        }
        StringBuilder heading = new StringBuilder();
        int at = 0;
        while (at < parts.size()) {
            int end = versionEnd(parts, separators, at);
            List<String> run = parts.subList(at, end);
            String first = run.get(0);
            // A date, or the position of a page in its chapter.
            boolean ordinal = first.startsWith("0") && first.length() > 1;
            boolean version = run.size() <= MAX_PARTS && !ordinal && !new HeadingWord(first, "").isDate();
            heading.append(String.join(version ? "." : "-", run)).append(' ');
            at = end;
        }
        return heading.toString();
    }

    /** The end of the numbers that one kind of separator joins to the part at {@code at}. */
    private static int versionEnd(List<String> parts, CharSequence separators, int at) {
        String first = parts.get(at);
        int end = at + 1;
        if (isNumber(first.startsWith("v") ? first.substring(1) : first)) {
            while (end < parts.size()
                    && separators.charAt(end - 1) == separators.charAt(at)
                    && (isNumber(parts.get(end)) || parts.get(end).equals("x"))) {
                end++;
            }
        }
        return end;
    }

    private static boolean isNumber(String part) {
        return new HeadingWord(part, "").isNumber();
    }
}
