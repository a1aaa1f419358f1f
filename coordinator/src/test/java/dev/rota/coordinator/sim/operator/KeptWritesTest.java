package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety rule 43. The {@link WriteOracle} judges every sequence here. */
class KeptWritesTest {
    private static final String SHRINKS = "join shrink full-stop restore";
    private static final String SERVER = "compose full-stop stopped-backup restore";
    private static final String ROLLBACK = "rota rollback shop --accept-loss";

    private static void assertServes(Scripted s, int release) {
        assertThat(s.world().shop().allServe()).isTrue();
        assertThat(s.world().shop().servers()).allMatch(server -> server.running == release);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SHRINKS,
                SHRINKS + " stopped-backup",
                SHRINKS + " overwrites",
                "join full-stop restore",
                "shared full-stop restore migrate once",
                "full-stop restore migrate overwrites"
            })
    void aNightOnHoldCostsNoWrite(String traits) {
        after(traits, "fail drain FAILS_BEFORE_EFFECT; up; settle; sleep 3600; rota rollouts retry shop; settle", s -> {
            assertServes(s, 2);
            s.run(ROLLBACK);
            assertServes(s, 1);
        });
    }

    @Test
    void aPreparedRollbackHasChangedNothing() {
        after(
                SHRINKS,
                "up; settle; rota plan shop --rollback-of shop-1 --accept-loss --pause-when-prepared --apply; settle",
                s -> {
                    assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 paused");
                    assertServes(s, 2);
                    assertThat(s.output(ROLLBACK.replace(" --accept-loss", ""))).endsWith("[DATA_LOST]");

                    s.run("rota rollouts abort shop", "settle");
                    assertServes(s, 2);
                    assertThat(s.session().advice().getProblemsList()).isEmpty();

                    s.run(ROLLBACK);
                    assertServes(s, 1);
                });
    }

    @Test
    void aRollbackContinuesWhatAnInterruptedOneHasPrepared() {
        after(
                SHRINKS,
                "up; settle; rota plan shop --rollback-of shop-1 --accept-loss --pause-when-prepared --apply; settle",
                s -> {
                    s.run(ROLLBACK);
                    assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
                    assertServes(s, 1);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboot n1; sleep 60", "reboot n1; sleep 60; crash n1; sleep 60", "reboot n1"})
    void theBackupIsRepeatedIfTheOldReleaseHasServedAgain(String meanwhile) {
        String held = "fail install FAILS_BEFORE_EFFECT; up --on-failure hold; settle; ";
        after(SERVER, held + meanwhile + "; rota rollouts retry shop; settle", s -> {
            assertServes(s, 2);
            s.run(ROLLBACK);
            assertServes(s, 1);
        });
    }

    @Test
    void aBackupThatCannotBeRepeatedKeepsTheNewReleaseFromTheData() {
        String traits = "shared full-stop stopped-backup restore migrate once no-undrain two-nodes";
        String held =
                "fail install FAILS_BEFORE_EFFECT; up; settle; reboot all; sleep 60; crash n1; crash n2; sleep 20";
        after(traits, held + "; rota rollouts retry shop; settle", s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            assertThat(s.output("rota why shop")).contains("has served after its backup");
            s.run("rota rollback shop");
            assertServes(s, 1);
        });
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({
        "NO_FINAL_BACKUP, " + WriteOracle.OF_OLD_RELEASE,
        "CLOSES_NODE_BY_NODE, " + WriteOracle.AFTER_CLOSING,
        "OPEN_BEFORE_CHECKS, " + WriteOracle.UNACCEPTED
    })
    void generatedSequencesFindAPlantedFault(WriteOracle.Plant plant, String rule) {
        Set<Trait> traits = plant == WriteOracle.Plant.OPEN_BEFORE_CHECKS
                ? EnumSet.of(Trait.COMPOSE, Trait.FULL_STOP, Trait.STOPPED_BACKUP, Trait.RESTORE)
                : EnumSet.of(Trait.JOIN, Trait.SHRINK, Trait.FULL_STOP, Trait.RESTORE);

        boolean found = LongStream.rangeClosed(1, 300)
                .mapToObj(seed -> Session.run(
                        seed,
                        traits,
                        session -> {
                            session.world().steps().writes.plant = plant;
                            new Generator(session, new Random(seed * 0x9E3779B97F4A7C15L)).run();
                        },
                        false))
                .anyMatch(result -> result.rule().equals(rule));

        assertThat(found).isTrue();
    }
}
