package dev.rota.coordinator.runtime.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.PlanInputs;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuorumDoctorTest {
    @ParameterizedTest
    @CsvSource({"0,0,''", "1,0,''", "2,0,QUORUM_AT_RISK", "3,0,QUORUM_LOST", "2,1,QUORUM_AT_RISK", "3,1,QUORUM_LOST"})
    void onlyNodesKnownToBeDownProveALoss(int stopped, int silent, String code) {
        Situation s = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3", "n4", "n5");
        for (int i = 1; i <= stopped; i++) {
            s.stopped("n" + i);
        }
        for (int i = 1; i <= silent; i++) {
            s.silent("n" + (stopped + i));
        }
        PlanInputs in = s.inputs();

        assertThat(QuorumDoctor.findings(in.cluster(), in.recipe().withQuorum(), in.observations()).stream()
                        .findFirst()
                        .map(Finding::code)
                        .orElse(""))
                .isEqualTo(code);
    }

    /** Without credentials, etcd 3.4 reports only its version, and later releases report nothing. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runningNodesThatRefuseTheAgentDoNotProveALoss(boolean reportVersion) {
        Situation s = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3");
        s.inputs().observations().forEach((node, seen) -> {
            if (reportVersion) {
                s.unready(node);
            } else {
                s.see(node, Observations.unanswering(seen, Optional.of("etcd is still running")));
            }
        });
        PlanInputs in = s.inputs();

        assertThat(QuorumDoctor.findings(in.cluster(), in.recipe().withQuorum(), in.observations()).stream()
                        .findFirst())
                .hasValueSatisfying(found -> {
                    assertThat(found.code()).isEqualTo("QUORUM_AT_RISK");
                    assertThat(found.sentence()).startsWith("the quorum may be lost");
                    assertThat(found.advice()).isEqualTo("check n1, n2, n3, whose state is unknown");
                });
    }
}
