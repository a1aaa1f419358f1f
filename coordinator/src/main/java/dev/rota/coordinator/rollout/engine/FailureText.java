package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;

/** Describes the cause of a hold: the node, what it failed to do, and why. */
final class FailureText {
    private FailureText() {}

    static String step(String node, String executor, Phase phase, boolean undo, boolean rollback, StepReport r) {
        boolean own = executor.equals(node);
        String cause = r.message().isEmpty() ? "" : ": " + r.message();
        if (r.outcome() == StepReport.Outcome.REFUSED) {
            return "the agent of " + executor + " refused to " + (undo ? "undo" : "run") + " the " + phase.label()
                    + " step" + (own ? "" : " of " + node) + during(rollback) + cause;
        }
        return node + " failed to " + (undo ? "undo the " + phase.label() + " step" : verb(phase))
                + (r.outcome() == StepReport.Outcome.TIMED_OUT ? " in time" : "") + during(rollback)
                + (own ? "" : " (step run on " + executor + ")") + cause;
    }

    static String gate(String node, StepGate gate, Phase phase, boolean rollback, String problem) {
        return node + " " + gate.failure(phase) + during(rollback) + ": " + problem;
    }

    private static String during(boolean rollback) {
        return rollback ? " during rollback" : "";
    }

    private static String verb(Phase phase) {
        return switch (phase) {
            case STAGE -> "stage its files";
            case CHECK -> "pass its checks";
            case ANNOUNCE -> "announce the maintenance";
            case BACKUP -> "back up";
            case DRAIN -> "drain";
            case LEAVE -> "leave the cluster";
            case STOP -> "stop";
            case INSTALL -> "install";
            case MIGRATE -> "migrate its data";
            case RESTORE -> "restore its backup";
            case RELOAD -> "reload";
            case START -> "start";
            case JOIN -> "join the cluster";
            case VERIFY -> "pass verification";
            case UNDRAIN -> "return to service";
            case CLEANUP -> "clean up";
            case EXPAND -> "run the expand SQL";
            case CONTRACT -> "run the contract SQL";
            case PREPARE_COPY -> "prepare the copy of its backup";
            case COPY -> "copy its backup";
            case DRILL -> "prove its backup";
            case FINALIZE -> "finalize the upgrade";
            case BEFORE_TURN, WHILE_STOPPED, AFTER_TURN, RUN -> "run its " + phase.label() + " command";
        };
    }
}
