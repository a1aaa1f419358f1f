package dev.rota.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What a step reports, among its facts, about the data that a restore replaces.
 *
 * @param notes what the recipe wants an operator to know, such as a path that it left alone
 */
public record ReplacedFacts(List<Location> locations, List<String> notes) {
    /** How long agents keep replaced data, at least. */
    public static final Duration RETENTION = Duration.ofDays(14);

    private static final String PREFIX = "replaced.";
    private static final int MAX = 50;

    /** A directory or an archive on the node. */
    public record Location(String path, long sizeBytes, Instant keepUntil) {}

    /** Reads a step's facts. A malformed number counts as 0. */
    public static ReplacedFacts of(Map<String, String> facts) {
        return new ReplacedFacts(
                indexes(facts, "path")
                        .mapToObj(i -> new Location(
                                facts.getOrDefault(key(i, "path"), ""),
                                number(facts, key(i, "bytes")),
                                Instant.ofEpochSecond(number(facts, key(i, "until")))))
                        .toList(),
                indexes(facts, "note")
                        .mapToObj(i -> facts.getOrDefault(key(i, "note"), ""))
                        .toList());
    }

    /** The facts of the first 50 locations and notes. */
    public Map<String, String> toMap() {
        Map<String, String> facts = new TreeMap<>();
        for (int i = 0; i < Math.min(MAX, locations.size()); i++) {
            Location location = locations.get(i);
            facts.put(key(i, "path"), location.path());
            facts.put(key(i, "bytes"), Long.toString(location.sizeBytes()));
            facts.put(key(i, "until"), Long.toString(location.keepUntil().getEpochSecond()));
        }
        for (int i = 0; i < Math.min(MAX, notes.size()); i++) {
            facts.put(key(i, "note"), notes.get(i));
        }
        return facts;
    }

    private static IntStream indexes(Map<String, String> facts, String field) {
        return IntStream.range(0, MAX).takeWhile(i -> facts.containsKey(key(i, field)));
    }

    private static String key(int index, String field) {
        return PREFIX + (index + 1) + "." + field;
    }

    private static long number(Map<String, String> facts, String key) {
        String text = facts.getOrDefault(key, "");
        return text.matches("\\d{1,16}") ? Long.parseLong(text) : 0;
    }
}
