package dev.rota.agent.job.rehearsal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares the listings of the stages {@code census} and {@code errors} with those of the control runs. */
final class ControlComparison {
    private static final Pattern COUNTED = Pattern.compile("(.+)=(\\d{1,18})");
    /** Times, ids and line numbers differ between two occurrences of an error. */
    private static final Pattern VARIABLE = Pattern.compile("\\w*\\d\\w*");

    private static final int MIN_LOSS = 10;

    private final Set<String> knownErrors = new HashSet<>();
    private @Nullable Map<String, Long> control;

    /** Keeps the items that every control run has, with their lowest counts. */
    void addControl(String census) {
        Map<String, Long> items = items(census);
        if (control != null) {
            items.keySet().retainAll(control.keySet());
            control.forEach((name, count) -> items.computeIfPresent(name, (n, now) -> Math.min(now, count)));
        }
        control = items;
    }

    boolean hasControl() {
        return control != null && !control.isEmpty();
    }

    /** The control's items that this census lacks, or whose count has collapsed. */
    List<String> missing(String census) {
        Map<String, Long> items = items(census);
        List<String> missing = new ArrayList<>();
        if (control != null) {
            control.forEach((name, before) -> {
                Long now = items.get(name);
                if (now == null && before > 0) {
                    missing.add(name);
                } else if (now != null && now * 2 < before && (now == 0 || before - now >= MIN_LOSS)) {
                    missing.add(name + " (" + now + " of " + before + ")");
                }
            });
        }
        return missing;
    }

    /** The errors that no earlier listing had. */
    List<String> newErrors(String listing) {
        List<String> errors = new ArrayList<>();
        for (String line : listing.lines().map(String::strip).toList()) {
            if (!line.isEmpty() && knownErrors.add(VARIABLE.matcher(line).replaceAll("#"))) {
                errors.add(line);
            }
        }
        return errors;
    }

    /** The first items, and the number of the others. */
    static String some(List<String> items, int limit, String separator) {
        return String.join(separator, items.subList(0, Math.min(limit, items.size())))
                + (items.size() > limit ? " and " + (items.size() - limit) + " more" : "");
    }

    private static Map<String, Long> items(String census) {
        Map<String, Long> items = new TreeMap<>();
        census.lines()
                .map(line -> line.split("\t", 2)[0].strip())
                .filter(item -> !item.isEmpty())
                .forEach(item -> {
                    Matcher counted = COUNTED.matcher(item);
                    if (counted.matches()) {
                        items.put(counted.group(1), Long.parseLong(counted.group(2)));
                    } else {
                        items.put(item, 1L);
                    }
                });
        return items;
    }
}
