package dev.rota.coordinator.app.recovery;

import static dev.rota.internal.restic.SnapshotKind.COORDINATOR;
import static dev.rota.internal.restic.SnapshotKind.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Coordinator c1 on the host "server" is about to copy its backup. */
class RepositoryUsersTest {
    private static final List<Inventory.Node> TWO_HOSTS =
            List.of(new Inventory.Node("n1", ""), new Inventory.Node("n2", ""));

    @Test
    void aCopyFromAnotherHostIsRefusedUnderAnyName() {
        assertThatThrownBy(() -> check("/alias", "/repo", List.of(), made(NODE, "n1", "web")))
                .hasMessageContaining("has copies from agents on web")
                .hasMessageNotContaining("forget");
    }

    @ParameterizedTest
    @CsvSource({
        "s3:https://s3.example.org/rota, s3:S3.example.org:443/rota/",
        "sftp:a@store:/srv/rota, sftp://b@store:22//srv/rota",
        "rest:https://store/rota/, rest:http://store/rota",
        "/mnt/rota, local:/mnt//./rota/"
    })
    void theRepositoryOfSeveralHostsIsRefusedBeforeTheirFirstCopy(String configured, String given) {
        assertThatThrownBy(() -> check(given, configured, TWO_HOSTS)).hasMessageContaining("is configured for");
        assertThatCode(() -> check(given + "-coordinator", configured, TWO_HOSTS))
                .doesNotThrowAnyException();
    }

    @Test
    void aSingleServerSharesItsRepository() {
        List<Inventory.Node> together =
                List.of(new Inventory.Node("n1", "", "", "server"), new Inventory.Node("n2", "", "", "server"));
        assertThatCode(() -> {
                    check("/repo", "/repo", TWO_HOSTS.subList(0, 1));
                    check("/repo", "/repo", together, made(NODE, "n1", "server"));
                    check("/repo", "/repo", TWO_HOSTS, made(NODE, "n1", "server"), made(NODE, "n2", "server"));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aRenamedServerContinuesInEitherOrder() {
        Snapshot node = made(NODE, "n1", "old");
        Snapshot coordinator = made(COORDINATOR, "c1", "old");

        assertThat(COORDINATOR.conflictingHosts("c1", "server", List.of(node, coordinator)))
                .isEmpty();
        assertThat(NODE.conflictingHosts("n1", "server", List.of(node, coordinator)))
                .isEmpty();
        assertThat(COORDINATOR.conflictingHosts("c1", "server", List.of(made(NODE, "n1", "server"), node)))
                .isEmpty();
    }

    @Test
    void anAgentThatComesLaterIsRefusedAndSoIsTheNextBackup() {
        Snapshot coordinator = made(COORDINATOR, "c1", "server");

        assertThat(NODE.conflictingHosts("n1", "web", List.of(coordinator))).containsExactly("server");
        assertThat(NODE.conflictingHosts("n1", "server", List.of(coordinator))).isEmpty();
        assertThatThrownBy(() -> check("/repo", "/repo", TWO_HOSTS, coordinator))
                .hasMessageContaining("forget and prune");
    }

    private static Snapshot made(SnapshotKind kind, String owner, String host) {
        return new Snapshot("id", Instant.EPOCH, host, kind.tags(owner));
    }

    private static void check(String given, String configured, List<Inventory.Node> nodes, Snapshot... snapshots)
            throws IOException {
        new RepositoryUsers(given, List.of(snapshots), "server")
                .requireLocal(
                        "c1",
                        new Inventory(List.of(new Inventory.Cluster("chat", "sample", nodes))),
                        new CopyPolicy.Table(new CopyPolicy(configured, false, 7, Duration.ofDays(7)), Map.of()));
    }
}
