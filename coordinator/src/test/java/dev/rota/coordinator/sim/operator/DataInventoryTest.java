package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.history.RolloutNotices;
import dev.rota.summary.DataStatement;
import dev.rota.summary.RollbackStatement;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No restore leaves out a place of the data, and no turn drops one, until an operator has accepted it by name. */
class DataInventoryTest {
    private static final String RESTORES = "restore full-stop";
    private static final String UPGRADE = "rota upgrade shop --to 2.0";
    private static final String ACCEPT = "rota data accept shop uploads";

    private static void with(String traits, String state, Consumer<Scripted> then) {
        after(traits, "settle", s -> {
            report(s, "uploads", state);
            then.accept(s);
        });
    }

    private static void report(Scripted s, String name, String state) {
        s.world().shop().servers().forEach(server -> server.places.put(name, state));
    }

    @Test
    void knownPlacesAreListedAndCauseNoQuestion() {
        with(RESTORES, "left", s -> {
            report(s, "the database", "restored");
            report(s, "tables shop_*", "foreign");
            s.run(UPGRADE, "settle");

            assertThat(DataStatement.of(s.plan()))
                    .containsExactly(
                            "a rollback replaces the content of the database",
                            "left alone: uploads",
                            "not the application's, and never touched: tables shop_*");
            assertThat(RollbackStatement.of(s.plan())).startsWith("possible only from the backup");
            s.run("rota rollback shop --accept-loss", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rota rollback shop --accept-loss",
                "rota plan shop --rollback-of shop-1 --accept-loss --apply",
                "rota plan shop --rollback-of shop-1 --from-backups --accept-loss --apply"
            })
    void aRestoreWaitsForThePlaceThatWasNotCoveredBeforeTheUpgrade(String rollback) {
        with(RESTORES, "uncovered", s -> {
            s.run(UPGRADE, "settle");
            assertThat(RollbackStatement.of(s.plan())).startsWith("not promised: the backup does not cover uploads");
            report(s, "uploads", "left");

            s.run("rota data accept shop downloads");
            assertThat(s.output(rollback)).contains(ACCEPT);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");

            // The coordinator stays down for up to 41 seconds.
            s.run(ACCEPT, "leader killed", "sleep 60", rollback, "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void aHeldUpgradeIsNotAbortedForARollbackThatCannotStart() {
        with(RESTORES, "a state that Rota does not know", s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE, "settle");

            assertThat(s.output("rota rollback shop --accept-loss")).contains(ACCEPT);
            assertThat(s.rollouts()).containsExactly("shop-1 held");

            s.run(ACCEPT, "rota rollback shop --accept-loss", "settle");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAutomaticRestoreNeedsTheAnswerToo(boolean accepted) {
        with("restore", "uncovered", s -> {
            s.run(accepted ? ACCEPT : "settle", "fail start FAILS_AFTER_EFFECT");
            s.run(UPGRADE + " --on-failure rollback-node", "settle");

            assertThat(s.rollouts()).containsExactly(accepted ? "shop-1 rolled-back" : "shop-1 held");
        });
    }

    @Test
    void theResultOfABackupNamesWhatItLacks() {
        with(RESTORES, "uncovered", s -> {
            s.run("rota backup shop --apply", "settle");

            assertThat(RolloutNotices.of(s.world().committed().inOrder().get(0)))
                    .contains("the backup does not cover uploads");
        });
    }

    @Test
    void aPlanIsStaleOnceAPlaceIsNoLongerCovered() {
        with(RESTORES, "restored", s -> {
            s.run("rota plan shop --to 2.0");
            report(s, "uploads", "uncovered");

            assertThat(s.output("rota apply PLAN")).contains("uploads").endsWith("[STALE_PLAN]");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {UPGRADE, "rota restart shop --apply", "rota patch shop --apply"})
    void aRoutineTurnDropsNothingWithoutAStandingAnswer(String operation) {
        with("restore", "transient", s -> {
            assertThat(s.output(operation)).contains(ACCEPT).endsWith("[DATA_NOT_ACCEPTED]");
            assertThat(s.rollouts()).isEmpty();

            s.run(ACCEPT, operation, "settle", "rota restart shop --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");

            s.run("rota data revoke shop uploads");
            assertThat(s.output("rota restart shop --apply")).endsWith("[DATA_NOT_ACCEPTED]");
        });
    }

    @Test
    void aPatchAsksAboutTheOtherProductsOfItsHosts() {
        with("shared-hosts", "transient", s -> {
            assertThat(s.output("rota patch depot --apply")).contains(ACCEPT).endsWith("[DATA_NOT_ACCEPTED]");

            s.run(ACCEPT, "rota patch depot --apply", "settle");
            assertThat(s.rollouts()).containsExactly("depot-1 succeeded");
        });
    }

    @Test
    void anAnswerOutlastsAPause() {
        with("restore", "transient", s -> {
            s.run(ACCEPT, UPGRADE, "until undrain", "rota rollouts pause shop", "settle");
            s.run("rota rollouts resume shop", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void transientDataCountsWhenThePlanIsApplied() {
        with("restore", "left", s -> {
            s.run("rota restart shop");
            report(s, "uploads", "transient");
            assertThat(s.output("rota apply PLAN")).endsWith("[DATA_NOT_ACCEPTED]");

            report(s, "uploads", "left");
            s.run("rota apply PLAN", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aRollbackDoesNotWaitForTransientData() {
        after(RESTORES, "up; settle", s -> {
            report(s, "uploads", "transient");
            s.run("rota rollback shop --accept-loss", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }
}
