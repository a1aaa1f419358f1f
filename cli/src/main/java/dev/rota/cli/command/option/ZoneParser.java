package dev.rota.cli.command.option;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.TypeConversionException;

/** Parses time zone names and suggests corrections. */
public final class ZoneParser {
    /** Shorter names get no fuzzy match, because they resemble too many others. */
    private static final int SHORTEST = 5;

    /** The prefix of zones that name no place and whose offsets have inverted signs. */
    private static final String OFFSETS = "Etc/";

    private ZoneParser() {}

    /** Reads an IANA name such as {@code Europe/Berlin}, or an offset. */
    static ZoneId read(String text) {
        return find(text).orElseThrow(() -> new TypeConversionException(unknown(text)));
    }

    /** Like {@link #read}, but empty for an unknown zone. */
    public static Optional<ZoneId> find(String text) {
        try {
            return Optional.of(ZoneId.of(text.strip()));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** The error message for an unknown zone, with a suggestion. */
    public static String unknown(String text) {
        return "'" + text + "' is not a known time zone"
                + meant(text)
                        .map(zone -> "; did you mean " + zone + "?")
                        .orElse("; use an IANA name such as Europe/Berlin, or UTC");
    }

    /** The zone with the most similar place name; empty if none is close, or the text is a valid zone. */
    public static Optional<String> meant(String text) {
        Set<String> known = ZoneId.getAvailableZoneIds();
        if (known.contains(text)) {
            return Optional.empty();
        }
        String typed = text.strip().replace(' ', '_').toLowerCase(Locale.ROOT);
        String place = place(typed);
        int most = place.length() < SHORTEST ? 0 : Math.max(1, place.length() / 4);
        return known.stream()
                .filter(zone -> zone.contains("/") && !zone.startsWith(OFFSETS) && edits(place, place(zone)) <= most)
                .min(Comparator.comparingInt((String zone) -> edits(place, place(zone)))
                        .thenComparing(zone -> edits(typed, zone.toLowerCase(Locale.ROOT)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** The place name in lower case: {@code berlin} for {@code Europe/Berlin}. */
    private static String place(String zone) {
        return zone.substring(zone.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }

    /** The edit distance, counting insertions, deletions, substitutions and adjacent transpositions. */
    private static int edits(String one, String other) {
        int[][] edits = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int wrong = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
                edits[i][j] = Math.min(edits[i - 1][j - 1] + wrong, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                boolean swapped = i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1);
                if (swapped) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[one.length()][other.length()];
    }
}
