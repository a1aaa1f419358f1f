package dev.rota.coordinator.legacy.plan;

/** Frozen copy of {@code domain.Known} as of journal format 6. */
public record Known(String node, String code, String sentence) {
    public static final String PROBE_FAILS = "PROBE_FAILS";
}
