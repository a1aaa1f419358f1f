package dev.rota.coordinator.legacy.plan;

public record Known(String node, String code, String sentence) {
    public static final String PROBE_FAILS = "PROBE_FAILS";
}
