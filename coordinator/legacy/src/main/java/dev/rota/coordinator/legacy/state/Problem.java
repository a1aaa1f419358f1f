package dev.rota.coordinator.legacy.state;

public record Problem(Code code, String sentence) {
    public enum Code {
        AGENT_SILENT,
        NODE_UNHEALTHY,
        MEMBERS_DISAGREE,
        REPLICAS_DIFFER,
        VERSION_WRONG,
        ARTIFACT_WRONG,
        NO_SLOT,
        NO_PEER,
        PROBE_FAILS,
        BLOCKED
    }
}
