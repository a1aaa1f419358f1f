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
                .ifPresent(b -> u.can("aborting before '" + b.title() + "' changes nothing"));
        if (!obstacle.isEmpty()) {
            u.cannot("rollback to " + hop.from() + " is impossible once " + hop.to() + " is installed (" + obstacle
                    + ")");
            return List.copyOf(u.found);
        }
        u.turn(recipe, hop, mode, kept);
        if (recipe.phases().containsKey(Phase.BACKUP)) {
            u.can("each agent keeps a verified backup of its node's data and configuration from before the change; "
                    + (kept ? "a rollback does not need it" : putBack(recipe)));
        } else {
            u.cannot("nothing is backed up: the recipe of " + recipe.name() + " has no backup phase");
        }
        if (batches.stream().anyMatch(b -> b.has(Phase.CONTRACT))) {
            u.cannot(
                    "after the contract SQL, " + hop.from()
                            + " may not run on the database: a rollback needs a full stop and loses data written since the backup");
        } else if (recipe.downgradeAllowed()) {
            u.can(recipe.name() + " can be downgraded to " + hop.from() + " with --allow-downgrade");
        } else if (kept) {
            u.can("a plan with --rollback-of returns to " + hop.from() + " and keeps the data");
        } else {
            u.cannot(
                    recipe.name() + " " + hop.from()
                            + " cannot run on newer data: after a full stop, a rollback needs the backup and loses data written since");
        }
        if (!kept
                && (recipe.phases().containsKey(Phase.MIGRATE)
                        || !hop.migrations().isEmpty())) {
            u.cannot("the data migration"
                    + (hop.migrations().isEmpty() ? "" : " (" + String.join(", ", hop.scripts()) + ")")
                    + " cannot be undone without a backup");
        }
        notes.findings().stream()
                .filter(f -> f.kind() == Finding.Kind.ONE_WAY && !f.optional())
                .map(HopNotes::citation)
                .distinct()
                .limit(MAX_CITED)
                .forEach(c -> u.found.add(
                        new RollbackNote(false, "the release notes describe an irreversible change", Optional.of(c))));
        return List.copyOf(u.found);
    }

    /** Whether a node whose turn fails goes back to the release before; the engine asks the same when it comes to that. */
    private void turn(Recipe recipe, Hop hop, Mode mode, boolean kept) {
        boolean rejoins =
                recipe.phases().containsKey(Phase.LEAVE) && recipe.phases().containsKey(Phase.JOIN);
        if (mode != Mode.SOFT) {
            cannot("a full stop cannot be rolled back node by node");
        } else if (rejoins
                || kept
                || recipe.downgradeAllowed()
                || recipe.dataShared()
                || recipe.rollback().containsKey(Phase.RESTORE)) {
            can("a node whose turn fails can be rolled back to " + hop.from()
                    + " with 'rota rollouts rollback', or automatically with --on-failure rollback-node");
        } else {
            cannot("a node cannot be rolled back once " + hop.to() + " has started on it: the recipe of "
                    + recipe.name() + " does not define how to restore a backup");
        }
    }

    private static String putBack(Recipe recipe) {
        if (!recipe.rollback().containsKey(Phase.RESTORE)) {
            return "it must be restored manually, because the recipe does not define how";
        }
        if (BatchLayout.joins(recipe)) {
            return "a plan with --rollback-of restores it if needed; a node rolled back alone gets its data from its peers";
        }
        return recipe.dataShared()
                ? "a plan with --rollback-of restores it; a node rolled back alone keeps the shared data"
                : "rolling back a node restores it, as does a plan with --rollback-of";
    }

    private void can(String sentence) {
        found.add(new RollbackNote(true, sentence, Optional.empty()));
    }

    private void cannot(String sentence) {
        found.add(new RollbackNote(false, sentence, Optional.empty()));
    }
}
