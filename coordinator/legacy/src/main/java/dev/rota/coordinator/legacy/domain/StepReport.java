package dev.rota.coordinator.legacy.domain;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

public record StepReport(
        Outcome outcome,
        String code,
        String message,
        String failedAction,
        String outputTail,
        long tookMs,
        long commandMs,
        long waitMs,
        SortedMap<String, String> facts) {
    public StepReport {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    public enum Outcome {
        DONE("done"),
        FAILED("failed"),
        TIMED_OUT("timed-out"),
        REFUSED("refused");

        private final String label;

        Outcome(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }
}
