package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Change;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.FailedVersion;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.SqlStep;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.notes.Citation;
import dev.rota.coordinator.plan.AvailabilityWarnings;
import dev.rota.coordinator.plan.ClusterSurvey;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.layout.AvailabilityBounds;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.EarlyReturn;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.layout.TurnOrder;
import dev.rota.coordinator.plan.layout.TurnsBuilder;
import dev.rota.coordinator.plan.mode.HopNotes;
import dev.rota.coordinator.plan.mode.HopReview;
import dev.rota.coordinator.plan.mode.ModeDecision;
import dev.rota.coordinator.plan.mode.ProductNotes;
import dev.rota.coordinator.plan.mode.SqlSchedule;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Lays out a plan's hops in sequence, each with its own mode. */
final class HopPlanner {
    private final PlanInputs in;
    private final PlanRequest request;
    private final OperationRequest.Upgrade upgrade;
    private final List<Inventory.Node> todo;
    private final boolean partial;
    private final Rehearsals rehearsals;
    private final List<HopFailure> failures;
    private final ProductNotes notes;
    private final UpgradeData data;
    private final List<String> hopWarnings = new ArrayList<>();
    private final Estimates estimates;
    private final FullStop strategy;
    private final AvailabilityBounds bounds;
    private final TurnsBuilder places = new TurnsBuilder();
    private final List<PlannedHop> planned = new ArrayList<>();
    private final List<Plan.Batch> batches = new ArrayList<>();
    private final List<Citation> findings = new ArrayList<>();
    private final List<ManualStep> manual = new ArrayList<>();
    private final List<SqlStep> sqlSteps = new ArrayList<>();
    private final List<PlannedReview> reviewLists = new ArrayList<>();

    /**
     * Creates the planner for one request.
     *
     * @param todo the selected nodes that do not run the target yet; in soft mode, all run the same version
     * @param partial some nodes stay behind
     */
    HopPlanner(
            PlanInputs in,
            PlanRequest request,
            OperationRequest.Upgrade upgrade,
            List<Inventory.Node> todo,
            boolean partial,
            Rehearsals rehearsals,
            List<HopFailure> failures) {
        this.failures = failures;
        this.rehearsals = rehearsals;
        this.partial = partial;
        this.in = in;
        this.request = request;
        this.upgrade = upgrade;
        this.todo = todo;
        this.data = new UpgradeData(in);
        this.notes = new ProductNotes(in.recipe(), in.notes());
        GateSettings gate =
                request.options().gate().applyTo(in.recipe().monitoring().gate());
        this.estimates = new Estimates(in.recipe(), in.measured(), gate);
        this.strategy = BatchLayout.strategy(in.recipe(), in.cluster().nodes().size());
        this.bounds =
                AvailabilityBounds.of(request.options(), in.cluster().nodes().size());
    }

