package dev.rota.coordinator.legacy.state;

import dev.rota.wire.journal.v1.KnownRecord;
import java.time.Instant;
import java.util.List;

public record Overseen(ProbeLog probe, List<KnownRecord> known) {
    public Overseen {
        known = List.copyOf(known);
    }

    public static Overseen begin(Instant at, List<KnownRecord> known) {
        boolean down = known.stream().anyMatch(k -> k.getCode().equals("PROBE_FAILS"));
        return new Overseen(ProbeLog.begin(at, down), known);
    }

    public static Overseen nothing(Instant at) {
        return begin(at, List.of());
    }

    public Overseen with(ProbeLog log) {
        return new Overseen(log, known);
    }

    public boolean known(String node, Problem.Code code) {
        return known.stream()
                .anyMatch(k -> k.getNode().equals(node) && k.getCode().equals(code.name()));
    }
}
