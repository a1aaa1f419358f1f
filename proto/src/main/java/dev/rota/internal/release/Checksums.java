package dev.rota.internal.release;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads lists of SHA-256 checksums in the GNU and BSD formats. */
public final class Checksums {
    private static final Pattern GNU_LINE = Pattern.compile("(?<sum>\\p{XDigit}{64})(?:\\s+\\*?(?<name>.+))?");
    private static final Pattern BSD_LINE = Pattern.compile("SHA2?-?256 ?\\((?<name>.+)\\) ?= (?<sum>\\p{XDigit}{64})");

    private Checksums() {}

    /**
     * The checksum of a file, in lower case. Among lines with its name, the directories decide. One without a name counts only if it is the whole list.
     *
     * @throws IllegalArgumentException if several checksums fit equally well
     */
    public static Optional<String> of(String path, String list) {
        List<String> lines = list.strip().lines().map(String::strip).toList();
        NavigableMap<Integer, Map<String, String>> byFit = new TreeMap<>();
        lines.stream()
                .flatMap(line -> Stream.of(GNU_LINE.matcher(line), BSD_LINE.matcher(line)))
                .filter(m -> m.matches() && (m.group("name") != null || lines.size() == 1))
                .forEach(m -> {
                    String name = Objects.requireNonNullElse(m.group("name"), path);
                    byFit.computeIfAbsent(fit(names(path), names(name)), fit -> new LinkedHashMap<>())
                            .put(m.group("sum").toLowerCase(Locale.ROOT), name);
                });
        byFit.remove(0);
        Map<String, String> best =
                byFit.isEmpty() ? Map.of() : byFit.lastEntry().getValue();
        if (best.size() > 1) {
            throw new IllegalArgumentException(
                    "several checksums may be that of " + path + ": " + String.join(", ", best.values()));
        }
        return best.keySet().stream().findFirst();
    }

    /** Ranks by the number of equal names at the end, and then by whether the listed path has no others. */
    private static int fit(List<String> path, List<String> listed) {
        int equal = 0;
        while (equal < Math.min(path.size(), listed.size())
                && path.get(path.size() - 1 - equal).equals(listed.get(listed.size() - 1 - equal))) {
            equal++;
        }
        return 2 * equal + (equal > 0 && equal == listed.size() ? 1 : 0);
    }

    private static List<String> names(String path) {
        return Stream.of(path.split("[/\\\\]", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }
}