    PlanResult plan(List<Hop> hops) {
        Optional<String> cannotInstall = in.survey()
                .cannotInstall(todo.stream().map(Inventory.Node::name).toList());
        if (cannotInstall.isPresent()) {
            return new Refused(RefusalCode.UNSUPPORTED_INSTALLATION, cannotInstall.get());
        }
        Optional<FailedVersion> failed = failed(hops);
        if (failed.isPresent() && upgrade.again().isEmpty()) {
            return rolledBackBefore(failed.get());
        }
        if (!rollbackObstacle().isEmpty() && rollsBackAutomatically()) {
            return new Refused(
                    RefusalCode.NO_WAY_BACK,
                    "rollback to " + hops.get(0).from() + " is impossible (" + rollbackObstacle()
                            + "); fix that, or plan without an automatic rollback (--on-failure, --at-close)");
        }
        Optional<String> noCanary = TurnOrder.refused(in, request.options().canaries(), todo);
        if (noCanary.isPresent()) {
            return new Refused(RefusalCode.CANARY, noCanary.get());
        }
        for (Hop hop : hops) {
            Optional<Release> target = in.release(hop.to());
            if (target.isEmpty()) {
                return new Refused(
                                RefusalCode.PATH_FORBIDDEN,
                                "the upgrade path includes " + hop.to()
                                        + ", which is not in the catalogue: add it ('rota releases add "
                                        + in.recipe().name() + " " + hop.to() + " --file FILE'), then plan again")
                        .lacking(hop.to().text());
            }
            Optional<Refused> refused = add(
                    hop, target.get(), hop.to().equals(hops.get(hops.size() - 1).to()));
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        if (request.options().canaries().any() && planned.stream().noneMatch(h -> h.mode() == Mode.SOFT)) {
            return new Refused(
                    RefusalCode.CANARY,
                    "this upgrade is a full stop, which has no canaries; plan without --canary to see the reason");
        }
        Version from = planned.get(0).from();
        Version to = planned.get(planned.size() - 1).to();
        SortedMap<String, String> basis = PlanBasis.of(in.cluster(), in.releases(), in.notesDigest(), from, to);
        basis.putAll(PlanBasis.stopped(in.stopped()));
        return new Planned(PlanBuilder.of(in, request, in::member)
                .turns(places.turns())
                .evidence(evidence(hops))
                .basis(basis)
                .build(new Operation.Upgrade(), planned, batches));
    }

    private Evidence evidence(List<Hop> hops) {
        ClusterSurvey survey = in.survey();
        SortedMap<String, String> detected = survey.detected();
        SortedMap<String, String> assumed = survey.facts(in.assumptions(upgrade));
        detected.forEach(assumed::remove);
        boolean allStop = planned.stream().anyMatch(h -> h.mode() == Mode.FULL_STOP);
        List<String> warnings = new ArrayList<>(survey.conflicts(in.assumptions(upgrade)));
        List<Inventory.Node> nodes = allStop ? in.selected(request.options().selection()) : todo;
        warnings.addAll(survey.warnings(nodes));
        warnings.addAll(hopWarnings);

        Version target = planned.get(planned.size() - 1).to();
        if (hops.get(0).change() != Change.DOWNGRADE) {
            notes.endBefore(in.recipe(), in.releases(), target).ifPresent(warnings::add);
        }
        in.recipe()
                .upgrades()
                .procedure()
                .newest()
                .filter(newest -> target.compareTo(newest) > 0 && !target.beginsWith(newest))
                .ifPresent(
                        newest -> warnings.add("the recipe knows " + in.recipe().name() + " up to " + newest
                                + ", so its paths, hazards and checks may miss what " + target + " needs"));
        warnings.addAll(AvailabilityWarnings.of(in, nodes, true));
        if (request.options().deferFinalize() && !in.recipe().phases().containsKey(Phase.FINALIZE)) {
            warnings.add(
                    "--defer-finalize has no effect: the recipe " + in.recipe().name() + " has no finalize phase");
        }
        return new Evidence(
                findings.stream().distinct().limit(Evidence.MAX_FINDINGS).toList(),
                manual,
                assumed,
                upgrade.overrideNotes(),
                again(hops),
                detected,
                warnings,
                sqlSteps,
                reviewLists);
    }

    private String rollbackObstacle() {
        return in.survey()
                .rollbackObstacle(todo.stream().map(Inventory.Node::name).toList());
    }

    private boolean rollsBackAutomatically() {
        return request.options().failure().then() != FailurePolicy.Then.HOLD
                || request.options()
                        .binding()
                        .filter(b -> b.atClose() == WindowBinding.AtClose.ROLLBACK)
                        .isPresent();
    }

    /** The first version on the path that the cluster was rolled back from. */
    private Optional<FailedVersion> failed(List<Hop> hops) {
        return hops.stream()
                .flatMap(h -> in.failed().stream().filter(f -> f.version().equals(h.to())))
                .findFirst();
    }

    private Refused rolledBackBefore(FailedVersion f) {
        return new Refused(
                RefusalCode.ROLLED_BACK_BEFORE,
                in.cluster().name() + " was rolled back from " + f.version() + " in rollout " + f.rollout() + " at "
                        + f.at() + ": " + f.why() + "; to try again, add --again WHY");
    }

    /** The reason for the retry. It is dropped if no version on the path was rolled back. */
    private String again(List<Hop> hops) {
        return failed(hops).isPresent() ? upgrade.again() : "";
    }

    private Optional<Refused> add(Hop hop, Release target, boolean last) {
        HopHazards hazards = HopHazards.of(in, hop, target, rehearsals, failures);
        boolean downgrade = hop.change() == Change.DOWNGRADE;
        if (downgrade && hazards.failure().isPresent()) {
            return hazards.failure()
                    .map(why -> new Refused(RefusalCode.DOWNGRADE, "a downgrade keeps the data, but " + why));
        }
        HopNotes read = HopNotes.of(in, upgrade, hop, notes);
        SqlSchedule sql = SqlSchedule.of(in, hop, read, notes);
        HopReview review = HopReview.of(in, hop, notes, read);
        ModeDecision decision =
                ModeDecision.of(in, request, upgrade, hop, target, read, review, sql, hazards.forbidsSoft());
        Optional<Refused> refused = refused(decision, hop);
        if (refused.isPresent()) {
            return refused;
        }
        boolean soft = decision.mode() == Mode.SOFT;
        List<TurnOrder.Turn> turns = turns(soft, downgrade);
        List<Plan.Batch> work = work(hop, turns, soft, last);
        Optional<Refused> unprotected = withoutBackup(hop, work, soft);
        if (unprotected.isPresent()) {
            return unprotected;
        }
        SqlLayout layout = new SqlLayout(in.recipe(), decision.mode(), sql, work);
        int first = batches.size();
        if (partial && !layout.steps(first).isEmpty()) {
            String why = "the upgrade to " + hop.to()
                    + " changes the shared database, so no node may stay behind; plan without --nodes and --exclude";
            return Optional.of(new Refused(RefusalCode.SELECTION, why));
        }
        addManualSteps(hop, read, decision.mode(), layout);
        warnOfEarlierMigration(hop, turns);
        hopWarnings.addAll(hazards.warnings(decision));
        findings.addAll(read.citations());
        review.list().ifPresent(reviewLists::add);
        sqlSteps.addAll(layout.steps(first));
        places.add(
                turns,
                first,
                layout.batches(),
                soft && request.options().canaries().pauseAfter());
        batches.addAll(layout.batches());
        String obstacle = planned.isEmpty() ? rollbackObstacle() : "";
        planned.add(new PlannedHop(
                hop.from(),
                hop.to(),
                first,
                decision.mode(),
                strategy,
                decision.reasons(),
                hop.scripts(),
                downgrade,
                target.artifact(),
                RollbackNotes.of(in, hop, decision, read, layout.batches(), obstacle, hazards.converts()),
                RollbackPaths.of(in, hop, decision, planned, estimates, obstacle, hazards.converts()),
                Optional.empty()));
        return Optional.empty();
    }

    /** Only a soft first hop leaves out the selected nodes that already run the target. */
    private List<TurnOrder.Turn> turns(boolean soft, boolean downgrade) {
        List<Inventory.Node> nodes =
                soft && planned.isEmpty() ? todo : in.selected(request.options().selection());
        return soft
                ? TurnOrder.soft(in, request.options(), nodes, true, BatchLayout.migratesOnce(in.recipe()), downgrade)
                : TurnOrder.fullStop(in, nodes);
    }

    private static List<String> nodes(List<TurnOrder.Turn> turns) {
        return turns.stream().flatMap(turn -> turn.nodes().stream()).toList();
    }

    /** The hop's batches, without its SQL steps. */
    private List<Plan.Batch> work(Hop hop, List<TurnOrder.Turn> turns, boolean soft, boolean last) {
        boolean finalizes = !partial
                && hop.change() != Change.DOWNGRADE
                && !(last && request.options().deferFinalize());
        BatchLayout.Scope scope = new BatchLayout.Scope(
                OperationKind.UPGRADE, planned.isEmpty() ? in.stopped() : List.of(), finalizes, data.migrated(hop));
        if (soft) {
            return BatchLayout.soft(
                    in.recipe(), turns.stream().map(TurnOrder.Turn::nodes).toList(), estimates, scope);
        }
        List<Topology.Wave> waves = in.topology().waves(nodes(turns));
        List<Plan.Batch> fullStop = BatchLayout.fullStop(in.recipe(), strategy, nodes(turns), waves, estimates, scope);
        return EarlyReturn.of(fullStop, in.recipe(), request.options(), waves.size() == 1, true);
    }

    /** Steps that are due after the last node belong to the plan that upgrades it. */
    private void addManualSteps(Hop hop, HopNotes read, Mode mode, SqlLayout layout) {
        int first = batches.size();
        List<Plan.Batch> own = layout.batches();
        int lastTurn = first
                + IntStream.range(0, own.size())
                        .filter(i -> own.get(i).has(Phase.VERIFY))
                        .max()
                        .orElse(0);
        ManualSteps.of(in.recipe(), hop, read, mode, manual.size(), first, layout).stream()
                .filter(step -> !partial || step.beforeBatch() <= lastTurn)
                .forEach(manual::add);
    }

    private void warnOfEarlierMigration(Hop hop, List<TurnOrder.Turn> turns) {
        List<String> done =
                nodes(turns).stream().filter(data.migrated(hop)::contains).toList();
        if (!done.isEmpty() && in.recipe().phases().containsKey(Phase.MIGRATE)) {
            hopWarnings.add("the migration to " + hop.to() + " has already run"
                    + (BatchLayout.migratesOnce(in.recipe()) ? "" : " on " + NameLists.text(done))
                    + ", and is not repeated");
        }
    }

    /** A stopped node may go without a backup only while other nodes or their backups hold the data that it changes. */
    private Optional<Refused> withoutBackup(Hop hop, List<Plan.Batch> work, boolean soft) {
        Recipe recipe = in.recipe();
        List<String> stopped = todo.stream()
                .map(Inventory.Node::name)
                .filter(in.stopped()::contains)
                .filter(node -> !data.backedUp(node, hop.from()))
                // The old release cannot be started for a backup on data that the upgrade has already changed.
                .filter(node -> !recipe.clustering().dataShared()
                        || in.data()
                                .shared()
                                .flatMap(DataState::floor)
                                .filter(floor -> floor.compareTo(hop.from()) > 0)
                                .isEmpty())
                .filter(node -> new DataFit(recipe)
                        .migrated(in.data(), node)
                        .filter(state -> state.awaits(DataState.Change.MIGRATION))
                        .isEmpty())
                .toList();
        if (stopped.isEmpty()
                || !planned.isEmpty()
                || !recipe.phases().containsKey(Phase.BACKUP)
                || recipe.worksWhileStopped(Phase.BACKUP)) {
            return Optional.empty();
        }
        boolean firstOnTarget =
                in.cluster().nodes().stream().allMatch(n -> in.version(n).equals(in.version(todo.get(0))));
        boolean unprotected = soft
                ? firstOnTarget && (recipe.clustering().dataShared() || BatchLayout.migratesOnce(recipe))
                : !recipe.clustering().clustered() || work.stream().noneMatch(b -> b.has(Phase.BACKUP));
        String names = String.join(",", stopped);
        return unprotected
                ? Optional.of(new Refused(
                        RefusalCode.BACKUP_NEEDED,
                        recipe.name() + " cannot be backed up while it is stopped, so the turn of " + names
                                + " would change data that has no backup; start it first"
                                + (soft
                                        ? ", or upgrade the others with --exclude " + names + " and then this one"
                                        : "")))
                : Optional.empty();
    }

    private Optional<Refused> refused(ModeDecision decision, Hop hop) {
        int total = in.cluster().nodes().size();
        if (decision.mode() == Mode.FULL_STOP && request.options().mode().equals(Optional.of(Mode.SOFT))) {
            String why = decision.reasons().get(decision.reasons().size() - 1).sentence();
            return Optional.of(new Refused(
                    RefusalCode.SOFT_FORBIDDEN, "a soft upgrade to " + hop.to() + " is not possible: " + why));
        }
        return decision.mode() == Mode.SOFT ? bounds.refused(total) : Optional.empty();
    }
}
