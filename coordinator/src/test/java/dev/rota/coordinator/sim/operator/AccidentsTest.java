package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that were emptied, replaced, cut off or upgraded without Rota, and {@code rota nodes rejoin}. */
class AccidentsTest {
    private static final String REJOIN = "rota nodes rejoin n2 --accept-loss --apply";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            join           | empty n2
            join           | destroy n2; rota nodes replace n2 with-empty-disk
            join           | partition n2
            join full-stop | install n2 2.0
            """)
    void theFirstRemedyJoinsTheNodeToTheOthers(String traits, String accident) {
        after(traits, accident + "; sleep 25", s -> {
            Remedy first = s.session().advice().getRemedies(0);
            assertThat(first.getName()).isEqualTo("rejoin-n2");
            assertThat(s.output("rota recover shop --choose rejoin-n2")).endsWith("[DATA_LOST]");
            s.run("rota recover shop --choose rejoin-n2 --accept-loss");
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
            assertThat(s.session().advice().getProblemsList()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 1",
                "until join; leader killed; settle; rota restore-host n2",
                "fail join FAILS_BEFORE_EFFECT; settle; rota restore-host n2"
            })
    void aLostHostRejoinsAlsoAfterAFailoverOrAHold(String meanwhile) {
        after(
                "join",
                "destroy n2; rota nodes replace n2 with-empty-disk; crash n2; sleep 25; rota restore-host n2; "
                        + meanwhile + "; settle",
                s -> {
                    assertThat(s.rollouts()).as(s.output("rota why shop")).containsExactly("shop-1 succeeded");
                    assertThat(s.world().shop().allServe()).isTrue();
                    assertThat(s.output("rota restore-host n2")).contains("its data was not changed");
                });
    }

    @ParameterizedTest
    @CsvSource({"join, retry", "join, rollback", "start, retry"})
    void aNodeDoesNotJoinAPeerThatWasEmptiedDuringAHold(String failed, String answer) {
        after("join two-nodes restore", "fail " + failed + " FAILS_BEFORE_EFFECT; up; settle; wipe n2", s -> {
            s.run("rota rollouts " + answer + " shop", "settle");
            assertThat(s.output("rota why shop")).contains("n1 would get the data of nodes that may have lost it");
            assertThat(s.world().committed().registry().hopFailures()).isEmpty();
            assertThat(s.session().advice().getRemediesList())
                    .filteredOn(remedy -> remedy.getName().matches("retry|rollback|downgrade"))
                    .isNotEmpty()
                    .allMatch(remedy -> remedy.getDoubt().contains("check that their data is intact"));

            Shop shop = s.world().shop();
            Store saved = shop.server("n1").orElseThrow().backups.get(0).data().orElseThrow();
            shop.server("n2").orElseThrow().store.replaceWith(saved);
            s.run("rota rollouts retry shop", "settle");
            assertThat(shop.allServe()).isTrue();
        });
    }

    @Test
    void aRollbackAfterAnAbortDoesNotJoinAnEmptiedPeer() {
        String aborted =
                "fail join FAILS_BEFORE_EFFECT; up; settle; wipe n2; rota rollouts abort shop; settle; sleep 20";
        after("join two-nodes restore", aborted + "; rota recover shop --choose downgrade; settle", s -> {
            assertThat(s.output("rota why shop")).contains("n1 would get the data of nodes that may have lost it");

            Shop shop = s.world().shop();
            Store saved = shop.server("n1").orElseThrow().backups.get(0).data().orElseThrow();
            shop.server("n2").orElseThrow().store.replaceWith(saved);
            s.run("rota rollouts retry shop", "settle");
            assertThat(shop.allServe()).isTrue();
        });
    }

    @Test
    void theSimulationNoticesAJoinOfAnEmptiedPeer() {
        String[] lines = {
            "fail join FAILS_BEFORE_EFFECT",
            "rota upgrade shop --to 2.0",
            "settle",
            "wipe n2",
            "rota rollouts retry shop",
            "settle",
            "rota rollouts skip shop",
            "settle"
        };
        assertThat(Session.run(1, EnumSet.of(Trait.JOIN, Trait.TWO_NODES), s -> new Scripted(s).run(lines), false)
                        .rule())
                .isEqualTo("a node joins a peer that has lost its data");
    }

    @Test
    void aJoinIsRetriedWhileOnePeerWorks() {
        after(
                "join",
                "fail join FAILS_BEFORE_EFFECT; up; settle; fail-smoke n2; rota rollouts retry shop; until undrain; sleep 5",
                s -> assertThat(s.world().shop().allServe()).isTrue());
    }

    @Test
    void eitherSideOfAnEvenPartitionCanBeKept() {
        after("join two-nodes", "partition n2; sleep 25", s -> {
            Recovery advice = s.session().advice();
            assertThat(advice.getService()).isEqualTo("degraded");
            assertThat(advice.getRemediesList().stream().filter(remedy -> !remedy.getSecondary()))
                    .extracting(Remedy::getName)
                    .containsExactly("rejoin-n2", "rejoin-n1");
        });
    }

    @Test
    void theWritesOfTheSideThatJoinsAreKeptInABackup() {
        after("join", "partition n2; sleep 25", s -> {
            Server n2 = s.world().shop().server("n2").orElseThrow();
            Store own = n2.store.copy();
            own.writes.andNot(s.world().shop().server("n1").orElseThrow().store.writes);
            s.run(REJOIN, "settle");
            assertThat(n2.store.writes.intersects(own.writes)).isFalse();
            assertThat(n2.backups)
                    .anyMatch(backup -> backup.data().orElseThrow().writes.intersects(own.writes));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            join   | partition n2                | n2                     | DATA_LOST
            join   | sleep 1                     | n2 --accept-loss       | ALREADY_THERE
            join   | partition n2                | n1 --accept-loss       | MEMBERS_DISAGREE
            join   | partition n2                | n1 n2 n3 --accept-loss | SELECTION
            join   | partition n2; fail-smoke n1; fail-smoke n3 | n2 --accept-loss | NODE_UNKNOWN
            join   | partition n2; crash n1      | n2 --accept-loss       | NODE_UNKNOWN
            join   | partition n2; stop-agent n3 | n2 --accept-loss       | NODE_SILENT
            shared | crash n2                    | n2 --accept-loss       | RECIPE_UNFIT
            """)
    void aRejoinIsRefused(String traits, String lines, String arguments, String code) {
        after(traits, lines + "; sleep 25", s -> {
            assertThat(s.output("rota nodes rejoin " + arguments + " --apply")).endsWith("[" + code + "]");
            assertThat(s.rollouts()).isEmpty();
        });
    }

    @Test
    void aRejoinSurvivesAFailover() {
        after(
                "join three-coordinators",
                "empty n2; sleep 25; " + REJOIN + "; until start; leader killed; sleep 30; settle",
                s -> {
                    assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
                    assertThat(s.world().shop().allServe()).isTrue();
                });
    }

    @Test
    void aPauseDoesNotLeaveTheNodeStopped() {
        after(
                "join",
                "partition n2; sleep 25; " + REJOIN + "; until stop; rota rollouts pause shop; settle",
                s -> assertThat(s.world().shop().allServe()).isTrue());
    }

    @Test
    void aHeldRejoinIsNeitherSkippedNorRolledBack() {
        after("join full-stop", "install n2 2.0; fail stop FAILS_BEFORE_EFFECT; " + REJOIN + "; settle", s -> {
            assertThat(s.output("rota rollouts skip shop")).contains("[NOT_SAFE_TO_SKIP]");
            assertThat(s.output("rota rollouts rollback shop")).contains("[NO_WAY_BACK]");
            assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("retry");
        });
    }

    @Test
    void aRepairDoesNotStartTheReleaseThatARejoinWasToReplace() {
        after(
                "join migrate",
                "install n2 2.0; crash n2; fail stop FAILS_AFTER_EFFECT; " + REJOIN
                        + "; settle; rota rollouts abort shop; settle",
                s -> {
                    s.run("rota doctor shop --fix", "settle");
                    assertThat(s.world().shop().server("n2").orElseThrow().runs())
                            .isFalse();
                    assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("rejoin-n2");
                });
    }

    @Test
    void aNodeRejoinsInTheMiddleOfAnUpgrade() {
        after("join", "up --nodes n1; settle; empty n2; sleep 25; " + REJOIN + "; settle", s -> {
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(s.world().shop().servers())
                    .extracting(server -> server.running)
                    .containsExactly(2, 1, 1);
        });
    }

    @Test
    void aFullStopDoesNotBeginAfterAPartition() {
        after(
                "join manual",
                "up --mode full-stop; settle; partition n2; sleep 25; rota rollouts confirm shop; sleep 60",
                s -> assertThat(s.world().active().orElseThrow().untouched()).isTrue());
    }

    @Test
    void anAbortedRejoinIsOfferedAgain() {
        after(
                "join",
                "partition n2; sleep 25; fail join FAILS_BEFORE_EFFECT; " + REJOIN
                        + "; settle; rota rollouts abort shop; settle",
                s -> {
                    assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("rejoin-n2");
                    s.run("rota recover shop --choose rejoin-n2 --accept-loss");
                    assertThat(s.world().shop().allServe()).isTrue();
                });
    }
}
