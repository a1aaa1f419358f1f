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

    /** How long a recipe's command {@code merge} may run. */
    public static final Duration MERGE_LIMIT = Duration.ofMinutes(15);

    private static final String PREFIX = "replaced.";
    private static final int MAX = 50;

    /**
     * A directory or an archive on the node.
     *
     * @param copy the hop that replaced it; empty from release 1.3.0 and older
     * @param complete it belongs to the copy that has every write which the restore took out of service
     * @param beyond what it has beyond the restored data; empty if unknown
     * @param mergeable the recipe can return something from it
     */
    public record Location(
            String path,
            long sizeBytes,
            Instant keepUntil,
            String copy,
            boolean untilDiscarded,
            boolean complete,
            String beyond,
            boolean mergeable) {}

    /** Reads a step's facts. A malformed number counts as 0. */
    public static ReplacedFacts of(Map<String, String> facts) {
        return new ReplacedFacts(
                indexes(facts, "path")
                        .mapToObj(i -> new Location(
                                facts.getOrDefault(key(i, "path"), ""),
                                number(facts, key(i, "bytes")),
                                Instant.ofEpochSecond(number(facts, key(i, "until"))),
                                facts.getOrDefault(key(i, "copy"), ""),
                                facts.containsKey(key(i, "stays")),
                                facts.containsKey(key(i, "complete")),
                                facts.getOrDefault(key(i, "beyond"), ""),
                                facts.containsKey(key(i, "mergeable"))))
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
            facts.put(key(i, "copy"), location.copy());
            facts.put(key(i, "stays"), location.untilDiscarded() ? "yes" : "");
            facts.put(key(i, "complete"), location.complete() ? "yes" : "");
            facts.put(key(i, "beyond"), location.beyond());
            facts.put(key(i, "mergeable"), location.mergeable() ? "yes" : "");
        }
        for (int i = 0; i < Math.min(MAX, notes.size()); i++) {
            facts.put(key(i, "note"), notes.get(i));
        }
        facts.values().removeIf(String::isEmpty);
        return facts;
    }

    /** The command that returns what the product lacks from a copy. */
    public static String mergeCommand(String node, String copy) {
        return "rota nodes merge-data " + node + " " + copy;
    }

    public static String discardCommand(String node, String copy) {
        return "rota nodes discard-data " + node + " " + copy;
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
