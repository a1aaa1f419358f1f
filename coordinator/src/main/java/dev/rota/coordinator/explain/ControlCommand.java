package dev.rota.coordinator.explain;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Optional;

/** The subcommands of {@code rota rollouts} that answer a wait. */
public enum ControlCommand implements Labelled {
    PAUSE("pause", ""),
    RESUME("resume", ""),
    CONFIRM("confirm", " --all"),
    RETRY("retry", ""),
    RETRY_NO_BACKUP("retry", " --no-backup"),
    SKIP("skip", ""),
    ROLLBACK("rollback", ""),
    ROLLBACK_ALL("rollback", " --all"),
    ABORT("abort", ""),
    FORCE_ABORT("abort", " --force --reason TEXT"),
    ACCEPT_MIGRATION("accept-migration", " --reason TEXT"),
    ADOPT_RECIPE("adopt-recipe", " --reason TEXT"),
    WAIVE_EVIDENCE("dismiss-evidence", " --rollback-only --reason TEXT");

    private final String verb;
    private final String options;

    ControlCommand(String verb, String options) {
        this.verb = verb;
        this.options = options;
    }

    /** The command of the answer with that name. */
    public static Optional<ControlCommand> of(String label) {
        return Labelled.find(values(), label);
    }

    public boolean needsReason() {
        return options.endsWith("TEXT");
    }

    public String line(String rollout) {
        return "rota rollouts " + verb + " " + rollout + options;
    }

    WaitExplanation.Answer answer(RolloutState s, String effect) {
        return new WaitExplanation.Answer(label(), effect, line(s.id()));
    }
}
