package dev.rota.summary;

import dev.rota.wire.operator.v1.RemedyResult;
import dev.rota.wire.operator.v1.Rollout;

/** Reads what the steps of a remedy have returned. */
public final class RemedyResults {
    private RemedyResults() {}

    /** The rollout that the step has started, continued or stopped; the default instance if there is none. */
    public static Rollout rollout(RemedyResult result) {
        return switch (result.getResultCase()) {
            case STOPPING -> result.getStopping();
            case REPAIR -> result.getRepair().getRollout();
            case WORKING, STORED, ACCEPTED, RESULT_NOT_SET -> result.getWorking();
        };
    }
}
