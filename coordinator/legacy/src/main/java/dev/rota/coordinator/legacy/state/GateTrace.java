package dev.rota.coordinator.legacy.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public record GateTrace(int flips, List<Change> changes, Optional<Instant> sickSince) {
    public static final int KEPT = 8;

    private static final int PROBLEMS = 10;

    public GateTrace {
        changes = List.copyOf(changes);
    }

    public record Change(Instant at, List<String> problems) {
        public Change {
            problems = List.copyOf(problems);
        }

        public boolean holds() {
            return problems.isEmpty();
        }
    }

    public static GateTrace none() {
        return new GateTrace(0, List.of(), Optional.empty());
    }

    GateTrace and(Instant at, List<Problem> problems) {
        List<String> lines =
                problems.stream().limit(PROBLEMS).map(Problem::sentence).toList();
        boolean sick = problems.stream().anyMatch(p -> p.code() != Problem.Code.BLOCKED);
        Optional<Instant> since = sick ? sickSince.or(() -> Optional.of(at)) : Optional.empty();
        if (!changes.isEmpty() && changes.get(changes.size() - 1).problems().equals(lines)) {
            return new GateTrace(flips, changes, since);
        }
        boolean flip = !changes.isEmpty() && changes.get(changes.size() - 1).holds() != lines.isEmpty();
        List<Change> last = new ArrayList<>(changes);
        last.add(new Change(at, lines));
        return new GateTrace(
                flip ? flips + 1 : flips, last.subList(Math.max(0, last.size() - KEPT), last.size()), since);
    }
}
