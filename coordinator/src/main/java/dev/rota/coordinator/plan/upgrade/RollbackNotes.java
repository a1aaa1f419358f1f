package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.mode.HopNotes;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the effects of a hop that can and cannot be rolled back, according to the recipe and notes. */
final class RollbackNotes {
    /** More is not read. */
    private static final int MAX_CITED = 10;

    private final List<RollbackNote> found = new ArrayList<>();

    private RollbackNotes() {}

    /** For a hop with these batches; {@code obstacle} is why its old release cannot be installed again, or empty. */
    static List<RollbackNote> of(
            Recipe recipe, Hop hop, Mode mode, HopNotes notes, List<Batch> batches, String obstacle) {
        boolean kept = RollbackPaths.keepsData(recipe, hop);
        RollbackNotes u = new RollbackNotes();
        batches.stream()
                .skip(ManualSteps.firstEffect(batches))
                .findFirst()
                .ifPresent(b ->
                        u.can("everything, until '" + b.title() + "' begins: an abort before leaves all as it was"));
        if (!obstacle.isEmpty()) {
            u.cannot("the release: rollback to " + hop.from() + " is impossible once " + hop.to() + " is installed ("
                    + obstacle + ")");
            return List.copyOf(u.found);
        }
        u.turn(recipe, hop, mode, kept);
        if (recipe.phases().containsKey(Phase.BACKUP)) {
            u.can(
                    "a node's data and configuration: its agent keeps the backup that is taken before the node is changed,"
                            + " verified; "
                            + (kept
                                    ? "it is not needed for the way back, since the data stays as it is"
                                    : putBack(recipe)));
        } else {
            u.cannot("nothing is backed up: the recipe of " + recipe.name() + " has no backup");
        }
        if (batches.stream().anyMatch(b -> b.has(Phase.CONTRACT))) {
            u.cannot("the contract SQL: " + hop.from()
                    + " may not run on the database afterwards, so a rollback needs a full stop"
                    + " and the backup, and loses what was written since");
        } else if (recipe.downgradeAllowed()) {
            u.can("the release: " + recipe.name() + " may go back to " + hop.from() + " with --allow-downgrade");
        } else if (kept) {
            u.can("the release: " + hop.from() + " goes on with the data as it is then, by a plan with --rollback-of");
        } else {
            u.cannot("the release, once all nodes were stopped for it: " + recipe.name()
                    + " does not run on data of a newer one, so the way back to " + hop.from()
                    + " is its backup, and what was written since is lost");
        }
        if (!kept
                && (recipe.phases().containsKey(Phase.MIGRATE)
                        || !hop.migrations().isEmpty())) {
            u.cannot("what migrate does to the data"
                    + (hop.migrations().isEmpty() ? "" : ", with " + String.join(" ", hop.scripts())));
        }
        notes.findings().stream()
                .filter(f -> f.kind() == Finding.Kind.ONE_WAY && !f.optional())
                .map(HopNotes::citation)
                .distinct()
                .limit(MAX_CITED)
                .forEach(c -> u.found.add(new RollbackNote(false, "what the notes call final", Optional.of(c))));
        return List.copyOf(u.found);
    }

    /** Whether a node whose turn fails goes back to the release before; the engine asks the same when it comes to that. */
    private void turn(Recipe recipe, Hop hop, Mode mode, boolean kept) {
        boolean rejoins =
                recipe.phases().containsKey(Phase.LEAVE) && recipe.phases().containsKey(Phase.JOIN);
        if (mode != Mode.SOFT) {
            cannot("a node of a full stop: none goes back by itself");
        } else if (rejoins
                || kept
                || recipe.downgradeAllowed()
                || recipe.dataShared()
                || recipe.rollback().containsKey(Phase.RESTORE)) {
            can("a node whose turn fails: it goes back to " + hop.from()
                    + " with 'rota rollouts rollback', or by itself with --on-failure rollback-node");
        } else {
            cannot("a node whose turn fails once " + hop.to() + " has started on it: the recipe of " + recipe.name()
                    + " does not say how its backup is put back");
        }
    }

    private static String putBack(Recipe recipe) {
        if (!recipe.rollback().containsKey(Phase.RESTORE)) {
            return "it is put back by hand, since the recipe does not say how";
        }
        if (BatchLayout.joins(recipe)) {
            return "a plan with --rollback-of restores it if needed; a node that goes back alone gets its data from its peers";
        }
        return recipe.dataShared()
                ? "the cluster gets it from a plan with --rollback-of; a node that goes back alone keeps the data all share"
                : "a node that goes back gets it, and so does the cluster from a plan with --rollback-of";
    }

    private void can(String sentence) {
        found.add(new RollbackNote(true, sentence, Optional.empty()));
    }

    private void cannot(String sentence) {
        found.add(new RollbackNote(false, sentence, Optional.empty()));
    }
}
