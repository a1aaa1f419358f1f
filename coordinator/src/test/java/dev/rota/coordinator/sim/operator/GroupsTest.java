package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.summary.DowntimeForecast;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupsTest {
    private static final Set<Trait> ROLES =
            EnumSet.of(Trait.ROLES, Trait.QUORUM, Trait.MASTER, Trait.DOWNGRADE, Trait.THREE_COORDINATORS);
    private static final Set<Trait> SHARDS =
            EnumSet.of(Trait.SHARDS, Trait.MASTER, Trait.DOWNGRADE, Trait.NO_UNDRAIN, Trait.THREE_COORDINATORS);

    @Test
    void rolesGoInOrderAndARollbackReversesIt() {
        Scripted.run(ROLES, s -> {
            s.run("rota upgrade shop --to 2.0 --max-unavailable 3");
            assertThat(s.batches("stop")).containsExactly("n2", "n3", "n1", "n5", "n6", "n7");
            assertThat(DowntimeForecast.of(s.plan()))
                    .startsWith("role edge is down during the turn of its only node, n7 (about")
                    .endsWith("otherwise out of service at most 1 of 3 (quorum) in role meta, 1 of 2 in role web");

            s.run("until start", "leader killed", "sleep 30", "settle", "rota plan shop --rollback-of shop-1 --apply");
            assertThat(s.batches("stop")).startsWith("n7", "n6", "n5").hasSize(6);
            s.run("settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void aFullStopStopsTheLastRoleFirstAndStartsItLast() {
        Scripted.run(ROLES, s -> {
            s.run("rota upgrade shop --to 2.0 --mode full-stop", "settle");
            assertThat(s.batches("stop")).containsExactly("n7", "n5", "n6", "n2", "n3", "n1");
            assertThat(s.batches("start")).containsExactly("n1 n2 n3", "n6", "n5", "n7");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void neitherASelectionNorASkipLetsALaterRoleGoFirst() {
        Scripted.run(ROLES, s -> {
            assertThat(s.output("rota plan shop --to 2.0 --nodes n5"))
                    .contains("role meta goes before role web", "[SELECTION]");
            s.run(
                    "rota plan shop --to 2.0 --nodes n1,n2,n3",
                    "fail backup FAILS_BEFORE_EFFECT",
                    "rota upgrade shop --to 2.0",
                    "settle");
            assertThat(s.output("rota rollouts skip shop")).contains("other roles must not change before n2 has");
        });
    }

    @Test
    void aStoppedNodeOfAnEarlierRoleCannotBeLeftBehind() {
        Scripted.run(ROLES, s -> {
            s.run("crash n5", "sleep 6");
            assertThat(s.output("rota plan shop --to 2.0 --exclude n5,n6")).contains("role web goes before role edge");
            assertThat(s.output("rota plan shop --to 2.0 --nodes n1,n2,n3")).doesNotContain("[SELECTION]");
            s.run("rota restart shop --nodes n5 --apply", "settle", "crash n5", "crash n6", "sleep 6");
            assertThat(s.output("rota plan shop --to 2.0 --exclude n5,n6"))
                    .contains("the excluded node n5 may have to go before role edge", "[SELECTION]");
            s.run("rota restart shop --nodes n5,n6 --apply", "settle");
        });
    }

    @Test
    void aSilentNodeCountsOnlyInTheRoleThatTheInventoryGivesIt() {
        Scripted.run(ROLES, s -> {
            s.run("rota nodes add shop n5 --role web", "stop-agent n5", "sleep 60", "rota restart shop --nodes n7");
            assertThat(s.batches("stop")).containsExactly("n7");
        });
    }

    @Test
    void theQuorumCountsOnlyItsOwnRole() {
        Scripted.run(ROLES, s -> {
            s.run("crash n3", "sleep 6");
            assertThat(s.output("rota doctor"))
                    .contains("one more failure breaks the quorum in role meta: 2 of 3 nodes");
            assertThat(s.output("rota restart shop --exclude n3"))
                    .contains("role meta: the quorum needs 2 of 3", "[QUORUM]");
            s.run("rota restart shop --nodes n3 --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void theInventoryMustAgreeWithTheNodeAndTheRecipe() {
        Scripted.run(ROLES, s -> {
            assertThat(s.output("rota nodes add shop n5 --role wbe")).contains("its roles are meta, web, edge");
            s.run("rota plan shop --to 2.0", "rota nodes add shop n5 --role edge");
            assertThat(s.output("rota apply PLAN")).contains("node n5 has role edge now", "[STALE_PLAN]");
            assertThat(s.output("rota plan shop --to 2.0"))
                    .contains("role edge in the inventory, and web in", "[ROLE_UNKNOWN]");
            assertThat(s.output("rota doctor")).contains("role edge in the inventory, and web in");
            s.run("rota nodes add shop n5 --role web");
        });
    }

    @Test
    void theReplicasOfAllShardsGoAtOnceAndTheMastersDoNotTradeTurns() {
        Scripted.run(SHARDS, s -> {
            s.run("rota upgrade shop --to 2.0 --max-unavailable 3", "settle");
            assertThat(s.batches("stop")).containsExactly("n5 n6 n7", "n1", "n2", "n3");
            assertThat(DowntimeForecast.of(s.plan()))
                    .isEqualTo("none expected: out of service at most 1 of 2 in each of 3 shards");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(s.world().committed().inOrder().get(0).amendments()).isEmpty();
        });
    }

    @Test
    void aShardKeepsItsLastRunningMember() {
        Scripted.run(SHARDS, s -> {
            s.run("crash n5", "sleep 6");
            assertThat(s.output("rota plan shop --to 2.0 --exclude n5"))
                    .contains("shard p0 needs 1 serving", "[MIN_SERVING]");
            s.run("rota upgrade shop --to 2.0", "settle");
            assertThat(s.batches("stop")).containsExactly("n5", "n6 n7", "n1", "n2", "n3");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aReplicaThatMovesToAnotherShardHoldsTheRollout() {
        Scripted.run(SHARDS, s -> {
            s.run("rota upgrade shop --to 2.0", "until start");
            s.world().shop().server("n5").orElseThrow().place = new GroupId("", "p1");
            s.run("settle");
            assertThat(s.output("rota why shop")).contains("n5 was planned in shard p0, and now reports shard p1");
        });
    }

    @Test
    void anObjectionIsShownInThePlanAndItsHoldNamesTheCause() {
        Scripted.run(SHARDS, s -> {
            Server master = s.world().shop().server("n1").orElseThrow();
            master.lagging = "n5";
            s.run("rota upgrade shop --to 2.0", "settle");
            assertThat(s.plan().getWarningsList())
                    .contains("n1 is not ok to stop now, and its turn waits until it is: a replica lags");
            assertThat(s.world().active().orElseThrow().status())
                    .isInstanceOfSatisfying(RolloutStatus.Held.class, held -> {
                        assertThat(held.code()).isEqualTo("NOT_OK_TO_STOP");
                        assertThat(held.faulty()).containsExactly("n5");
                    });
            master.lagging = "";
            s.run("rota rollouts retry shop", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }
}
