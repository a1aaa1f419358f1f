package dev.rota.coordinator.plan.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Rota says about a rollback, and what it then does, for each kind of recipe and each point of failure. */
class RecoveryTest {
    private static final String HTTP = ": {do: [{http: {post: 'http://127.0.0.1/x'}}]}\n";

    /** The words of {@code traits} switch recipe features on. */
    private static Situation cluster(String traits, String running, String wanted) {
        return Situation.of("desk", running, wanted, "n1", "n2", "n3").recipeText(text -> {
            String recipe =
                    traits.contains("migrate") ? text : text.replaceAll("(?s)  migrate:.*?  start:", "  start:");
            return recipe
                    + "  backup: {do: [{archive: {paths: [/srv/desk], to: '${backup.dir}/d.tar.gz'}}]}\n"
                    + (traits.contains("joins") ? "  leave" + HTTP + "  join" + HTTP : "")
                    + (traits.contains("finalize") ? "  finalize" + HTTP : "")
                    + (traits.contains("drains") ? "  drain" + HTTP + "  undrain" + HTTP : "")
                    + (traits.contains("restore") ? "rollback:\n  restore" + HTTP : "")
                    + (traits.contains("downgrade") ? "downgrade: true\n" : "")
                    + (traits.contains("shared") ? "shared_data: true\n" : "")
                    + (traits.contains("quorum") ? "quorum: majority\n" : "");
        });
    }

    private static Drive upgrade(String traits, Mode mode) {
        Situation s = cluster(traits, "1.0", "1.1").catalogue("1.0").mode(mode);
        return Drive.of(s);
    }

    private static Situation now(String traits, Drive d) {
        Situation s = cluster(traits, "1.1", "1.0").catalogue("1.1");
        d.view().forEach(s::see);
        return s;
    }

    private static PlanResult rollback(Situation s, Drive d, String id) {
        RolloutSummary past = RolloutHistory.of(d.state(), d.state().rollout(id).orElseThrow());
        return RollbackPlanner.plan(s.inputs(), s.request(), past, new DataLossPolicy(true, false));
    }

    private static Plan planned(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        return PlanCodec.address(((PlanResult.Planned) result).plan());
    }

    private static Drive abort(Drive d, String node, Phase phase) {
        d.untilWorking(node, phase).answer(node, Outcome.FAILED).control(Control.ABORT);
        return d.until(r -> r.status().ended());
    }

    private static Drive finish(Drive d, String id, Plan plan) {
        return d.next(id, plan).until(r -> r.status() instanceof RolloutStatus.Succeeded);
    }

    private static List<String> batches(Plan plan, Phase phase) {
        return plan.batches().stream()
                .filter(b -> b.has(phase))
                .map(b -> String.join(
                        " ", b.lanes().stream().map(Plan.Lane::node).sorted().toList()))
                .toList();
    }

