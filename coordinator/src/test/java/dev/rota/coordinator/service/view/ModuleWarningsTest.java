package dev.rota.coordinator.service.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.Problem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators are told of a reload that did not reach all nodes; no agent is connected. */
class ModuleWarningsTest {
    private static final String[] NODES = {"n1", "n2", "n3"};
    private static final String COMPLETE = "rota reload chat --from r1";
    private static final String ROLL_BACK = "rota rollback chat --of r1";

    private OperatorHarness harness;
    private Drive drive;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Reloads r = Reloads.of(NODES).from(new ArtifactRef("c".repeat(64), 3, "modules.tar.gz"));
        for (String n : NODES) {
            r.module(n, new ObservedModule("carts", "aaaa", "aaaa", "bbbb", Change.CODE, "", false, ""));
        }
        drive = Drive.of(r.situation(), r.plan());
        harness = new OperatorHarness(directory, r.situation());
    }

    @AfterEach
    void end() {
        harness.close();
    }

    private void commit() {
        drive.entries().forEach(e -> harness.journal().receive(e));
    }

    /** The first node has it, the others do not. */
    private void abortedHalfway() {
        drive.untilWorking("n1", Phase.VERIFY)
                .control(Control.ABORT)
                .until(r -> r.status().ended());
        commit();
    }

    private Cluster status() {
        return harness.stub().getStatus(GetStatusRequest.getDefaultInstance()).getClusters(0);
    }

    private Node node(String name) {
        return harness.stub().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .filter(n -> n.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Explanation why(String subject) {
        return harness.stub()
                .explain(ExplainRequest.newBuilder().setSubject(subject).build());
    }

    private List<Problem> doctor() {
        return harness.stub()
                .diagnose(DiagnoseRequest.newBuilder().setCluster("chat").build())
                .getProblemsList();
    }

    @Test
    void statusSaysThatNodesRunDifferentVersions() {
        abortedHalfway();

        assertThat(status().getAlarmsList())
                .singleElement()
                .satisfies(alarm -> assertThat(alarm)
                        .startsWith("MODULES_DIFFER: since reload r1")
                        .contains("carts (n2, n3 aaaa; n1 bbbb)"));
        assertThat(status().getStale()).isZero();
    }

    @Test
    void whyHasBothWaysForTheClusterAndForTheRollout() {
        abortedHalfway();

        assertThat(why("chat").getProblemsList())
                .anySatisfy(p -> assertThat(p.getSentence() + p.getAdvice())
                        .contains("n2, n3 aaaa; n1 bbbb", COMPLETE, ROLL_BACK));
        assertThat(why("r1").getCode()).isEqualTo("MODULES_DIFFER");
        assertThat(why("r1").getWaitingFor()).startsWith("an operator");
        assertThat(why("r1").getEvidenceList().get(0)).contains(COMPLETE, ROLL_BACK);
    }

    @Test
    void theDoctorHasThemInItsAdvice() {
        abortedHalfway();

        assertThat(doctor())
                .filteredOn(p -> p.getCode().equals("MODULES_DIFFER"))
                .singleElement()
                .satisfies(p -> {
                    assertThat(p.getRollout()).isEqualTo("r1");
                    assertThat(p.getAdvice()).contains(COMPLETE, ROLL_BACK);
                });
    }

    @Test
    void theRolloutSaysHowItIsRolledBackAndWhereTheFilesAre() {
        abortedHalfway();

        assertThat(harness.stub()
                        .getRollout(
                                GetRolloutRequest.newBuilder().setRollout("r1").build())
                        .getGoingBack())
                .startsWith("possible: '" + ROLL_BACK + "'")
                .endsWith("reloads/r1");
    }

    @Test
    void whileAnAgentIsDeadItsNodeIsShownAsNotKnown() {
        drive.untilWorking("n1", Phase.INSTALL);
        commit();

        assertThat(status().getStale()).isEqualTo(1);
        assertThat(status().getAlarmsList())
                .anyMatch(a -> a.startsWith("STALE_MODULES: it is unknown whether n1 runs the installed code of carts")
                        && a.contains("not verified since install of reload r1")
                        && a.endsWith("its agent is not connected"));
        assertThat(node("n1").getStaleModulesList()).containsExactly("carts");
        assertThat(node("n1").getProblemsList()).anyMatch(p -> p.contains("not verified since install"));
        assertThat(node("n2").getStaleModulesList()).isEmpty();
    }

    @Test
    void thatIsSoAfterTheEndAsWell() {
        drive.untilWorking("n1", Phase.RELOAD).answer("n1", Outcome.FAILED).control(Control.ABORT);
        commit();

        assertThat(status().getStale()).isEqualTo(1);
        assertThat(why("chat").getCause()).startsWith("it is unknown whether n1 runs the installed code of carts");
        assertThat(why("r1").getCode()).isEqualTo("STALE_MODULES");
        assertThat(doctor())
                .filteredOn(p -> p.getNode().equals("n1"))
                .singleElement()
                .satisfies(p -> assertThat(p.getAdvice()).contains(COMPLETE, ROLL_BACK));
    }
}
