package dev.rota.internal.release;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads lists of SHA-256 checksums in the GNU and BSD formats. */
public final class Checksums {
    private static final Pattern GNU_LINE = Pattern.compile("(?<sum>\\p{XDigit}{64})(?:\\s+\\*?(?:.*/)?(?<name>.+))?");
    private static final Pattern BSD_LINE =
            Pattern.compile("SHA2?-?256 ?\\((?:.*/)?(?<name>.+)\\) ?= (?<sum>\\p{XDigit}{64})");

    private Checksums() {}

    /** The checksum of a file, in lower case. One without a name counts only if it is the whole list. */
    public static Optional<String> of(String name, String list) {
        List<String> lines = list.strip().lines().map(String::strip).toList();
        return lines.stream()
                .flatMap(line -> Stream.of(GNU_LINE.matcher(line), BSD_LINE.matcher(line)))
                .filter(m -> m.matches()
                        && (m.group("name") == null
                                ? lines.size() == 1
                                : m.group("name").equals(name)))
                .map(m -> m.group("sum").toLowerCase(Locale.ROOT))
                .findFirst();
    }
}
