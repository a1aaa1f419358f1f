package dev.rota.coordinator.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.internal.census.Census;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RebootRisksTest {
    private static List<String> units(String host, String... recipes) {
        NodeObservation node = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2"))
                .view()
                .values()
                .iterator()
                .next();
        return RebootRisks.of(node.withCensus(CensusBaseline.parse(Map.of(Census.HOST, host))), Set.of(recipes))
                .stream()
                .map(warning -> warning.substring(0, warning.indexOf(' ')))
                .toList();
    }

    @Test
    void namesTheServicesThatWouldStayDown() {
        assertThat(units("node,disabled: service agent.service\nnode: service ssh.service", "patroni"))
                .containsExactly("agent.service");
    }

    @Test
    void namesAQuorumProductUnlessItIsJoined() {
        assertThat(units("node: service etcd.service", "patroni")).containsExactly("etcd.service");
        assertThat(units("node: service etcd.service", "patroni", "etcd")).isEmpty();
    }
}
