package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the manual steps of an upgrade that were confirmed for the same cluster and hop, and that nothing has undone since. */
public final class ConfirmedSteps {
    private final Plan plan;
    private final Recipe recipe;
    /** The cluster's rollouts, oldest first. */
    private final List<RolloutState> history;

    private ConfirmedSteps(Plan plan, Recipe recipe, CoordinatorState s) {
        this.plan = plan;
        this.recipe = recipe;
        this.history = s.rolloutsOf(plan.cluster()).toList();
    }

    /** The plan without those steps. */
    public static Plan removed(Plan plan, Recipe recipe, CoordinatorState s) {
        if (!(plan.operation() instanceof Operation.Upgrade)
                || plan.evidence().manual().isEmpty()) {
            return plan;
        }
        ConfirmedSteps confirmed = new ConfirmedSteps(plan, recipe, s);
        return plan.withManual(plan.evidence().manual().stream()
                .filter(step -> !confirmed.stands(step))
                .toList());
    }

    private boolean stands(ManualStep step) {
        return belongsToRelease(step)
                && history.stream()
                        .anyMatch(earlier -> earlier.plan().evidence().manual().stream()
                                .filter(old -> earlier.facts().confirmed().contains(old.id())
                                        && same(earlier.plan(), old, step))
                                .anyMatch(old -> !undone(earlier, old)));
    }

    /** A step that the recipe asks for in every upgrade is an action for that one rollout. */
    private boolean belongsToRelease(ManualStep step) {
        return step.cited().isPresent()
                || recipe.upgrades().manual().stream()
                        .anyMatch(own -> (own.release().isPresent() || own.to().isPresent())
                                && step.title().startsWith(own.what()));
    }

    private boolean same(Plan earlier, ManualStep old, ManualStep step) {
        return old.title().equals(step.title())
                && old.lines().equals(step.lines())
                && hops(earlier, old).equals(hops(plan, step));
    }

    /** A step between two hops may belong to either, so it stands for both. */
    private static List<List<Version>> hops(Plan of, ManualStep step) {
        return of.hops().stream()
                .filter(hop -> hop.firstBatch() <= step.beforeBatch() && step.beforeBatch() <= of.endOf(hop))
                .map(hop -> List.of(hop.from(), hop.to()))
                .toList();
    }

    private boolean undone(RolloutState confirming, ManualStep step) {
        List<RolloutState> since = history.subList(history.indexOf(confirming), history.size());
        if (returnedManually(since)) {
            return true;
        } else if (since.stream().noneMatch(ConfirmedSteps::wentBack)) {
            return false;
        }
        // A step that follows the first change acts on the new release, which has been removed since.
        if (!precedes(confirming.plan(), step, Phase.INSTALL)) {
            return true;
        }
        Plan earlier = confirming.plan();
        PlannedHop first = earlier.hops().get(0);
        boolean backedUpAgain = first.mode() == Mode.FULL_STOP
                && earlier.batchesOf(first).stream()
                        .skip(step.beforeBatch())
                        .anyMatch(batch -> batch.has(Phase.BACKUP));
        boolean inBackups = backedUpAgain || precedes(earlier, step, Phase.BACKUP);
        return since.stream().filter(ConfirmedSteps::restored).anyMatch(restore -> {
            Optional<String> source = restore.plan()
                    .rollbackOf()
                    .or(() -> Optional.of(restore.id())
                            .filter(own -> !restore.rollbacks().isEmpty()));
            boolean backupIsLater =
                    since.stream().skip(inBackups ? 0 : 1).anyMatch(r -> source.equals(Optional.of(r.id())));
            return !backupIsLater;
        });
    }

    private static boolean wentBack(RolloutState r) {
        return r.plan().reload().isEmpty()
                && (r.plan().rollbackOf().isPresent()
                        || r.plan().restoresBackups()
                        || !r.rollbacks().isEmpty());
    }

    private static boolean restored(RolloutState r) {
        return r.plan().restoresBackups()
                || r.history().stream().anyMatch(record -> record.back() && record.phase() == Phase.RESTORE);
    }

    /** A node has an older release than Rota left there, perhaps from a snapshot. */
    private boolean returnedManually(List<RolloutState> since) {
        return IntStream.range(0, since.size())
                .anyMatch(i -> older(
                        i + 1 < since.size() ? since.get(i + 1).plan() : plan, RolloutHistory.left(since.get(i))));
    }

    private static boolean older(Plan found, Map<String, Version> left) {
        return found.members().stream()
                .anyMatch(m -> m.version().compareTo(left.getOrDefault(m.node(), m.version())) < 0);
    }

    private static boolean precedes(Plan of, ManualStep step, Phase phase) {
        return of.batches().subList(0, step.beforeBatch()).stream().noneMatch(batch -> batch.has(phase));
    }
}
