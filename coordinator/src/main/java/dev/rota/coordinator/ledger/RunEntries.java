package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunMachine;
import dev.rota.coordinator.script.Runs;
import java.util.Optional;

/** Applies entries that start or change script runs. */
final class RunEntries {
    private RunEntries() {}

    static Outcome apply(CoordinatorState s, Entry.RunStarted e) {
        Runs runs = s.runs();
        Optional<Run> other = runs.unfinished(e.script().name());
        if (other.isPresent()) {
            return new Outcome.Rejected(
                    RefusalCode.RUN_UNFINISHED, "run " + other.get().id() + " has not ended");
        }
        if (runs.unfinished().size() >= Runs.MAX_UNFINISHED) {
            return new Outcome.Rejected(
                    RefusalCode.TOO_MANY_RUNS,
                    Runs.MAX_UNFINISHED
                            + " runs have not ended; 'rota run list' shows them, 'rota run abort NAME' ends one");
        }
        return CoordinatorStateMachine.accepted(
                s.with(runs.started(e.script(), e.by(), e.at())),
                e.requestId(),
                runs.nextId(e.script().name()));
    }

    static Outcome apply(CoordinatorState s, Entry.RunChanged e) {
        Optional<Run> run = s.runs().find(e.runId());
        if (run.isEmpty()) {
            return new Outcome.Rejected(RefusalCode.NO_RUN, "there is no run " + e.runId());
        }
        if (run.get().revision() != e.expectedRevision()) {
            return new Outcome.Rejected(
                    RefusalCode.STALE,
                    "run " + e.runId() + " is at revision " + run.get().revision() + ", not " + e.expectedRevision());
        }
        RunMachine.Move move = RunMachine.next(run.get(), e.event());
        return move instanceof RunMachine.Move.To to
                ? CoordinatorStateMachine.accepted(s.with(s.runs().with(to.run())), e.requestId(), e.runId())
                : rejected((RunMachine.Move.Rejected) move);
    }

    private static Outcome rejected(RunMachine.Move.Rejected no) {
        return new Outcome.Rejected(no.code(), no.reason());
    }
}
