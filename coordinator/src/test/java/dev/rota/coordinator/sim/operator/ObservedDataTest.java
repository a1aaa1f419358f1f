package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety rule 33. The simulation's oracles check that each migration runs exactly once. */
class ObservedDataTest {
    private static final String UPGRADE = "rota plan shop --to 2.0 --again checked --apply";
    private static final Set<Trait> OWN = EnumSet.of(Trait.MIGRATE, Trait.RESTORE);
    private static final Set<Trait> SHARED = EnumSet.of(Trait.MIGRATE, Trait.SHARED, Trait.ONCE);

    @ParameterizedTest
    @ValueSource(strings = {"n1", "all"})
    void acceptingAReleaseDoesNotVouchForItsMigration(String hosts) {
        Scripted.run(SHARED, s -> {
            s.run("install " + hosts + " 2.0");
            assertThat(s.output(UPGRADE)).contains("[DRIFT]").containsSubsequence("shop --data 1.0", "shop --data 2.0");
            s.run("rota nodes accept shop", "outage 2");
            s.run("sleep 15");
            assertThat(s.output(UPGRADE)).contains("[DATA_UNKNOWN]");
            s.run("rota nodes accept shop --data 1.0", UPGRADE, "settle");
            assertThat(s.batches("migrate")).hasSize(1);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void acceptingAnOlderReleaseDoesNotForgetTheMigration() {
        Scripted.run(SHARED, s -> {
            s.run(UPGRADE, "settle", "install all 1.0", "rota nodes accept shop");
            assertThat(s.output(UPGRADE)).contains("[DATA_UNKNOWN]");
            s.run("rota nodes accept shop --data 2.0", UPGRADE, "settle");
            assertThat(s.batches("migrate")).isEmpty();
        });
    }

    @Test
    void unknownDataBlocksOnlyThePlansThatDependOnIt() {
        Scripted.run(OWN, s -> {
            s.run(UPGRADE, "settle", "install all 3.0", "rota nodes accept shop");
            s.run("rota restart shop --apply", "settle");
            assertThat(s.rollouts()).contains("shop-2 succeeded");
            assertThat(s.output("rota plan shop --to 3.0")).contains("[DATA_UNKNOWN]");
        });
        Scripted.run(OWN, s -> {
            s.run("install n1 2.0 migrate", "rota nodes accept shop");
            assertThat(s.output(UPGRADE)).contains("[DATA_UNKNOWN]", "n1 --data");
            s.run(UPGRADE + " --nodes n2", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aReleaseThatMatchesTheRecordedDataRaisesNoQuestion() {
        Scripted.run(SHARED, s -> {
            s.run(UPGRADE + " --nodes n1", "settle", "install n2 2.0", "rota nodes accept shop", UPGRADE, "settle");
            assertThat(s.batches("install")).containsExactly("n3");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theVersionThatTheDataReportsDecides(boolean withStore) {
        Scripted.run(EnumSet.of(Trait.MIGRATE, Trait.SHARED, Trait.ONCE, Trait.DATA_VERSION), s -> {
            s.run("snapshot", UPGRADE, "settle", "revert all" + (withStore ? " with-store" : ""), "sleep 15");
            s.run("rota nodes accept shop", UPGRADE, "settle");
            assertThat(s.batches("migrate")).hasSize(withStore ? 1 : 0);
        });
    }

    @Test
    void aSnapshotFromBeforeFinalizeIsNoticedAlthoughNoVersionChanges() {
        Scripted.run(EnumSet.of(Trait.FINALIZE), s -> {
            s.run(UPGRADE + " --defer-finalize", "settle", "snapshot", "rota rollouts finalize shop-1", "settle");
            s.run("revert all", "sleep 15");
            assertThat(data(s).nodes().values())
                    .anyMatch(state -> state.contradiction().isPresent());
            assertThat(s.output("rota rollouts finalize shop-1")).contains("[DATA_UNKNOWN]", "--finalized");
            s.run(
                    "rota nodes accept shop --data 2.0",
                    "outage 2",
                    "sleep 15",
                    "rota rollouts finalize shop-1",
                    "settle");
            assertThat(s.rollouts()).contains("shop-3 succeeded");
        });
    }

    @Test
    void restoredDataIsNotFinalized() {
        Scripted.run(EnumSet.of(Trait.FINALIZE, Trait.DOWNGRADE), s -> {
            s.run("snapshot", UPGRADE, "settle", "revert all", "sleep 15", "rota nodes accept shop --data 1.0");
            s.run(UPGRADE + " --defer-finalize", "settle");
            assertThat(data(s).pendingFinalize()).isPresent();
            s.run("rota plan shop --rollback-of shop-2");
        });
    }

    @Test
    void aRestoredCoordinatorNamesTheRolloutThatItHasLost() {
        Scripted.run(EnumSet.of(Trait.FINALIZE, Trait.SHARED), s -> {
            s.run(UPGRADE + " --defer-finalize", "settle", "back-up-coordinator");
            s.run("rota rollouts finalize shop-1", "settle", "restore-coordinator", "rota nodes accept shop");
            assertThat(s.output("rota plan shop --rollback-of shop-1")).contains("[DATA_UNKNOWN]", "shop-2");
            s.run("rota nodes accept shop --data 2.0 --finalized");
            assertThat(s.output("rota plan shop --rollback-of shop-1")).contains("[NO_WAY_BACK]");
        });
    }

    @Test
    void aLostRestartOrJobDirectoryRaisesNoQuestion() {
        Scripted.run(OWN, s -> {
            s.run(UPGRADE, "settle", "back-up-coordinator", "rota restart shop --apply", "settle");
            s.run("restore-coordinator", "lose-jobs n1", "sleep 15", "rota plan shop --to 3.0");
            assertThat(data(s).histories()).isEmpty();
        });
    }

    @Test
    void aRolloutStartsNoStepAfterAMachineWasReverted() {
        Scripted.run(SHARED, s -> {
            s.run("snapshot", UPGRADE + " --canary 1 --pause-after-canary", "settle", "revert n3", "sleep 15");
            s.output("rota rollouts resume shop");
            s.run("settle");
            assertThat(s.world().shop().servers())
                    .filteredOn(server -> server.installed == 2)
                    .hasSize(1);
            assertThat(s.output("rota why shop"))
                    .contains("rota rollouts abort shop-1", "n3")
                    .doesNotContain("rota rollouts retry");
        });
    }

    @Test
    void aManualUpgradeThatIsUndoneDuringAPauseIsNotForgotten() {
        Scripted.run(SHARED, s -> {
            s.run(UPGRADE + " --canary 1 --pause-after-canary", "settle", "install n3 3.0 migrate", "sleep 15");
            Server n3 = s.world().shop().server("n3").orElseThrow();
            n3.installed = 1;
            n3.running = 1;
            s.run("outage 2", "sleep 15", "rota rollouts resume shop", "settle");
            assertThat(((RolloutStatus.Held) s.world().active().orElseThrow().status()).code())
                    .isEqualTo("DATA_CHANGED");
            s.run("rota rollouts abort shop", "settle");
            assertThat(s.output(UPGRADE)).contains("[DATA_UNKNOWN]", "--data 2.0", "--data 3.0");
        });
    }

    @Test
    void anAmbiguousOrMistypedStatementRecordsNothing() {
        Scripted.run(SHARED, s -> {
            s.run(UPGRADE + " --nodes n1", "settle");
            ClusterData before = data(s);
            assertThat(s.output("rota nodes accept shop --data 2.04")).contains("[NO_RELEASE]");
            var request = AcceptNodesRequest.newBuilder()
                    .setSubject("shop")
                    .setReason("image")
                    .setRestored(true);
            assertThatThrownBy(() -> new Client(s.world())
                            .call(
                                    "AcceptNodes",
                                    (services, id) -> services.api()
                                            .doctor()
                                            .accept(
                                                    Client.ADMIN,
                                                    request.setRequestId(id).build())))
                    .isInstanceOfSatisfying(
                            Refusal.class, no -> assertThat(no.code()).isEqualTo("MIXED_VERSIONS"));
            assertThat(data(s)).isEqualTo(before);
        });
    }

    private static ClusterData data(Scripted s) {
        return DataRecords.of(s.world().committed(), "shop");
    }

    @Test
    void aRolloutThatTheAgentsAreAheadOfCanOnlyBeAborted() {
        Scripted.run(OWN, s -> {
            s.run(UPGRADE + " --canary 1 --pause-after-canary --before-turn flush --after-turn warm", "settle");
            s.run("back-up-coordinator", "rota rollouts resume shop", "settle", "restore-coordinator", "sleep 15");
            assertThat(s.output("rota rollouts resume shop")).contains("starts no more steps", "[NOT_NOW]");
            s.run("rota rollouts abort shop", "settle");
            assertThat(s.output("rota doctor")).doesNotContain("before-turn");
        });
    }

    @Test
    void theDoctorNamesEachAnswerAboutUnknownDataOnce() {
        Scripted.run(SHARED, s -> {
            s.run("install all 2.0", "rota nodes accept shop");
            assertThat(s.output("rota doctor"))
                    .containsOnlyOnce("shop --data 1.0")
                    .containsOnlyOnce("shop --data 2.0");
        });
    }
}
