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
    /** Leaves room for a day and a number: a name has 60 characters. */
    private static final int MAX_TITLE = 45;

    private final String prefix;
    private final Map<ImportOrigin, String> known;
    private final Set<String> taken;

    /**
     * Names that are free.
     *
     * @param prefix begins all of them; may be empty
     * @param known of what was imported before
     * @param taken that cannot be had
     */
    ImportNames(String prefix, Map<ImportOrigin, String> known, Set<String> taken) {
        this.prefix = prefix;
        this.known = known;
        this.taken = new TreeSet<>(taken);
    }

    /**
     * The name of something that is imported.
     *
     * @param first the day it first begins on
     * @param dated the day is always part of it, since others come from the same event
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

    /** Small letters, digits, and hyphens for all the rest. */
    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}+", "")
                .replace("ß", "ss")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
    }
}
