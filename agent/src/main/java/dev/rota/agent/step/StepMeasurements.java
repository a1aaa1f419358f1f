package dev.rota.agent.step;

import dev.rota.contract.text.Text;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The timings and facts a step has accumulated.
 *
 * @param startedAt when the step started; its deadline counts from here, across agent restarts
 * @param commandMs milliseconds spent in the product's commands and endpoints
 * @param waitMs milliseconds spent evaluating {@code unless}, and from the end of an action's work until {@code until} passed
 * @param facts by name; at most {@value #MAX_FACTS}, with values cut at {@value #MAX_FACT} characters
 */
public record StepMeasurements(Instant startedAt, long commandMs, long waitMs, SortedMap<String, String> facts) {
    private static final int MAX_FACTS = 700;
    private static final int MAX_FACT = 4_096;

    public StepMeasurements {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    public static StepMeasurements begin(Instant now) {
        return new StepMeasurements(now, 0, 0, new TreeMap<>());
    }

    /** Adds the duration and facts of some work. A later fact replaces an earlier one of the same name. */
    public StepMeasurements withWork(long spentMs, Map<String, String> found) {
        SortedMap<String, String> all = new TreeMap<>(facts);
        found.forEach((name, value) -> {
            if (all.containsKey(name) || all.size() < MAX_FACTS) {
                all.put(name, Text.shorten(value, MAX_FACT));
            }
        });
        return new StepMeasurements(startedAt, commandMs + Math.max(0, spentMs), waitMs, all);
    }

    /** Adds time spent waiting for the product. */
    public StepMeasurements withWait(long waitedMs) {
        return new StepMeasurements(startedAt, commandMs, waitMs + Math.max(0, waitedMs), facts);
    }
}
