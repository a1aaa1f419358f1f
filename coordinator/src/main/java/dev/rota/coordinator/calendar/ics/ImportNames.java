package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.domain.calendar.ImportOrigin;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Derives names for imported windows and freezes from their events, stable across imports. */
final class ImportNames {
    /** Leaves room for a date and a counter within the 60 characters of a name. */
    private static final int MAX_TITLE = 45;

    private final String prefix;
    private final Map<ImportOrigin, String> known;
    private final Set<String> taken;

    /**
     * Creates a generator of unused names.
     *
     * @param prefix the prefix of all names; may be empty
     * @param known the names from earlier imports
     * @param taken the names already in use
     */
    ImportNames(String prefix, Map<ImportOrigin, String> known, Set<String> taken) {
        this.prefix = prefix;
        this.known = known;
        this.taken = new TreeSet<>(taken);
    }

    /**
     * The name for an imported window or freeze.
     *
     * @param first the date of its first start
     * @param dated whether to always include the date, because the event yields several items
     */
    String of(ImportOrigin origin, String title, LocalDate first, boolean dated) {
        String before = known.get(origin);
        if (before != null) {
            return before;
        }
        String plain = plain(title).isEmpty() ? plain(origin.uid()) : plain(title);
        String whole = prefix.isEmpty() ? plain : prefix + "-" + plain;
        String base = whole.substring(0, Math.min(whole.length(), MAX_TITLE)).replaceAll("[._-]+$", "");
        String name = dated ? base + "-" + first : base;
        for (int n = 1; !taken.add(name); n++) {
            name = base + "-" + first + (n == 1 ? "" : "-" + n);
        }
        return name;
    }

    /** Reduces a text to lower-case letters, digits and hyphens. */
    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}+", "")
                .replace("ß", "ss")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
    }
}
