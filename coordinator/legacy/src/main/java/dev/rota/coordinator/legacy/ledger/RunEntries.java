package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.ledger.Ledger.Outcome;
import dev.rota.coordinator.legacy.script.Run;
import dev.rota.coordinator.legacy.script.RunMachine;
import dev.rota.coordinator.legacy.script.Runs;
import java.util.Optional;

final class RunEntries {
    private RunEntries() {}

    static Outcome apply(CoordinatorState s, Entry.RunStarted e) {
        Runs runs = s.runs();
        Optional<Run> other = runs.unfinished(e.script().name());
        if (other.isPresent()) {
            return new Outcome.Rejected("RUN_UNFINISHED");
        }
        if (runs.unfinished().size() >= Runs.MAX_UNFINISHED) {
            return new Outcome.Rejected("TOO_MANY_RUNS");
        }
        return Ledger.accepted(
                s.with(runs.started(e.script(), e.by(), e.at())),
                e.requestId(),
                runs.nextId(e.script().name()));
    }

    static Outcome apply(CoordinatorState s, Entry.RunChanged e) {
        Optional<Run> run = s.runs().find(e.runId());
        if (run.isEmpty()) {
            return new Outcome.Rejected("NO_RUN");
        }
        if (run.get().revision() != e.expectedRevision()) {
            return new Outcome.Rejected("STALE");
        }
        RunMachine.Move move = RunMachine.next(run.get(), e.event());
        return move instanceof RunMachine.Move.To to
                ? Ledger.accepted(s.with(s.runs().with(to.run())), e.requestId(), e.runId())
                : rejected((RunMachine.Move.Rejected) move);
    }

    private static Outcome rejected(RunMachine.Move.Rejected no) {
        return new Outcome.Rejected(no.code());
    }
}
