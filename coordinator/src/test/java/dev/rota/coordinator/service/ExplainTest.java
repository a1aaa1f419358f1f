package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rota why} of plans and rollouts, before the start and after the end. */
class ExplainTest {
    @TempDir
    Path directory;

    private OperatorHarness harness;
    private final Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2");
    private final Plan soft = shop.plan();
    private final Plan stop = shop.mode(Mode.FULL_STOP).plan();

    @BeforeEach
    void start() throws Exception {
        harness = new OperatorHarness(directory);
        receive(
                new Entry.InventoryDeclared(shop.inventory()),
                new Entry.PlanMade("", soft),
                new Entry.PlanMade("", stop));
    }

    @AfterEach
    void end() {
        harness.close();
    }

    private void receive(Entry... entries) {
        for (Entry entry : entries) {
            harness.journal().receive(entry);
        }
    }

    private Explanation why(String subject) {
        return harness.stub()
                .explain(ExplainRequest.newBuilder().setSubject(subject).build());
    }

    private static List<String> commands(Explanation e) {
        return e.getAnswersList().stream().map(Answer::getCommand).toList();
    }

    @Test
    void aPlanThatCannotStartSaysAllThatKeepsItFromStarting() {
        receive(new Entry.RolloutStarted("", "r1", soft.id(), "ann", Situation.T0, List.of(), CalendarAdmission.FREE));

        Explanation why = why(stop.id().substring(0, 12));

        assertThat(why.getState()).isEqualTo("planned");
        assertThat(why.getCode()).isEqualTo("CLUSTER_BUSY");
        assertThat(why.getRequirementsList()).extracting(r -> r.getCode()).contains("CLUSTER_BUSY", "STALE_PLAN");
        assertThat(commands(why)).contains("rota why r1", "rota plan chat --to 23.04 --mode full-stop");
        assertThat(why.getAnswersList())
                .anyMatch(a -> a.getName().equals("why") && a.getSubject().equals("r1"));
    }

    @Test
    void aPlanThatWasAppliedLeadsToItsRollout() {
        receive(new Entry.RolloutStarted("", "r1", soft.id(), "ann", Situation.T0, List.of(), CalendarAdmission.FREE));

        Explanation why = why(soft.id());

        assertThat(why.getState()).isEqualTo("applied");
        assertThat(why.getCode()).isEqualTo("PLAN_APPLIED");
        assertThat(commands(why)).containsExactly("rota why r1");
    }

    @Test
    void aRolloutFromABackupNamesTheConflictAndOffersOnlyAbort(@TempDir Path other) throws Exception {
        harness.close();
        harness = new OperatorHarness(other, shop);
        harness.settle();
        Drive.of(shop)
                .untilWorking("n1", Phase.STOP)
                .answer("n1", StepReport.Outcome.FAILED)
                .entries()
                .forEach(this::receive);
        assertThat(commands(why("r1"))).contains("rota rollouts retry r1");

        Hello.Builder hello = Hello.newBuilder();
        hello.getHistoryBuilder().addStepsBuilder().setId(StepCodec.id(new StepKey("r1", "n2", Phase.STOP, 1)));
        harness.coordinator().agentEvents().connected("n2", hello.build());

        for (String subject : List.of("r1", "chat", "n1")) {
            assertThat(why(subject).getEvidence(0)).contains("restored from a backup");
            assertThat(commands(why(subject))).containsExactly("rota rollouts abort r1");
        }
        var shown = harness.stub()
                .getRollout(GetRolloutRequest.newBuilder().setRollout("r1").build());
        assertThat(shown.getHold().getAnswersList()).extracting(Answer::getName).containsExactly("abort");
    }

    @Test
    void aGatesHoldBelongsToTheNodeThatFailsIt(@TempDir Path other) throws Exception {
        harness.close();
        Situation three = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        harness = new OperatorHarness(other, three);
        Drive drive = Drive.of(three).until(r -> r.node("n2") instanceof NodeState.Gating);
        for (int look = 0; look < 2; look++) {
            drive.wait(Duration.ofMinutes(30L * look)).look("n2", view -> {
                view.computeIfPresent("n3", (node, seen) -> Observations.unhealthy(seen));
                return view;
            });
        }
        drive.entries().forEach(this::receive);

        assertThat(why("n3").getEvidence(0)).isEqualTo("n3 holds up rollout r1");
        assertThat(why("n2").getEvidence(0)).isEqualTo("rollout r1 is held because of n3, not n2");
        assertThat(why("n2").getNode()).isEqualTo("n3");
        assertThat(harness.stub()
                        .listNodes(ListNodesRequest.getDefaultInstance())
                        .getNodesList())
                .filteredOn(
                        node -> node.getProblemsList().contains("it holds up rollout r1: rota why " + node.getName()))
                .extracting(Node::getName)
                .containsExactly("n3");
    }

    @Test
    void aRolloutThatHasEndedSaysHow() {
        receive(
                new Entry.RolloutStarted("", "r1", soft.id(), "ann", Situation.T0, List.of(), CalendarAdmission.FREE),
                new Entry.RolloutChanged("", "r1", 1, new Event.Controlled(Event.Control.PAUSE, "ann", Situation.T0)));

        assertThat(why("r1").getState()).isEqualTo("pausing");
        assertThatThrownBy(() -> why("r2")).hasMessageContaining("NOT_FOUND");
    }
}
