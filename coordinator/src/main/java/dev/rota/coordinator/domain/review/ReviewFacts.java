package dev.rota.coordinator.domain.review;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The facts about a cluster that can shorten a review list. Each further fact only removes passages. */
public record ReviewFacts(SortedMap<String, String> values) {
    public static final ReviewFacts NONE = new ReviewFacts(new TreeMap<>());

    /** Keeps only the facts that filter, with values that need no quoting in a command. */
    public ReviewFacts {
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().retainAll(Set.of("container", "storage"));
        kept.values()
                .removeIf(value -> value.isEmpty()
                        || value.length() > 100
                        || !value.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == ','));
        values = Collections.unmodifiableSortedMap(kept);
    }

    /** The inverse of {@link #pairs}; other words are dropped. */
    public static ReviewFacts parse(List<String> pairs) {
        SortedMap<String, String> values = new TreeMap<>();
        pairs.stream()
                .map(pair -> pair.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> values.put(parts[0], parts[1]));
        return new ReviewFacts(values);
    }

    /** Each fact as NAME=VALUE. */
    public List<String> pairs() {
        return values.entrySet().stream()
                .map(fact -> fact.getKey() + "=" + fact.getValue())
                .toList();
    }

    /** Whether the list for these facts has every passage of the list for the others. */
    public boolean covers(ReviewFacts others) {
        return others.values.entrySet().containsAll(values.entrySet());
    }

    /** The options of {@code rota releases review}, each after a space. */
    public String options() {
        return pairs().stream().map(pair -> " --assume " + pair).collect(Collectors.joining());
    }
}
