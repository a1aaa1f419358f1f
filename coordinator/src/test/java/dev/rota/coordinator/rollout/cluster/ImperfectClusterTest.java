package dev.rota.coordinator.rollout.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.explain.RecipeStatus;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Vault;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.MixedVersions;
import dev.rota.coordinator.ledger.PendingCompensations;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.RecipeChange;
import dev.rota.coordinator.plan.maintenance.FinalizePlanner;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.runtime.agents.RecordedStops;
import dev.rota.wire.agent.v1.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts in which members die, the leader moves, or the recipe is corrected. */
class ImperfectClusterTest {
    private static UnaryOperator<SortedMap<String, NodeObservation>> dead(String node) {
        return view -> {
            view.replaceAll((n, o) -> n.equals(node) ? Vault.dead(o) : Vault.notListing(o, node));
            return view;
        };
    }

    private static UnaryOperator<SortedMap<String, NodeObservation>> saying(String leader, String objection) {
        return view -> {
            view.replaceAll((n, o) -> Vault.answering(o, leader, objection));
            return view;
        };
    }

    private static Drive fails(Drive d, String node, UnaryOperator<SortedMap<String, NodeObservation>> view) {
        return d.look(node, view).wait(Engine.PERMIT_RETRY).look(node, view);
    }

