package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.ScriptStepResult;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts, scripts and policies that share a cluster, and the work that they leave to an operator. */
class QueueTest {
    private static final Set<Trait> TRAITS = EnumSet.of(Trait.RESTORE, Trait.CONFIGURATION);
    private static final String WAITING_UPGRADE = "rota plan shop --to 2.0 --in-window night --apply";

    private static Run awaitEnd(Scripted s, String id) {
        Supplier<Optional<Run>> ended =
                () -> s.world().committed().runs().find(id).filter(Run::ended);
        assertThat(s.world().await(900_000, () -> ended.get().isPresent()))
                .as(() -> s.output("rota why " + id))
                .isTrue();
        return ended.get().orElseThrow();
    }

    private static long notices(Scripted s, String code) {
        return s.world().committed().requests().keySet().stream()
                .filter(id -> id.contains("/" + code + "/"))
                .count();
    }

    private static void stopAfterTheFirstTurn(Scripted s) {
        s.run("rota windows add night --short", WAITING_UPGRADE, "sleep 40");
        s.world().await(120_000, () -> s.world().shop().server("n1").orElseThrow().installed == 2);
        s.run("rota windows add night --replace", "settle");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restart", "reload", "reconfigure", "patch"})
    void workPassesAnUpgradeThatWaitsForItsWindow(String operation) {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night --short", WAITING_UPGRADE, "sleep 10", "edit all good reload");
            assertThat(s.output("rota plan shop --to 3.0")).contains("CLUSTER_BUSY");

            s.run("rota " + operation + " shop --apply", "settle", "sleep 120", "settle");

            assertThat(s.rollouts()).containsExactly("shop-2 succeeded", "shop-1 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload", "reconfigure", "restart"})
    void turnsBetweenTwoOpeningsOfAnUpgradeTakeOneVersionAtATime(String operation) {
        Scripted.run(TRAITS, s -> {
            stopAfterTheFirstTurn(s);
            s.run("edit all good reload");
            assertThat(s.output("rota " + operation + " shop --apply")).contains("--nodes n2,n3, then --nodes n1");

            s.run("rota " + operation + " shop --nodes n2,n3 --apply", "settle");
            s.run("rota " + operation + " shop --nodes n1 --apply", "settle", "sleep 120", "settle");

            assertThat(s.rollouts()).containsExactly("shop-2 succeeded", "shop-3 succeeded", "shop-1 succeeded");
        });
    }

    @Test
    void aBackupOfAHalfUpgradedClusterKnowsEachNodesRelease() {
        Scripted.run(TRAITS, s -> {
            stopAfterTheFirstTurn(s);
            s.run("rota run backup");
            assertThat(awaitEnd(s, "nightly-1").status()).isInstanceOf(RunStatus.Succeeded.class);
            s.run("sleep 120", "settle");

            assertThat(s.output("rota nodes restore n2 --backup shop-2.1 --accept-loss"))
                    .contains("BACKUP_OF_OTHER_RELEASE");
            s.run("rota nodes restore n1 --backup shop-2.1 --accept-loss --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-2 succeeded", "shop-1 succeeded", "shop-3 succeeded");
        });
    }

    @Test
    void rolloutsThatWaitForOneWindowRunInTheirOrder() {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night --short", "rota restart shop --in-window night --apply", "sleep 5");
            s.run("rota backup shop --in-window night --apply", "sleep 5");
            assertThat(s.output("rota backup shop --in-window night")).contains("CLUSTER_BUSY");

            assertThat(s.rollouts()).containsExactly("shop-2 waiting", "shop-1 waiting");

            s.run("sleep 200", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void aPausedRolloutLetsABackupPassAndContinuesAfterIt() {
        Scripted.run(TRAITS, s -> {
            s.run("rota plan shop --to 2.0 --apply", "until install", "rota rollouts pause shop", "settle");
            s.run("rota backup shop --apply", "rota rollouts resume shop-1", "settle", "sleep 20", "settle");

            assertThat(s.rollouts()).containsExactly("shop-2 succeeded", "shop-1 succeeded");
        });
    }

    @Test
    void aWaitingRolloutIsAbortedWhileAnotherWorks() {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night --short", WAITING_UPGRADE, "sleep 10");
            s.run("rota restart shop --apply", "until stop", "rota rollouts abort shop-1", "settle");

            assertThat(s.rollouts()).containsExactly("shop-2 succeeded", "shop-1 aborted");
        });
    }

    @Test
    void aRunWaitsForAHeldRolloutWithItsSilenceLifted() {
        Scripted.run(TRAITS, s -> {
            s.run("fail start FAILS_BEFORE_EFFECT", "rota restart shop --apply", "settle");
            s.run("rota run silence backup", "sleep 300");
            assertThat(s.output("rota why nightly")).contains("rollout shop-1 of cluster shop is held");
            assertThat(s.world().commands().takeLog()).containsExactly("silence", "unsilence");

            s.run("rota rollouts retry shop");

            assertThat(awaitEnd(s, "nightly-1").status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void scriptsGoBeforeThePolicyAndKeepTheirCluster() {
        Scripted.run(TRAITS, s -> {
            s.run("rota releases remove shop 2.0", "rota windows add night --short", "source 2.0", "policy on");
            s.run("rota run restart backup --repeat --name a", "rota run restart --repeat --name b");
            awaitEnd(s, "b-2");
            s.run("rota run remove a", "rota run remove b", "sleep 30", "settle");

            assertThat(s.world().committed().inOrder())
                    .extracting(r -> r.plan().operation().label())
                    .containsExactly("restart", "backup", "restart", "upgrade");
        });
    }

    @Test
    void aReleaseThatNeedsAReviewIsPassedOverAndReportedOnce() {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night --short", "config always-review", "rota releases review shop 2.0 --from 1.0");
            s.run("rota run latest vacuum --repeat");

            assertThat(awaitEnd(s, "nightly-1").ends().get(0).said()).contains("rota upgrade shop --to 3.0");
            Run second = awaitEnd(s, "nightly-2");
            awaitEnd(s, "nightly-3");

            assertThat(second.status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(second.ends())
                    .extracting(ScriptStepResult::outcome)
                    .containsExactly(ScriptStepResult.Outcome.SKIPPED, ScriptStepResult.Outcome.DONE);
            assertThat(second.ends().get(0).said()).contains("rota releases review shop 3.0");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);
            assertThat(notices(s, "PASSED_OVER")).isEqualTo(1);
            assertThat(notices(s, "SCRIPT_WOULD_STOP")).isZero();

            s.run("rota releases review shop 3.0 --from 2.0");
            awaitEnd(s, "nightly-4");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 3);
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aScriptInstallsThePlanThatWasApprovedSinceItsLastRun() {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night --short", "config approval", "rota run latest --repeat");
            assertThat(awaitEnd(s, "nightly-1").ends().get(0).said()).contains("rota plan approve");
            assertThat(s.rollouts()).isEmpty();

            s.run("rota plan approve NEWEST");
            awaitEnd(s, "nightly-2");

            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(notices(s, "PASSED_OVER")).isEqualTo(1);
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aRejectedReleaseCausesNoFallBack() {
        Scripted.run(TRAITS, s -> {
            s.run("rota plan shop --to 3.0", "rota plan reject NEWEST", "rota run latest");

            assertThat(awaitEnd(s, "nightly-1").ends().get(0).said()).contains("rejected");
            assertThat(s.rollouts()).isEmpty();
        });
    }

    @Test
    void aReleaseWithAManualStepIsPassedOver() {
        Scripted.run(EnumSet.of(Trait.MANUAL), s -> {
            s.run("rota run latest vacuum");

            assertThat(awaitEnd(s, "nightly-1").ends().get(0).code()).isEqualTo("MANUAL_STEP");
            assertThat(s.rollouts()).isEmpty();
        });
    }

    @Test
    void aScriptsRolloutThatGoesStaleWhileItWaitsIsPlannedAgain() {
        Scripted.run(TRAITS, s -> {
            s.run(
                    "rota windows add night",
                    "rota run latest --in-window",
                    "sleep 10",
                    "rota releases withdraw shop 3.0");

            assertThat(awaitEnd(s, "nightly-1").status()).isInstanceOf(RunStatus.Succeeded.class);
            assertThat(s.rollouts()).containsExactly("shop-1 aborted", "shop-2 succeeded");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"stage", "backup", "copy"})
    void aHeldStepIsRetriedInTheNextOpening(String phase) {
        Scripted.run(EnumSet.of(Trait.RESTORE, Trait.COPIES), s -> {
            s.run("rota windows add night --short", "fail " + phase + " FAILS_BEFORE_EFFECT", "rota run 2.0 --repeat");
            s.run("sleep 200");
            assertThat(s.rollouts()).containsExactly("shop-1 held");

            assertThat(awaitEnd(s, "nightly-1").status()).isInstanceOf(RunStatus.Succeeded.class);
            s.run("rota run remove nightly");
        });
    }

    @Test
    void aWindowThatIsMovedWhileItIsOpenRepeatsNoRun() {
        Scripted.run(TRAITS, s -> {
            s.run("rota windows add night", "rota run vacuum --repeat");
            awaitEnd(s, "nightly-1");

            s.run("rota windows add night --replace", "sleep 300");

            assertThat(s.world().committed().runs().begun()).isEqualTo(1);
            s.run("rota run remove nightly");
        });
    }
}
