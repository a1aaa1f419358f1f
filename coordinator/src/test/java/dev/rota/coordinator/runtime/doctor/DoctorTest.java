package dev.rota.coordinator.runtime.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.wire.agent.v1.Observation;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {
    @ParameterizedTest
    @CsvSource({"'', 'start it, or try: rota restart chat --nodes n2'", "'while_stopped: refuse', start it"})
    void aRestartIsAdvisedOnlyIfTheRecipeAcceptsAStoppedNode(String key, String advice, @TempDir Path directory)
            throws Exception {
        try (Shop shop = new Shop(directory, recipe -> recipe + key, ClusterChecks.none())) {
            Coordinator coordinator = shop.coordinator();
            shop.settle();
            coordinator
                    .agentEvents()
                    .observation(
                            "n2",
                            Observation.newBuilder()
                                    .setMember("n2")
                                    .setUnhealthyReason("port closed")
                                    .build());
            shop.settle();

            assertThat(coordinator
                            .newDoctor()
                            .cluster(coordinator
                                    .config()
                                    .inventory()
                                    .clusterOf("n2")
                                    .orElseThrow()))
                    .filteredOn(found -> found.node().equals("n2"))
                    .singleElement()
                    .satisfies(found -> assertThat(found.advice()).endsWith("If it is only stopped, " + advice));
        }
    }
}
