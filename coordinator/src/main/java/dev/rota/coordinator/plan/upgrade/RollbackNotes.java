package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.mode.HopNotes;
import dev.rota.coordinator.plan.mode.ModeDecision;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Scope;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the effects of a hop that can and cannot be rolled back, according to the recipe and notes. */
final class RollbackNotes {
    /** The most irreversible changes that a plan cites. */
    private static final int MAX_CITED = 10;

    private final List<RollbackNote> found = new ArrayList<>();

    private RollbackNotes() {}

    /** The notes for a hop with these batches. {@code obstacle} is why its old release cannot be reinstalled, or empty. */
    static List<RollbackNote> of(
            PlanInputs in,
            Hop hop,
            ModeDecision decision,
            HopNotes notes,
            List<Batch> batches,
            String obstacle,
            boolean converts) {
        Mode mode = decision.mode();
        Recipe recipe = in.recipe();
        boolean kept = !converts && RollbackPaths.keepsData(recipe, hop.scripts());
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
        List<Citation> oneWay = notes.findings().stream()
                .filter(f -> f.kind() == Finding.Kind.ONE_WAY && !f.optional())
                .map(HopNotes::citation)
                .distinct()
                .limit(MAX_CITED)
                .toList();
        HopProgress planned = HopProgress.after(
                batches.stream().filter(b -> !b.has(Phase.FINALIZE)).toList());
        RollbackFeasibility feasibility = new RollbackFeasibility(
                hop.from(),
                hop.to(),
                mode,
                RollbackPaths.of(
                        recipe,
                        hop,
                        decision,
                        Optional.empty(),
                        new Estimates(recipe, Map.of(), recipe.monitoring().gate()),
                        "",
                        converts),
                planned,
                !oneWay.isEmpty(),
                planned.phases().contains(Phase.CONTRACT),
                in.cluster().nodeNames(),
                in.cluster().nodes().stream()
                        .filter(n -> in.member(n).version().equals(hop.to()))
                        .map(Inventory.Node::name)
                        .toList());
        if (feasibility.path().whileMixed()) {
            u.can("nodes can be rolled back to " + hop.from() + " with their data until the last node "
                    + (feasibility.path().endsAtDrain() ? "is drained" : "starts " + hop.to()));
        } else {
            u.turn(hop, mode, feasibility.decide(planned, Scope.NODE));
        }
        if (recipe.phases().containsKey(Phase.BACKUP)) {
            u.can("each agent keeps a verified backup of its node's data and configuration from before the change; "
                    + (kept ? "a rollback does not need it" : restoredData(recipe)));
        } else {
            u.cannot("nothing is backed up: the recipe of " + recipe.name() + " has no backup phase");
        }
        Verdict wholeHop = feasibility.decide(planned, Scope.CHANGED_NODES);
        u.wholeHop(recipe, hop, planned, wholeHop);
        if (wholeHop.reversibility() == Reversibility.WITH_RESTORE) {
            u.earlyReturn(batches);
            u.earlyBackup(hop, mode, batches);
        }
        if (recipe.phases().containsKey(Phase.FINALIZE)) {
            u.cannot("finalize is the point of no return: once it has begun, " + hop.from() + " cannot run again");
        }
        if (!kept
                && (recipe.phases().containsKey(Phase.MIGRATE)
                        || !hop.migrations().isEmpty())) {
            u.cannot("the data migration"
                    + (hop.migrations().isEmpty() ? "" : " (" + String.join(", ", hop.scripts()) + ")")
                    + " cannot be undone without a backup");
        }
        oneWay.forEach(c -> u.found.add(
                new RollbackNote(false, "the release notes describe an irreversible change", Optional.of(c))));
        return List.copyOf(u.found);
    }

    private void wholeHop(Recipe recipe, Hop hop, HopProgress planned, Verdict verdict) {
        if (!verdict.possible()) {
            cannot("'rota rollback' is refused once the data has changed: " + verdict.why());
        } else if (verdict.reversibility() == Reversibility.REVERSIBLE) {
            can(
                    recipe.downgradeAllowed(hop.from(), hop.to())
                            ? recipe.name() + " can be downgraded to " + hop.from() + " with --allow-downgrade"
                            : "'rota rollback' returns to " + hop.from() + " without a restore");
        } else if (planned.phases().contains(Phase.CONTRACT)) {
            cannot(
                    "after the contract SQL, " + hop.from()
                            + " may not run on the database: a rollback needs a full stop and loses data written since the backup");
        } else {
            cannot(
                    recipe.name() + " " + hop.from()
                            + " cannot run on newer data: a rollback needs a full stop and the backup, and loses data written since");
        }
    }

    private void earlyReturn(List<Batch> batches) {
        batches.stream()
                .filter(Batch::watches)
                .findFirst()
                .ifPresent(
                        watch -> cannot(
                                "clients return before "
                                        + NameLists.text(watch.lanes().stream()
                                                .map(Plan.Lane::node)
                                                .toList()) + (watch.lanes().size() == 1 ? " is" : " are")
                                        + " watched, so a rollback after that loses their writes; --watch-drained keeps them out until the watch has passed"));
    }

    /** A recipe without a drain, whose backup needs the running product, offers no moment after the last write. */
    private void earlyBackup(Hop hop, Mode mode, List<Batch> batches) {
        boolean afterLastWrite = batches.stream()
                .dropWhile(batch -> !batch.has(Phase.DRAIN) && !batch.has(Phase.STOP))
                .anyMatch(batch -> batch.has(Phase.BACKUP));
        if (mode == Mode.FULL_STOP && !afterLastWrite) {
            cannot("the backup lacks what " + hop.from()
                    + " takes until its stop; give the recipe a drain, or its backup 'stopped: true'");
        }
    }

    private void turn(Hop hop, Mode mode, Verdict verdict) {
        if (mode != Mode.SOFT) {
            cannot("a full stop cannot be rolled back node by node");
        } else if (verdict.possible()) {
            can("a node whose turn fails can be rolled back to " + hop.from()
                    + " with 'rota rollouts rollback', or automatically with --on-failure rollback-node");
        } else {
            cannot("a node cannot be rolled back once " + hop.to() + " has started on it: " + verdict.why());
        }
    }

    private static String restoredData(Recipe recipe) {
        if (!recipe.rollback().containsKey(Phase.RESTORE)) {
            return "it must be restored manually, because the recipe does not define how";
        }
        if (BatchLayout.joins(recipe)) {
            return "'rota rollback' restores it if needed; a node rolled back alone gets its data from its peers";
        }
        return recipe.clustering().dataShared()
                ? "'rota rollback' restores it; a node rolled back alone keeps the shared data"
                : "rolling back a node restores it, as does 'rota rollback'";
    }

    private void can(String sentence) {
        found.add(new RollbackNote(true, sentence, Optional.empty()));
    }

    private void cannot(String sentence) {
        found.add(new RollbackNote(false, sentence, Optional.empty()));
    }
}
