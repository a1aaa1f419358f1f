package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.summary.PlanSummary;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedHostsTest {
    private static final Set<Trait> HOSTS =
            EnumSet.of(Trait.SHARED_HOSTS, Trait.MASTER, Trait.NO_UNDRAIN, Trait.THREE_COORDINATORS);

    @ParameterizedTest
    @CsvSource({
        "shop, 'cluster depot: s1 with n1, s2 with n2, s3 with n3'",
        "depot, 'cluster shop: n1 with s1, n2 with s2, n3 with s3'"
    })
    void aPatchTakesEveryProductOfAHostOutAndSurvivesAFailover(String cluster, String neighbours) {
        Scripted.run(HOSTS, s -> {
            s.run("rota patch " + cluster + " --apply", "until stop", "leader killed", "sleep 30", "settle");
            assertThat(PlanSummary.neighbours(s.plan())).isEqualTo(neighbours);
            assertThat(s.rollouts()).containsExactly(cluster + "-1 succeeded");
            assertThat(s.world().depot().allServe()).isTrue();
        });
    }

    @Test
    void aPatchRespectsTheNeighboursQuorumWhenPlannedAndBeforeEachTurn() {
        Scripted.run(HOSTS, s -> {
            assertThat(s.output("rota patch shop --mode full-stop"))
                    .contains("cluster depot shares the host of n1, and the quorum needs 2 of 3", "[QUORUM]");
            s.run("rota patch shop --apply", "until undrain", "crash-neighbour s1", "settle");
            assertThat(s.output("rota why shop"))
                    .contains("cluster depot shares the host of n3, and the quorum needs 2 of 3");
            s.run("rota rollouts abort shop", "settle");
            assertThat(s.output("rota patch shop")).contains("s1 is not seen serving", "--exclude n1");
            assertThat(s.output("rota patch shop --exclude n1")).contains("[QUORUM]");
            s.run("rota restart depot --nodes s1 --apply", "settle");
        });
    }

    @Test
    void anAbortedPatchLeavesItsLeftoversInBothClusters() {
        Scripted.run(HOSTS, s -> {
            s.run("fail install FAILS_BEFORE_EFFECT", "rota patch shop --apply", "settle");
            assertThat(s.output("rota restart depot"))
                    .contains("rollout shop-1 is held on hosts that cluster depot shares", "[CLUSTER_BUSY]");
            assertThat(s.output("rota why depot")).contains("no rollout can start: rollout shop-1 is held");
            assertThat(s.output("rota nodes add depot s2 --host other")).contains("[CLUSTER_BUSY]");
            s.run("rota rollouts abort shop", "settle");
            assertThat(s.world().committed().clusterFacts().leftOver("depot"))
                    .extracting(c -> c.node() + " " + c.phase().label())
                    .containsExactly("s2 drain", "s2 stop");
            s.run("rota doctor depot --fix", "settle");
            assertThat(s.world().depot().allServe()).isTrue();
        });
    }

    @Test
    void aRollbackReturnsTheNeighbourToService() {
        Scripted.run(HOSTS, s -> {
            s.run("fail install FAILS_BEFORE_EFFECT", "rota patch shop --on-failure rollback-node --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(s.world().depot().allServe()).isTrue();
        });
    }

    @Test
    void rolloutsOfOneWindowRunOneAfterTheOther() {
        Scripted.run(HOSTS, s -> {
            s.run(
                    "rota windows add night",
                    "rota restart depot --in-window night --apply",
                    "rota patch shop --in-window night --apply",
                    "sleep 200",
                    "settle");
            assertThat(s.rollouts()).containsExactly("depot-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void aPatchNeedsTheApprovalThatANeighbourRequires() {
        Scripted.run(HOSTS, s -> {
            s.run("config approval", "rota restart depot --apply", "settle");
            assertThat(s.output("rota patch depot --apply")).contains("cluster shop requires approval");
        });
    }

    @Test
    void aPlanIsStaleOnceOtherNodesShareItsHosts() {
        Scripted.run(HOSTS, s -> {
            s.run("rota patch shop", "rota nodes add depot s3 --host n2");
            assertThat(s.output("rota apply PLAN")).contains("other nodes share the host of n2 now", "[STALE_PLAN]");
        });
    }
}
