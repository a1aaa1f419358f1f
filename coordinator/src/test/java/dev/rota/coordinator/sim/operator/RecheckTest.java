package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rollout checks its nodes again after every wait. */
class RecheckTest {
    private static final String UPGRADE = "rota upgrade shop --to 2.0";
    private static final String CANARY = UPGRADE + " --canary 1 --pause-after-canary";
    private static final String RESUME = "rota rollouts resume shop";
    private static final String RETRY = "rota rollouts retry shop";
    private static final String ABORT = "rota rollouts abort shop";

    private static RolloutState rollout(Scripted s) {
        return s.world().committed().rollout("shop-1").orElseThrow();
    }

    /** The node, for a change that no event makes. */
    private static Server server(Scripted s, String node) {
        s.world().changedOutside();
        return s.world().shop().server(node).orElseThrow();
    }

    private static void assertHeld(Scripted s, HoldCode code, String... faulty) {
        s.run("settle");
        assertThat(rollout(s).status()).isInstanceOfSatisfying(RolloutStatus.Held.class, held -> {
            assertThat(held.code()).isEqualTo(code.name());
            assertThat(held.faulty()).containsExactly(faulty);
        });
    }

    private static void assertEnds(Scripted s, String state) {
        s.run("settle");
        assertThat(rollout(s).status().label()).isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1 1.0", "n2 2.0", "n3 2.0"})
    void aFinishedWaitingOrExcludedNodeThatChangesInAPauseHolds(String change) {
        Scripted.run(EnumSet.of(Trait.MIGRATE, Trait.RESTORE), s -> {
            s.run(CANARY + " --exclude n3", "settle");
            var attempts = rollout(s).attempts();
            s.run("install " + change + " --migrate", RESUME);
            assertHeld(s, HoldCode.VERSION_WRONG, change.substring(0, 2));
            assertThat(rollout(s).attempts()).isEqualTo(attempts);
            assertThat(s.session().run("rota rollouts skip shop").refused()).isTrue();
            s.run(ABORT);
            assertEnds(s, "aborted");
        });
    }

    @Test
    void aReleaseThatIsOnlyInstalledHoldsAMovingRolloutUntilItIsRemoved() {
        Scripted.run(EnumSet.of(Trait.MIGRATE), s -> {
            s.run(UPGRADE, "until install");
            server(s, "n3").installed = 2;
            assertHeld(s, HoldCode.VERSION_WRONG, "n3");
            assertThat(rollout(s).facts().outOfService()).isEmpty();
            server(s, "n3").installed = 1;
            s.run(RETRY);
            assertEnds(s, "succeeded");
        });
    }

    @Test
    void dataThatWasMigratedInAPauseHolds() {
        Scripted.run(EnumSet.of(Trait.MIGRATE, Trait.DATA_VERSION), s -> {
            s.run(CANARY, "settle");
            server(s, "n2").store.version = 2;
            s.run(RESUME);
            assertHeld(s, HoldCode.DATA_CHANGED, "n2");
            server(s, "n2").store.version = 1;
            s.run(RETRY);
            assertEnds(s, "succeeded");
        });
    }

    @Test
    void aSharedMigrationNeedsEveryNodeSeenStopped() {
        Scripted.run(EnumSet.of(Trait.MIGRATE, Trait.SHARED, Trait.ONCE, Trait.FULL_STOP), s -> {
            s.run("fail migrate FAILS_BEFORE_EFFECT", UPGRADE, "settle", "stop-agent n2", RETRY);
            assertHeld(s, HoldCode.AGENT_SILENT, "n2");
            server(s, "n2").running = 2;
            s.run("heal", RETRY);
            assertHeld(s, HoldCode.NODE_RESTARTED, "n2");
            s.run("crash n2", RETRY);
            assertEnds(s, "succeeded");
        });
    }

    @Test
    void aRebootEndsADrain() {
        Scripted.run(EnumSet.of(Trait.FULL_STOP, Trait.NO_UNDRAIN), s -> {
            s.run("fail stop FAILS_BEFORE_EFFECT", UPGRADE, "settle", "reboot n1", "sleep 5", RETRY);
            assertHeld(s, HoldCode.NODE_RESTARTED, "n1");
            s.run("crash n1", RETRY);
            assertEnds(s, "succeeded");
        });
    }

    @Test
    void aPendingAbortMigratesNothingOnAChangedCluster() {
        Scripted.run(EnumSet.of(Trait.MIGRATE, Trait.SHARED, Trait.ONCE, Trait.FULL_STOP), s -> {
            s.run("fail migrate FAILS_BEFORE_EFFECT", UPGRADE, "until install", ABORT, "settle");
            var attempts = rollout(s).attempts();
            s.run("install n2 1.0");
            s.run(RETRY);
            assertEnds(s, "aborted");
            assertThat(rollout(s).attempts()).isEqualTo(attempts);
        });
    }

    @Test
    void skippingTheLastGateDoesNotHideAChangedNode() {
        Scripted.run(EnumSet.of(Trait.DOWNGRADE), s -> {
            s.run("fail cleanup FAILS_BEFORE_EFFECT", UPGRADE, "settle", "slow n1", RETRY);
            assertHeld(s, HoldCode.SMOKE_FAILED);
            s.run("install n2 1.0");
            assertThat(s.session().run("rota rollouts skip shop").refused()).isTrue();
            s.run(ABORT);
            assertEnds(s, "aborted");
        });
    }

    @Test
    void aTestThatRunsOutOfTimeCausesNoRollback() {
        Scripted.run(EnumSet.of(Trait.DOWNGRADE), s -> {
            s.run(UPGRADE + " --on-failure rollback-node", "until install", "slow n2");
            assertHeld(s, HoldCode.SMOKE_FAILED);
            s.run("heal", RETRY);
            assertEnds(s, "succeeded");
        });
    }

    @Test
    void aTestThatRecoversDuringAWaitCountsAgain() {
        Scripted.run(EnumSet.of(Trait.FULL_STOP), s -> {
            s.run("fail-smoke n1", "rota freezes add sale", UPGRADE, "sleep 5", "mend-smoke n1", "break-on-start n1");
            s.run("rota freezes remove sale", "sleep 5");
            assertHeld(s, HoldCode.SMOKE_FAILED);
        });
    }
}