    static Stream<Arguments> recipesAndModes() {
        return Stream.of("", "downgrade", "restore", "shared", "shared restore")
                .flatMap(data -> Stream.of("", " joins", " quorum", " migrate", " joins migrate", " quorum finalize")
                        .map(more -> data + more))
                .flatMap(traits -> Stream.of(Mode.values()).map(mode -> Arguments.of(traits, mode)));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("recipesAndModes")
    @Tag("soak")
    void theStatusAgreesWithTheRollbackPlanAfterAnyFailure(String traits, Mode mode) {
        Drive whole = upgrade(traits, mode).until(r -> r.status().ended());
        Plan plan = whole.rollout().plan();
        assertThat(RollbackFeasibility.afterEachBatch(plan))
                .endsWith(RolloutHistory.fromHere(whole.rollout(), MissedHazards.NONE));
        assertAgreement(traits, whole, "the end");
        for (Plan.Batch batch : plan.batches()) {
            for (Plan.Lane lane : batch.lanes()) {
                lane.steps().stream()
                        .filter(Plan.PlannedStep::acts)
                        .forEach(step -> assertAgreement(
                                traits,
                                abort(Drive.of(cluster(traits, "1.0", "1.1"), plan), lane.node(), step.phase()),
                                lane.node() + " " + step.phase()));
            }
        }
    }

    private static void assertAgreement(String traits, Drive d, String point) {
        RolloutHistory.Outlook said = RolloutHistory.outlook(d.state(), d.rollout(), MissedHazards.NONE);
        Situation s = now(traits, d);
        if (said.plannable() && rollback(s, d, Drive.ID) instanceof PlanResult.Refused) {
            s.mode(Mode.FULL_STOP);
        }
        PlanResult result = rollback(s, d, Drive.ID);
        String description =
                point + ": " + said.sentence() + " / " + (result instanceof PlanResult.Refused r ? r : "planned");
        if (result instanceof PlanResult.Refused refused) {
            if (said.plannable() && Set.of("MEMBERS_DISAGREE", "DATA_UNFIT").contains(refused.code())) {
                // These depend on the nodes, so the views ask the planner.
                return;
            }
            assertThat(said.sentence())
                    .as(description)
                    .matches(
                            refused.code().equals("NOTHING_TO_TAKE_BACK")
                                    ? "(not needed|possible, but only needed if).*"
                                    : "not possible.*");
            return;
        }
        Plan plan = planned(result);
        boolean restores =
                plan.hops().get(0).rollbackOf().filter(RollbackSource::restores).isPresent();
        assertThat(said.sentence()).as(description).startsWith("possible");
        assertThat(said.reversibility())
                .as(description)
                .isEqualTo(restores ? Reversibility.WITH_RESTORE : Reversibility.REVERSIBLE);
    }

    @Test
    void aProductThatCannotDowngradeIsNeitherPromisedNorGivenARollback() {
        Drive d = upgrade("", Mode.SOFT).until(r -> r.status().ended());

        assertThat(RollbackFeasibility.afterEachBatch(d.rollout().plan())).endsWith(Reversibility.IRREVERSIBLE);
        assertThat(RolloutHistory.outlook(d.state(), d.rollout(), MissedHazards.NONE)
                        .sentence())
                .startsWith("not possible")
                .contains("1.0 cannot run on that data");
        assertThat(((PlanResult.Refused) rollback(now("", d), d, Drive.ID)).code())
                .isEqualTo("NO_WAY_BACK");
    }

    @Test
    void aLaterFinalizationEndsTheRollback() {
        Drive d = upgrade("downgrade", Mode.SOFT).until(r -> r.status().ended());
        RolloutState upgrade = d.rollout();
        Situation s = now("downgrade", d);
        Plan restart = planned(RestartPlanner.plan(s.inputs(), s.request()));
        Plan.PlannedStep step =
                new Plan.PlannedStep(Phase.FINALIZE, On.SELF, Duration.ofMinutes(1), true, Optional.empty(), false);
        Plan finalization = PlanBuilder.of(s.inputs(), s.request(), s.inputs()::member)
                .build(
                        new Operation.Finalize(),
                        restart.hops(),
                        List.of(new Plan.Batch("finalize", List.of(new Plan.Lane("n1", List.of(step))), true)));

        abort(d.next("r2", PlanCodec.address(finalization)), "n1", Phase.FINALIZE);

        assertThat(RolloutHistory.outlook(d.state(), upgrade, MissedHazards.NONE)
                        .sentence())
                .startsWith("not possible: finalization of 1.1");
        assertThat(((PlanResult.Refused) rollback(s, d, Drive.ID)).sentence()).contains("finalization of 1.1");
    }

    @Test
    void thePlanNamesThePointOfNoReturn() {
        assertThat(cluster("downgrade finalize", "1.0", "1.1")
                        .plan()
                        .hops()
                        .get(0)
                        .undo())
                .anyMatch(note -> !note.possible() && note.sentence().startsWith("finalize is the point of no return"));
    }

    @Test
    void rolloutsOfSomeNodesAreRolledBackOneAfterTheOther() {
        Drive d = upgrade("downgrade", Mode.SOFT).untilGating("n2", Phase.STOP).control(Control.ABORT);
        d.until(r -> r.status().ended());
        finish(d, "r2", cluster("downgrade", "1.0", "1.1").runs("n1", "1.1").plan());

        Plan second = planned(rollback(now("downgrade", d), d, "r2"));
        assertThat(batches(second, Phase.INSTALL)).containsExactly("n3", "n2");

        finish(d, "r3", second);
        Situation after = cluster("downgrade", "1.0", "1.0").catalogue("1.1").runs("n1", "1.1");
        assertThat(batches(planned(rollback(after, d, Drive.ID)), Phase.INSTALL))
                .containsExactly("n1");
    }

    @Test
    void aDeadNodeThatTheRolloutLeftOutStaysAbsent() {
        Drive d = abort(upgrade("downgrade", Mode.SOFT), "n2", Phase.VERIFY);
        RolloutSummary all = RolloutHistory.of(d.state(), d.rollout());
        RolloutSummary past = new RolloutSummary(
                all.id(),
                all.plan(),
                all.state(),
                all.later(),
                all.hops(),
                all.left(),
                all.halfChangedBy(),
                all.departed(),
                Set.of("n3"),
                Set.of(),
                Optional.empty());
        Situation s = now("downgrade", d).silent("n3");

        Plan plan = planned(RollbackPlanner.plan(s.inputs(), s.request(), past, new DataLossPolicy(false, false)));

        assertThat(plan.safeguards().absent()).containsExactly("n3");
        assertThat(batches(plan, Phase.INSTALL)).containsExactly("n2", "n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"drains downgrade", "drains restore"})
    void aNodeThatTheRolloutLeftDrainedIsNotCheckedForServingClients(String traits) {
        Drive d = abort(upgrade(traits, Mode.SOFT), "n2", Phase.VERIFY);
        Situation s = now(traits, d);

        assertThat(batches(planned(rollback(s, d, Drive.ID)), Phase.CHECK)).containsExactly("n1");
    }

    @Test
    void onlyChangedNodesGetTheirBackupRestored() {
        Drive d = abort(upgrade("restore", Mode.SOFT), "n1", Phase.START);

        assertThat(batches(planned(rollback(now("restore", d), d, Drive.ID)), Phase.RESTORE))
                .containsExactly("n1");
    }

    @Test
    void anAdoptedReleaseIsPreferredToTheCatalogue() {
        Drive d = upgrade("downgrade", Mode.SOFT).until(r -> r.status().ended());
        Situation s = now("downgrade", d)
                .surveyed(new Survey(
                        Map.of(),
                        List.of(),
                        "",
                        "",
                        List.of(Version.parse("1.0")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of()));

        assertThat(planned(rollback(s, d, Drive.ID)).hops().get(0).usesLocalRelease())
                .isTrue();
    }

    @Test
    void aQuorumProductIsRolledBackByStartingAllAndThenVerifying() {
        Drive d = abort(upgrade("quorum restore", Mode.FULL_STOP), "n3", Phase.START);

        Plan plan = planned(rollback(now("quorum restore", d), d, Drive.ID));

        assertThat(batches(plan, Phase.START)).containsExactly("n1 n2 n3");
        assertThat(plan.batches()).noneMatch(b -> b.has(Phase.START) && b.has(Phase.VERIFY));
        assertThat(finish(d, "r2", plan).state().clusterFacts().leftOver("chat"))
                .isEmpty();
    }

    @Test
    void stoppedMembersAreRolledBackInTheirStopOrder() {
        Drive d = abort(Drive.of(cluster("joins", "1.0", "1.1").leads("n1").mode(Mode.FULL_STOP)), "n2", Phase.INSTALL);
        List<String> stopped = batches(d.rollout().plan(), Phase.STOP);

        Plan plan = planned(rollback(now("joins", d), d, Drive.ID));

        assertThat(batches(plan, Phase.START).get(0)).isEqualTo(stopped.get(2));
        assertThat(batches(plan, Phase.JOIN)).isEmpty();
        assertThat(finish(d, "r2", plan).state().clusterFacts().leftOver("chat"))
                .isEmpty();
    }

    @Test
    void stoppedMembersAreRestoredAndJoinedWithoutLeaving() {
        Drive d = abort(upgrade("joins restore", Mode.FULL_STOP), "n3", Phase.START);

        Plan plan = planned(rollback(now("joins restore", d), d, Drive.ID));

        assertThat(batches(plan, Phase.LEAVE)).isEmpty();
        assertThat(batches(plan, Phase.RESTORE)).containsExactly("n1", "n2", "n3");
        assertThat(batches(plan, Phase.JOIN)).containsExactly("n1", "n2");
        assertThat(finish(d, "r2", plan).state().clusterFacts().leftOver("chat"))
                .isEmpty();
    }

    private static RepairPlanner.Result repair(Situation s, Drive d) {
        PlanInputs in = s.inputs();
        List<Compensation> open = d.state().clusterFacts().leftOver("chat");
        return RepairPlanner.plan(new RepairPlanner.Inputs(
                in.cluster(),
                in.recipe(),
                in.releases(),
                open,
                RolloutHistory.startable(d.state(), "chat", open),
                RolloutHistory.installed(d.state(), "chat"),
                in.observations(),
                d.now(),
                "ann",
                ClusterData.UNKNOWN,
                Map.of()));
    }

    private static Situation allDown(String traits) {
        return cluster(traits, "1.1", "1.0")
                .catalogue("1.1")
                .stopped("n1")
                .stopped("n2")
                .stopped("n3");
    }

    @Test
    void aRepairStartsAQuorumTogether() {
        Drive d = abort(upgrade("quorum migrate", Mode.FULL_STOP), "n3", Phase.START);

        Plan plan =
                PlanCodec.address(repair(allDown("quorum migrate"), d).plan().orElseThrow());

        assertThat(plan.to().text()).isEqualTo("1.1");
        assertThat(d.next("r2", plan).rollout().nodes().values())
                .hasSize(3)
                .allMatch(n -> n instanceof NodeState.Working w && w.phase() == Phase.START);
        d.until(r -> r.status() instanceof RolloutStatus.Succeeded);
        assertThat(d.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void aRepairFinishesAFullStopWithTheLastStoppedNodeFirst() {
        Drive d = abort(upgrade("joins migrate", Mode.FULL_STOP), "n3", Phase.START);

        assertThat(batches(repair(allDown("joins migrate"), d).plan().orElseThrow(), Phase.START))
                .containsExactly("n3", "n2", "n1");
    }

    @Test
    void aRepairDoesNotStartNodesWhoseMigrationIsIncomplete() {
        Drive d = abort(upgrade("quorum migrate", Mode.FULL_STOP), "n2", Phase.MIGRATE);

        assertThat(repair(allDown("quorum migrate"), d).plan()).isEmpty();
    }

    @Test
    void aRunningMemberWithoutQuorumIsVerifiedWithTheStartedOnes() {
        Drive d = upgrade("quorum", Mode.FULL_STOP)
                .untilWorking("n3", Phase.STOP)
                .answer("n3", Outcome.FAILED)
                .forceAbort();
        Situation s =
                cluster("quorum", "1.0", "1.1").stopped("n1").stopped("n2").unready("n3");

        Plan plan = repair(s, d).plan().orElseThrow();

        assertThat(batches(plan, Phase.START)).containsExactly("n1 n2");
        assertThat(batches(plan, Phase.VERIFY)).containsExactly("n1 n2 n3");
        assertThat(repair(s.silent("n2").silent("n3"), d).kept())
                .anyMatch(k -> k.why().contains("the quorum needs 2"));
    }
}
