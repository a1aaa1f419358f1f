package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.plan.Known;
import java.time.Instant;
import java.util.List;

public record Overseen(ProbeLog probe, List<Known> known) {
    public Overseen {
        known = List.copyOf(known);
    }

    public static Overseen begin(Instant at, List<Known> known) {
        boolean down = known.stream().anyMatch(k -> k.code().equals(Known.PROBE_FAILS));
        return new Overseen(ProbeLog.begin(at, down), known);
    }

    public static Overseen nothing(Instant at) {
        return begin(at, List.of());
    }

    public Overseen with(ProbeLog log) {
        return new Overseen(log, known);
    }

    public boolean known(String node, Problem.Code code) {
        return known.stream().anyMatch(k -> k.node().equals(node) && k.code().equals(code.name()));
    }
}