    private static List<String> answers(Drive d) {
        return WaitExplanation.answers(d.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    /** Runs to the end, with every view edited. */
    private static Drive finish(Drive d, UnaryOperator<SortedMap<String, NodeObservation>> view) {
        for (int i = 0; i < 500 && d.rollout().status() instanceof RolloutStatus.Running; i++) {
            d.wait(Duration.ofSeconds(1));
            String busy = d.rollout().nodes().keySet().stream()
                    .filter(n -> !(d.rollout().node(n) instanceof NodeState.Waiting))
                    .findFirst()
                    .orElseThrow();
            if (d.rollout().node(busy) instanceof NodeState.Gating) {
                d.look(busy, view);
            } else {
                d.answer(busy, Outcome.DONE);
            }
        }
        return d;
    }

    private static List<String> nodesOf(Drive d, Phase phase) {
        return d.rollout().history().stream()
                .filter(r -> r.phase() == phase && r.gate().isEmpty())
                .map(StepRecord::node)
                .toList();
    }

    private static Situation withoutUndrain() {
        return Vault.of(3).recipeText(t -> t.substring(0, t.indexOf("  undrain:")));
    }

    private static UnaryOperator<SortedMap<String, NodeObservation>> editing(
            String node, UnaryOperator<NodeObservation> edit) {
        return view -> {
            view.computeIfPresent(node, (n, o) -> edit.apply(o));
            return view;
        };
    }

    private static NodeObservation busy(NodeObservation o) {
        return Observations.unanswering(o, Optional.of("the port is open"));
    }

    /** Node and phase of the drains and stops that a rollback has run. */
    private static List<String> takenOutAgain(Drive d) {
        return d.rollout().history().stream()
                .filter(r -> r.back() && r.gate().isEmpty() && (r.phase() == Phase.DRAIN || r.phase() == Phase.STOP))
                .map(r -> r.node() + " " + r.phase().label())
                .toList();
    }

    private static Drive failsToStart(Situation s, String node) {
        return Drive.of(s).untilWorking(node, Phase.START).answer(node, Outcome.FAILED);
    }

    @Test
    void aRollbackDrainsTheNodesThatServeAlthoughTheRecipeHasNoUndrain() {
        Drive d = finish(failsToStart(withoutUndrain(), "n3").control(Control.ROLLBACK_ALL), view -> view);

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(takenOutAgain(d)).containsExactly("n3 stop", "n2 drain", "n2 stop", "n1 drain", "n1 stop");
    }

    @Test
    void aRollbackDrainsANodeThatDidNotComeUpIfItsPeersNameItAsTheMaster() {
        Drive d = failsToStart(withoutUndrain(), "n1").control(Control.ROLLBACK);

        d.look("n1", view -> editing("n1", o -> busy(o)).apply(saying("n1", "").apply(view)));

        assertThat(takenOutAgain(finish(d, view -> view))).containsExactly("n1 drain", "n1 stop");
    }

    @Test
    void retryingAFailedDrainDoesNotSkipItForAnUnknownNode() {
        Drive d = failsToStart(withoutUndrain(), "n2").control(Control.ROLLBACK_ALL);
        d.untilWorking("n1", Phase.DRAIN).answer("n1", Outcome.FAILED).control(Control.RETRY);

        d.look("n1", editing("n1", o -> busy(o)));

        assertThat(d.key("n1").phase()).isEqualTo(Phase.DRAIN);
    }

    @Test
    void aNodeIsNotRolledBackOntoItsHalfMigratedData() {
        Situation s = Vault.of(3).recipeText(t -> t + "  migrate: {do: [{run: [migrate]}]}\n");
        Drive d = Drive.of(s).untilWorking("n1", Phase.MIGRATE).answer("n1", Outcome.FAILED);

        assertThat(d.control(Control.ROLLBACK).rejection()).isEqualTo("NO_WAY_BACK");
        d.control(Control.RETRY).untilWorking("n1", Phase.START).answer("n1", Outcome.FAILED);
        assertThat(answers(d)).contains("rollback");
    }

    private static Situation n3Stopped() {
        return Vault.of(3)
                .stopped("n3")
                .surveyed(
                        "n3",
                        new Survey(
                                Map.of(),
                                List.of(),
                                "",
                                "",
                                List.of(),
                                Version.tryParse("1.0"),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of()));
    }

    @Test
    void aNodeThatWasStoppedAtPlanningIsDrainedInItsRollback() {
        Drive d = Drive.of(n3Stopped()).look("n3", dead("n3"));

        d.untilWorking("n1", Phase.START).answer("n1", Outcome.FAILED).control(Control.ROLLBACK_ALL);

        assertThat(takenOutAgain(finish(d, view -> view))).containsExactly("n1 stop", "n3 drain", "n3 stop");
    }

    @Test
    void aNodeThatWasStoppedAtPlanningAndRunsAtItsTurnIsNotStoppedWithoutADrain() {
        Drive d = fails(Drive.of(n3Stopped()), "n3", view -> view);

        assertThat(d.held().code()).isEqualTo("NOT_OK_TO_STOP");
        assertThat(nodesOf(d, Phase.STOP)).isEmpty();
    }

    @Test
    void aNodeThatBecomesTheMasterAndFailsItsHealthCheckIsDeferred() {
        Drive d = Drive.of(Vault.of(5)).untilGating("n1", Phase.DRAIN);

        d.look(
                "n1",
                view -> editing("n1", Observations::unhealthy)
                        .apply(saying("n1", "").apply(view)));

        assertThat(d.rollout().amendments())
                .extracting(Amendment::sentence)
                .containsExactly("n1 is now the leader, so it trades turns with n5");
    }

    @Test
    void theStopOfAnAbortedRolloutProvesWhatAnOldAgentCannot() {
        Observation unanswering = Observation.getDefaultInstance();
        Drive d = Drive.of(Vault.of(3)).untilWorking("n1", Phase.INSTALL).answer("n1", Outcome.FAILED);
        d.control(Control.ABORT);

        assertThat(RecordedStops.complete(d.state(), "n1", unanswering))
                .isEqualTo(Observation.newBuilder().setNotStopped("").build());
        assertThat(RecordedStops.complete(d.state(), "n2", unanswering)).isEqualTo(unanswering);
        Observation running = Observation.newBuilder().setNotStopped("open").build();
        assertThat(RecordedStops.complete(d.state(), "n1", running)).isEqualTo(running);

        d.next("r2", Vault.of(3).mode(Mode.FULL_STOP).plan());
        assertThat(d.rejection()).isEmpty();
        assertThat(RecordedStops.complete(d.state(), "n1", unanswering).hasNotStopped())
                .isTrue();
    }

    @Test
    void aMemberThatDiesDuringTheDrainKeepsTheNodeFromStopping() {
        Drive d = Drive.of(Vault.of(3)).untilWorking("n1", Phase.DRAIN).answer("n1", Outcome.DONE);

        fails(d, "n1", dead("n3"));

        assertThat(d.held().code()).isEqualTo("QUORUM");
        assertThat(d.held().sentence())
                .isEqualTo(
                        "n1 cannot be stopped: the quorum needs 2 of 3 members, and only 1 would be up without n1; down or unknown: n3");
        assertThat(nodesOf(d, Phase.STOP)).isEmpty();
        assertThat(answers(d)).containsExactly("retry", "rollback", "abort");
        assertThat(finish(d.control(Control.ROLLBACK), dead("n3")).rollout().status())
                .isInstanceOf(RolloutStatus.RolledBack.class);
    }

    @Test
    void aRollbackOfAllNodesIsNotOfferedWithoutAQuorumAndItsAbortLeavesNoFalseRecord() {
        Drive d = fails(Drive.of(Vault.of(3)).untilGating("n2", Phase.DRAIN), "n2", dead("n3"));
        assertThat(answers(d)).doesNotContain("rollback-all");
        d.apply(new Entry.NodesRecorded(
                d.state().inventory(),
                new TreeMap<>(Map.of(
                        "n1", new RecordedNode(Version.parse("1.0"), "", "", List.of(), Situation.T0, "", "")))));

        fails(d.control(Control.ROLLBACK_ALL), "n1", dead("n3")).control(Control.ABORT);

        assertThat(d.rollout().status().ended()).isTrue();
        assertThat(d.state().clusterFacts().recorded()).doesNotContainKey("n1");
    }

    @Test
    void aMemberThatDiesDuringAnotherNodesHealthGateCanBeSkipped() {
        Drive d = Drive.of(Vault.of(5)).untilGating("n1", Phase.VERIFY);

        d.look("n1", dead("n4")).wait(Duration.ofMinutes(2)).look("n1", dead("n4"));

        assertThat(d.held().faulty()).containsExactly("n4");
        assertThat(finish(d.control(Control.SKIP), dead("n4")).rollout().status())
                .isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void skipIsNotOfferedWhenTheQuorumNeedsTheDeadMember() {
        Drive d = fails(Drive.of(Vault.of(3)).untilGating("n1", Phase.DRAIN), "n1", dead("n3"));

        assertThat(d.held().code()).isEqualTo("QUORUM");
        assertThat(answers(d)).doesNotContain("skip");
        assertThat(d.control(Control.SKIP).rejection()).isEqualTo("NOT_SAFE_TO_SKIP");
    }

    @Test
    void skipPassesOverTheDeadMemberAndWithholdsFinalize() {
        Drive d = fails(
                Drive.of(Vault.of(5).recipeText(Vault::finalizing)).untilGating("n1", Phase.DRAIN), "n1", dead("n4"));
        assertThat(WaitExplanation.answers(d.rollout()))
                .anyMatch(a -> a.name().equals("skip") && a.effect().contains("without n4"));

        finish(d.control(Control.SKIP), dead("n4"));

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(nodesOf(d, Phase.INSTALL)).containsExactly("n1", "n2", "n3", "n5");
        assertThat(nodesOf(d, Phase.FINALIZE)).isEmpty();
        assertThat(Finalization.of(d.state(), d.rollout())).isEqualTo(Finalization.PENDING);
    }

    @Test
    void anExcludedNodeThatDiesStillCountsAgainstTheQuorumAndTheMinimum() {
        Drive quorum = Drive.of(Vault.of(3).ask(Vault.excluding("n3"))).untilGating("n1", Phase.DRAIN);
        Drive minimum = Drive.of(Situation.of("desk", "1.0", "1.1", "n1", "n2").ask(Vault.excluding("n2")))
                .untilGating("n1", Phase.STOP);

        assertThat(fails(quorum, "n1", dead("n3")).held().code()).isEqualTo("QUORUM");
        assertThat(fails(minimum, "n1", dead("n2")).held().code()).isEqualTo("NO_SLOT");
    }

    @Test
    void anExcludedNodeWhoseAgentIsGoneDoesNotBlockTheOthers() {
        Drive d = finish(
                Drive.of(Vault.of(5).recipeText(Vault::finalizing).silent("n2").ask(Vault.excluding("n2"))),
                view -> view);

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(nodesOf(d, Phase.INSTALL)).containsExactly("n1", "n3", "n4", "n5");
        assertThat(MixedVersions.of(d.state(), "chat")).isPresent();
        assertThat(nodesOf(d, Phase.FINALIZE)).isEmpty();
    }

    @Test
    void aNodeThatAnAbortLeftStoppedCanBeUpgradedWithoutARepair() {
        Drive d = Drive.of(Vault.of(3))
                .untilWorking("n1", Phase.INSTALL)
                .answer("n1", Outcome.FAILED)
                .control(Control.ABORT);
        Situation stopped = Vault.of(3)
                .stopped("n1")
                .surveyed(
                        "n1",
                        new Survey(
                                Map.of(),
                                List.of(),
                                "",
                                "",
                                List.of(),
                                Version.tryParse("1.0"),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of()));

        assertThat(PendingCompensations.refusal(d.state(), Vault.of(3).plan())).isPresent();
        assertThat(PendingCompensations.refusal(d.state(), stopped.plan())).isEmpty();
        finish(d.next("r2", stopped.plan()), view -> view);
        assertThat(d.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void dataThatIsCompatibleOnlyWhileVersionsAreMixedAllowsARollbackUntilTheLastNodeStarts() {
        Situation s = Vault.of(3).recipeText(t -> t.replace("downgrade: true", "downgrade: while-mixed"));
        Drive second = Drive.of(s).untilWorking("n2", Phase.START).answer("n2", Outcome.FAILED);
        Drive last = Drive.of(s).untilWorking("n3", Phase.START).answer("n3", Outcome.FAILED);

        assertThat(RollbackFeasibility.afterEachBatch(s.plan()))
                .containsExactly(Reversibility.REVERSIBLE, Reversibility.REVERSIBLE, Reversibility.IRREVERSIBLE);
        assertThat(answers(last)).containsExactly("retry", "abort");
        finish(second.control(Control.ROLLBACK_ALL), view -> view);
        assertThat(second.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(second.rollout().rollbacks()).containsOnlyKeys("n1", "n2");
    }

    @Test
    void anExcludedNodeKeepsTheVersionsMixedInEveryLineOfThePlan() {
        Plan plan = Vault.of(3)
                .recipeText(t -> t.replace("downgrade: true", "downgrade: while-mixed"))
                .ask(Vault.excluding("n3"))
                .plan();

        assertThat(RollbackFeasibility.afterEachBatch(plan)).containsOnly(Reversibility.REVERSIBLE);
        assertThat(plan.hops().get(0).undo().toString())
                .contains("'rota rollback' returns to 1.0 without a restore")
                .doesNotContain("is refused");
    }

    @Test
    void theMixAlsoEndsWhenItsLastOldNodeIsRemoved() {
        Situation s = Vault.of(3).recipeText(t -> t.replace("downgrade: true", "downgrade: while-mixed"));
        Drive d = Drive.of(s)
                .untilWorking("n2", Phase.START)
                .control(Control.ABORT)
                .until(r -> r.status().ended());
        assertThat(RolloutHistory.of(d.state(), d.rollout()).verdict().possible())
                .isTrue();

        d.apply(new Entry.InventoryDeclared(Vault.of(2).inventory()));
        assertThat(d.rejection()).isEmpty();

        assertThat(RolloutHistory.of(d.state(), d.rollout()).verdict().possible())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMixAlsoEndsWhenItsLastOldNodeIsUpgradedManually(boolean accepted) {
        Situation s = Vault.of(3)
                .recipeText(t -> t.replace("downgrade: true", "downgrade: while-mixed"))
                .ask(Vault.excluding("n3"));
        Drive d = finish(Drive.of(s), view -> view);
        Plan plan = d.rollout().plan();
        d.wait(Duration.ofMinutes(1));
        RecordedNode old = new RecordedNode(plan.from(), "", "", List.of(), d.now(), "ann", "new recipe");
        d.apply(new Entry.NodesRecorded(d.state().inventory(), new TreeMap<>(Map.of("n3", old))));
        assertThat(RolloutHistory.outlook(d.state(), d.rollout(), MissedHazards.NONE)
                        .sentence())
                .startsWith("possible");

        RecordedNode changed = accepted
                ? new RecordedNode(plan.to(), "", "", List.of(), d.now(), "ann", "upgraded")
                : old.drifting(List.of("runs another version: expected 1.0, found 1.1"), d.now());
        d.apply(new Entry.NodesRecorded(d.state().inventory(), new TreeMap<>(Map.of("n3", changed))));

        assertThat(RolloutHistory.of(d.state(), d.rollout()).verdict().possible())
                .isFalse();
        assertThat(RolloutHistory.outlook(d.state(), d.rollout(), MissedHazards.NONE)
                        .sentence())
                .startsWith("not possible");
    }

    @Test
    void aNodeThatHasBecomeTheLeaderGoesLastWithAFreshBackup() {
        Drive d = finish(Drive.of(Vault.of(3).leads("n3")), saying("n1", ""));

        assertThat(nodesOf(d, Phase.STOP)).containsExactly("n3", "n2", "n1");
        assertThat(nodesOf(d, Phase.BACKUP)).containsExactly("n1", "n3", "n2", "n1");
        assertThat(d.rollout().plan().batches())
                .extracting(Plan.Batch::title)
                .containsExactly("upgrade n3", "upgrade n2", "upgrade n1");
        assertThat(d.rollout().amendments())
                .extracting(Amendment::sentence)
                .containsExactly("n1 is now the leader, so it trades turns with n3");
    }

    @Test
    void aLeaderThatIsAlwaysTheNextNodeDoesNotStallTheRollout() {
        Drive d = Drive.of(Vault.of(3));

        finish(
                d,
                view -> saying(
                                d.rollout()
                                        .currentBatch()
                                        .orElseThrow()
                                        .lanes()
                                        .get(0)
                                        .node(),
                                "")
                        .apply(view));

        assertThat(nodesOf(d, Phase.STOP)).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @Test
    void aNamedCanaryGoesFirstEvenIfItLeads() {
        Drive d = finish(Drive.of(Vault.of(3).canaries(new Canaries(0, List.of("n1"), false))), saying("n1", ""));

        assertThat(nodesOf(d, Phase.STOP)).startsWith("n1");
    }

    @Test
    void anAmendedPlanSurvivesReplayAndSnapshots() {
        Drive d = finish(Drive.of(Vault.of(3).leads("n3")), saying("n1", ""));
        JournalState leader = JournalState.empty()
                .apply(JournalState.activation(FeatureLevel.SUPPORTED))
                .next();
        JournalState follower = leader;

        for (Entry entry : d.entries()) {
            JournalState.Decision decision = leader.decide(entry, CoordinatorStateMachine::apply);
            leader = decision.next();
            follower = follower.apply(decision.bytes().toByteArray()).next();
        }

        assertThat(follower.state()).isEqualTo(d.state());
        assertThat(JournalState.restore(follower.snapshot()).state()).isEqualTo(d.state());
    }

    @Test
    void theProductsObjectionIsAwaitedForTheGatesRetryTime() {
        Drive d = Drive.of(Vault.of(3).recipeText(Vault::asking)).untilGating("n1", Phase.DRAIN);

        fails(d, "n1", saying("n3", "queue q has no spare replica"));
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Running.class);
        d.wait(Duration.ofMinutes(2)).look("n1", saying("n3", "queue q has no spare replica"));

        assertThat(d.held().code()).isEqualTo("NOT_OK_TO_STOP");
        assertThat(d.held().sentence()).endsWith("queue q has no spare replica");
        assertThat(finish(d.control(Control.RETRY), saying("n3", "")).rollout().status())
                .isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void aPackageLockIsAwaitedBeforeTheDrainWithoutOkToStop() {
        String lock = "apt-get (process 7) holds the package lock";
        Drive d = fails(Drive.of(Vault.of(3)).untilGating("n1", Phase.DRAIN), "n1", saying("n3", lock));
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Running.class);

        d.wait(Duration.ofMinutes(2)).look("n1", saying("n3", lock));

        assertThat(d.held().sentence()).endsWith(lock);
        assertThat(nodesOf(d, Phase.DRAIN)).isEmpty();
    }

    @Test
    void aCheckThatWasNotEvaluatedIsNoPermission() {
        Drive d = Drive.of(Vault.of(3).recipeText(Vault::asking)).untilGating("n1", Phase.DRAIN);

        assertThat(d.look("n1").wait(Duration.ofMinutes(2)).look("n1").held().code())
                .isEqualTo("NOT_OK_TO_STOP");
    }

    @Test
    void finalizeRunsOnceAfterEveryNodeIsSeenOnTheTarget() {
        Drive d = Drive.of(Vault.of(3).recipeText(Vault::finalizing)).untilGating("n1", Phase.FINALIZE);

        fails(d, "n1", dead("n2"));
        assertThat(d.held().sentence()).isEqualTo("n1 cannot finalize the upgrade: n2 is not serving");
        finish(d.control(Control.RETRY), view -> view);

        assertThat(nodesOf(d, Phase.FINALIZE)).containsExactly("n1");
        assertThat(Finalization.of(d.state(), d.rollout())).isEqualTo(Finalization.DONE);
    }

    @Test
    void aDeferredFinalizeRunsAsItsOwnRolloutWithTheVersionsOfTheUpgrade() {
        Situation s = Vault.of(3)
                .recipeText(Vault::finalizing)
                .ask(r -> r.with(r.options().withDeferFinalize(true)));
        Drive d = finish(Drive.of(s), view -> view);
        RolloutState upgrade = d.rollout();
        assertThat(Finalization.pending(d.state(), "chat")).contains(upgrade);
        s.runs("n1", "1.1").runs("n2", "1.1");
        assertThat(FinalizePlanner.plan(s.inputs(), upgrade.id(), upgrade.hop()))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        no -> assertThat(no.sentence()).contains("n3 runs 1.0"));

        Plan plan = ((PlanResult.Planned)
                        FinalizePlanner.plan(s.runs("n3", "1.1").inputs(), upgrade.id(), upgrade.hop()))
                .plan();
        finish(d.next("r2", PlanCodec.address(plan)), view -> view);

        assertThat(plan.path()).isEqualTo(upgrade.plan().path());
        assertThat(nodesOf(d, Phase.FINALIZE)).hasSize(1);
        assertThat(Finalization.of(d.state(), upgrade)).isEqualTo(Finalization.DONE);
        assertThat(Finalization.pending(d.state(), "chat")).isEmpty();
    }

    @Test
    void anAdoptedRecipeIsRecordedAndRetriesTheFailedStep() {
        Drive d = Drive.of(Vault.of(3)).untilWorking("n1", Phase.START).answer("n1", Outcome.FAILED);
        assertThat(WaitExplanation.explain(
                                d.rollout(),
                                Calendar.empty(),
                                n -> true,
                                d.rollout().startedAt(),
                                RecipeStatus.REPLACED)
                        .answers())
                .extracting(WaitExplanation.Answer::name)
                .containsExactly("adopt-recipe", "abort");
        Recipe fixed = Situation.recipe("vault", t -> t.replace("within: 30s", "within: 90s"));

        d.send(new Event.RecipeAdopted(
                new RecipeChange(d.rollout().plan(), fixed).plan(), "root", "slow start", d.now()));

        assertThat(d.rollout().plan().recipeDigest()).isEqualTo(fixed.digest());
        assertThat(d.rollout().amendments()).extracting(Amendment::by).containsExactly("root");
        assertThat(PendingEffects.of(d.rollout()))
                .singleElement()
                .isInstanceOfSatisfying(Effect.RunStep.class, step -> {
                    assertThat(step.key().attempt()).isEqualTo(2);
                    assertThat(step.within()).isEqualTo(Duration.ofSeconds(90));
                });
    }

    @Test
    void aRecipeIsNotAdoptedWhileAStepRunsOrIfItLacksAPlannedPhase() {
        Drive d = Drive.of(Vault.of(3)).untilWorking("n1", Phase.START);
        Recipe shorter = Situation.recipe("vault", t -> t.replaceAll("(?s)  backup:.*?  drain:", "  drain:"));

        d.send(new Event.RecipeAdopted(d.rollout().plan(), "root", "why", d.now()));

        assertThat(d.rejection()).isEqualTo("NOT_NOW");
        assertThat(new RecipeChange(d.rollout().plan(), shorter)
                        .obstacle(d.rollout().batch()))
                .hasValueSatisfying(why -> assertThat(why).contains("'backup'"));
    }
}
