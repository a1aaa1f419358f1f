package dev.rota.coordinator.service.remedy;

import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;
import java.util.Optional;

/** What a remedy promises, and the next way to it while that is not observed. */
record RemedyGoal(Kind kind, Recovery start) {
    enum Kind {
        /** The nodes serve the release before the last upgrade. */
        ROLLED_BACK,
        /** No node has the last reload or reconfiguration. */
        UNDONE,
        /** The cluster has no trouble. */
        SOUND
    }

    static RemedyGoal of(Recovery advice, Remedy remedy) {
        if (advice.hasUndo() && sameTerms(advice.getUndo(), remedy)) {
            return new RemedyGoal(Kind.UNDONE, advice);
        }
        boolean rollsBack = advice.getRollbacksList().stream().anyMatch(way -> sameTerms(way, remedy));
        return new RemedyGoal(rollsBack ? Kind.ROLLED_BACK : Kind.SOUND, advice);
    }

    /** Whether two remedies do the same at the same cost. */
    static boolean sameTerms(Remedy one, Remedy other) {
        return terms(one).equals(terms(other));
    }

    private static List<Object> terms(Remedy r) {
        return List.of(r.getName(), r.getStepsList(), r.getEffect(), r.getLoses(), stopsService(r), r.getDoubt());
    }

    static boolean stopsService(Remedy remedy) {
        return remedy.getDowntime().equals("full-stop");
    }

    boolean isReached(Recovery now) {
        boolean serves = !now.getService().equals("down") && now.getFailingNodesCount() == 0;
        return switch (kind) {
            case ROLLED_BACK ->
                serves && now.getRolledBack() && now.getUpgrade().equals(start.getUpgrade());
            case UNDONE -> serves && now.getUndone() && now.getLaterChange().equals(start.getLaterChange());
            case SOUND -> now.getProblemsCount() == 0;
        };
    }

    /** Empty if there is none, or if another change has come between. */
    Optional<Remedy> next(Recovery now) {
        return switch (kind) {
            case ROLLED_BACK ->
                now.getRollbacksList().stream()
                        .findFirst()
                        .filter(way -> now.getUpgrade().equals(start.getUpgrade()));
            case UNDONE ->
                Optional.of(now.getUndo())
                        .filter(way -> now.hasUndo() && now.getLaterChange().equals(start.getLaterChange()));
            case SOUND -> Optional.empty();
        };
    }
}
