package dev.rota.coordinator.plan.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.AvailabilityPlanner;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.Planner;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import dev.rota.coordinator.plan.rollback.BackupRollbackPlanner;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.upgrade.UpgradePlanner;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** A cluster whose plans are made from its ledger, as the coordinator makes them. Its nodes run what the steps so far have left. */
final class RecordedCluster {
    static final String BACKUPS = """
          backup:
            do: [{archive: {paths: [/srv/desk], to: '${backup.dir}/backup.tar.gz'}}]
        rollback:
          restore:
            do: [{restore: {from: '${backup.dir}/backup.tar.gz', to: /srv}}]
        """;

    /** The fixture's artifacts differ by the length of their version. */
    static final String OLD = "1.0";

    static final String NEW = "2.10";
    static final String NEWEST = "3.100";

    final Drive drive = Drive.at(CoordinatorState.empty(), Situation.T0);
    private final String recipe;
    private final UnaryOperator<String> edit;
    private final SortedMap<String, String> installed = new TreeMap<>();
    private final Set<String> down = new TreeSet<>();
    private final Set<String> silent = new TreeSet<>();
    private int rollouts;

    RecordedCluster(String recipe, UnaryOperator<String> edit, String... nodes) {
        this.recipe = recipe;
        this.edit = edit;
        List.of(nodes).forEach(node -> installed.put(node, OLD));
        declare();
        drive.tell((entry, before, after) -> {
            if (entry instanceof Entry.RolloutChanged c
                    && c.event() instanceof Event.StepReported e
                    && e.report().outcome() == StepReport.Outcome.DONE) {
                follow(before.rollout(c.rolloutId()).orElseThrow(), e.key());
            }
        });
    }

    private void follow(RolloutState r, StepKey step) {
        switch (step.phase()) {
            case INSTALL ->
                installed.put(
                        step.node(),
                        (r.rollbacks().containsKey(step.node())
                                        ? r.hop().from()
                                        : r.hop().to())
                                .text());
            case STOP -> down.add(step.node());
            case START -> down.remove(step.node());
            default -> {}
        }
    }

    private void declare() {
        drive.apply(new Entry.InventoryDeclared(situation().inventory()));
    }

    void add(String node, String version) {
        installed.put(node, version);
        declare();
    }

    void remove(String node) {
        installed.remove(node);
        declare();
    }

    void crash(String... nodes) {
        down.addAll(List.of(nodes));
    }

    void silence(String node) {
        silent.add(node);
    }

    /** An operator starts the nodes and runs {@code rota nodes accept}. */
    void startAndAccept() {
        down.clear();
        accept(false, installed.keySet().toArray(String[]::new));
    }

    void accept(boolean restored, String... nodes) {
        drive.wait(Duration.ofMinutes(1));
        SortedMap<String, RecordedNode> accepted = new TreeMap<>();
        installed.forEach((node, version) -> accepted.put(
                node, new RecordedNode(Version.parse(version), "", "", List.of(), drive.now(), "ann", "repaired")));
        accepted.keySet().retainAll(Set.of(nodes));
        drive.apply(new Entry.NodesRecorded(drive.state().inventory(), accepted, restored, Map.of()));
    }

    ClusterData data() {
        return DataRecords.of(drive.state(), "chat");
    }

    private Situation situation() {
        Situation s = Situation.of(recipe, OLD, NEW, installed.keySet().toArray(String[]::new))
                .recipeText(edit)
                .catalogue(OLD)
                .catalogue(NEWEST);
        installed.forEach((node, version) -> {
            if (silent.contains(node)) {
                s.silent(node);
            } else if (down.contains(node)) {
                s.installed(node, version);
            } else {
                s.runs(node, version);
            }
        });
        return s;
    }

    PlanInputs inputs() {
        PlanInputs in = situation().inputs();
        return new PlanInputs(
                in.cluster(),
                in.recipe(),
                in.releases(),
                in.notes(),
                in.notesDigest(),
                in.observations(),
                in.measured(),
                in.failed(),
                drive.now(),
                in.by(),
                in.monitoring(),
                Map.of(),
                List.of(),
                Optional.empty(),
                data(),
                RolloutHistory.staleBackups(drive.state(), "chat"));
    }

    private PlanResult plan(Planner planner, PlanRequests request, Optional<Mode> mode, String... only) {
        PlanRequest r = mode.map(request::mode).orElse(request).request();
        return DataRules.guarding(new AvailabilityPlanner(planner))
                .plan(inputs(), r.with(r.options().with(new NodeSelection(List.of(only), List.of()))));
    }

    PlanResult upgrade(PlanRequests request, Optional<Mode> mode, String... only) {
        return plan(
                (in, r) -> UpgradePlanner.plan(
                        in, r, (OperationRequest.Upgrade) r.operation(), Rehearsals.NONE, List.of()),
                request,
                mode,
                only);
    }

    PlanResult soft(String to, String... only) {
        return upgrade(PlanRequests.of("chat", to), Optional.empty(), only);
    }

    PlanResult fullStop(String to, String... only) {
        return upgrade(PlanRequests.of("chat", to), Optional.of(Mode.FULL_STOP), only);
    }

    PlanResult restart(String... only) {
        return plan(
                RestartPlanner::plan,
                PlanRequests.of("chat", new OperationRequest.Restart()),
                Optional.of(Mode.FULL_STOP),
                only);
    }

    PlanResult softRestart(String... only) {
        return plan(
                RestartPlanner::plan, PlanRequests.of("chat", new OperationRequest.Restart()), Optional.empty(), only);
    }

    PlanResult rollback(String rollout, boolean fromBackups) {
        RolloutSummary past =
                RolloutHistory.of(drive.state(), drive.state().rollout(rollout).orElseThrow());
        DataLossPolicy loss = new DataLossPolicy(true, false);
        return plan(
                (in, r) -> fromBackups
                        ? BackupRollbackPlanner.plan(in, r, past, loss)
                        : RollbackPlanner.plan(in, r, past, loss),
                PlanRequests.of("chat", new OperationRequest.Rollback(rollout, loss, fromBackups)),
                Optional.empty());
    }

    /** Starts the next rollout: r1, r2 and so on. */
    Plan start(PlanResult result) {
        Plan plan = PlanCodec.address(planned(result));
        drive.wait(Duration.ofSeconds(1));
        drive.next("r" + ++rollouts, plan);
        return plan;
    }

    Plan run(PlanResult result) {
        Plan plan = start(result);
        drive.until(r -> r.status() instanceof RolloutStatus.Succeeded);
        return plan;
    }

    void abortIn(PlanResult result, String node, Phase phase) {
        start(result);
        drive.untilWorking(node, phase).answer(node, StepReport.Outcome.FAILED).control(Control.ABORT);
        drive.until(r -> r.status().ended());
    }

    static Plan planned(PlanResult result) {
        assertThat(result).isInstanceOf(Planned.class);
        return ((Planned) result).plan();
    }

    /** The sentence of a refusal with that code. */
    static String refused(PlanResult result, RefusalCode code) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Refused.class,
                        r -> assertThat(r.code()).as(r.sentence()).isEqualTo(code.name()));
        return ((Refused) result).sentence();
    }

    /** The nodes that have a step of the phase, in order. */
    static List<String> nodesWith(Plan plan, Phase phase) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream())
                .filter(lane -> lane.steps().stream().anyMatch(s -> s.phase() == phase))
                .map(Plan.Lane::node)
                .toList();
    }
}
