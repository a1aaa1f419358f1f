package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.CensusResult;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety rule 37. */
class CensusTest {
    private static final String UPGRADE = "rota upgrade shop --to 2.0";
    private static final String SKIP = "rota rollouts skip shop";

    private static void run(Consumer<Scripted> script, Trait... traits) {
        Scripted.run(EnumSet.of(Trait.CENSUS, traits), script);
    }

    private static RolloutState rollout(Scripted s) {
        List<RolloutState> all = s.world().committed().inOrder();
        return all.get(all.size() - 1);
    }

    private static void assertHeld(Scripted s, String node, String item) {
        s.run("settle");
        assertThat(rollout(s).status()).isInstanceOfSatisfying(RolloutStatus.Held.class, held -> {
            assertThat(held.code()).isEqualTo(HoldCode.CENSUS_DIFFERS.name());
            assertThat(held.sentence()).contains(node, "'" + item + "'");
        });
    }

    private static List<String> doctorsWarnings(Scripted s) {
        try {
            return s
                    .session()
                    .client()
                    .call(
                            "Diagnose",
                            (services, id) -> services.api()
                                    .doctor()
                                    .diagnose(
                                            Client.ADMIN,
                                            DiagnoseRequest.newBuilder()
                                                    .setCluster("shop")
                                                    .build(),
                                            Duration.ZERO))
                    .getWarningsList()
                    .stream()
                    // The simulated shop has no test account.
                    .filter(warning -> !warning.contains("rota nodes test-account"))
                    .toList();
        } catch (Refusal e) {
            throw new AssertionError(e);
        }
    }

    private static void assertSucceeds(Scripted s) {
        s.run("settle");
        assertThat(rollout(s).status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3"})
    void anItemThatATurnLosesHoldsTheRolloutWhateverItsFailurePolicy(String node) {
        run(
                s -> {
                    s.run("lose-plugin " + node, UPGRADE + " --on-failure rollback-all");
                    assertHeld(s, node, "plugin search");
                    assertThat(rollout(s).rollbacks()).isEmpty();
                    s.run("heal", "rota rollouts retry shop");
                    assertSucceeds(s);
                    assertThat(CensusResult.summary(rollout(s)))
                            .startsWith("compared")
                            .doesNotContain("fell")
                            .contains("n1, n2, n3", "plugin");
                },
                Trait.DOWNGRADE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --mode full-stop"})
    void theFirstHostIsComparedAlthoughItsTurnStopsNothing(String options) {
        run(
                s -> {
                    s.world().census().set("all", "node: service cache");
                    s.run("rota patch shop --apply" + options, "until install");
                    s.world().census().set("n1");
                    assertHeld(s, "n1", "service cache");
                    assertThat(rollout(s).changed("n2")).isEqualTo(!options.isEmpty());

                    s.world().census().set("n1", "node: service cache");
                    s.run("rota rollouts retry shop");
                    assertSucceeds(s);
                    assertThat(rollout(s).census()).containsOnlyKeys("n1", "n2", "n3");
                },
                Trait.NEVER_STOPS);
    }

    @Test
    void aTurnThatStopsNothingIsComparedWithWhatTheHostHadAfterAPause() {
        run(
                s -> {
                    s.world().census().set("n2", "node: service old");
                    s.run("rota patch shop --canary 1 --pause-after-canary --apply", "settle");
                    s.world().census().set("n2", "node: service new");
                    s.run("rota rollouts resume shop", "until install");
                    s.world().census().set("n2");
                    assertHeld(s, "n2", "service new");
                    s.run(SKIP);
                    assertSucceeds(s);
                    assertThat(CensusResult.accepted(rollout(s))).containsOnlyKeys("census.n2/shop/service new");
                },
                Trait.NEVER_STOPS);
    }

    @Test
    void aLossThatAnAbortLeavesIsAWarningOfTheAdviser() {
        run(s -> {
            s.run("lose-plugin n1", UPGRADE);
            assertHeld(s, "n1", "plugin search");
            s.run("rota rollouts abort shop", "settle");
            assertThat(s.session().advice().getWarningsList())
                    .singleElement()
                    .asString()
                    .contains("shop-1", "plugin search");
        });
    }

    @Test
    void anAcceptedLossIsRecordedAndHoldsNoOtherNode() {
        run(
                s -> {
                    s.run("lose-plugin n1", "lose-plugin n2", "lose-plugin n3", UPGRADE);
                    assertHeld(s, "n2", "plugin search");
                    s.run("leader killed", "sleep 30", SKIP);
                    assertSucceeds(s);
                    assertThat(CensusResult.accepted(rollout(s))).hasSize(3);
                    assertThat(CensusResult.summary(rollout(s))).startsWith("3 differences accepted");
                },
                Trait.MASTER);
    }

    @Test
    void aLossThatNoOtherNodeCouldShowHolds() {
        run(s -> {
            s.world().census().set("n1", "slot feed");
            s.run(UPGRADE, "until stop");
            s.world().census().set("n1");
            assertHeld(s, "n1", "slot feed");
        });
    }

    @ParameterizedTest
    @CsvSource({"keys=0,true", "keys=400,true", "keys=600,false", "keys=9000,false"})
    void aCountThatCollapsesOnOneNodeHolds(String after, boolean holds) {
        run(s -> {
            s.world().census().set("all", "keys=1000");
            s.run(UPGRADE, "until stop");
            s.world().census().set("n1", after);
            if (holds) {
                assertHeld(s, "n1", "keys");
            } else {
                assertSucceeds(s);
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"n1,'',n1", "all,'',n1", "all,' --mode full-stop',n3"})
    void theResultNamesACountThatFellWithoutAHold(String where, String options, String named) {
        run(s -> {
            s.world().census().set("all", "users=1000", "groups=5", "volatile: jobs=40");
            s.run(UPGRADE + options, "until stop");
            s.world().census().set(where, "users=501", "groups=6", "volatile: jobs=30");
            assertSucceeds(s);
            assertThat(CensusResult.summary(rollout(s)))
                    .contains("; counts fell: users 1000 -> 501 on ", "501 on " + named)
                    .doesNotContain("no loss", "jobs 40", "groups 5");
        });
    }

    @Test
    void whatTheUntouchedNodesLoseTooIsOrdinaryUse() {
        run(s -> {
            s.world().census().set("all", "keys=1000", "user app");
            s.run(UPGRADE, "until stop");
            s.world().census().set("all", "keys=3");
            assertSucceeds(s);
        });
    }

    @ParameterizedTest
    @CsvSource({"keys=1000,keys=400,other", "keys=1000,keys=400,keys=0", "keys=#rw,keys=#ro,other"})
    void aSmallerChangeOnTheControlsExcusesNoLoss(String before, String controls, String node) {
        run(s -> {
            s.world().census().set("all", before);
            s.run(UPGRADE, "until stop");
            s.world().census().set("all", controls);
            s.world().census().set("n1", node);
            assertHeld(s, "n1", "keys");
        });
    }

    @Test
    void aLossStaysInTheResultAndTheDiagnosisAfterAnAbort() {
        run(s -> {
            s.world().census().set("all", "node: disk a");
            s.run("rota restart shop --apply", "until stop");
            s.world().census().set("n1");
            assertHeld(s, "n1", "disk a");
            s.run("rota rollouts abort shop", "settle");
            assertThat(CensusResult.summary(rollout(s))).contains("'disk a'");
            assertThat(doctorsWarnings(s)).singleElement().asString().contains("'disk a'", "n1");
            s.world().census().set("n1", "node: disk a");
            assertThat(doctorsWarnings(s)).isEmpty();
        });
    }

    @Test
    void thingsThatComeAndGoCauseNeitherAHoldNorAWarning() {
        run(
                s -> {
                    s.run("churn");
                    for (int round = 0; round < 5; round++) {
                        s.run("rota restart shop --apply");
                        assertThat(s.plan().getWarningsList()).isEmpty();
                        assertSucceeds(s);
                    }
                },
                Trait.MASTER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--canary 1 --pause-after-canary", "--canary 2 --pause-after-canary"})
    void anAccountThatIsDeletedDuringAPauseIsNoLoss(String options) {
        run(s -> {
            s.run(UPGRADE + " " + options, "settle", "replace-account", "rota rollouts resume shop");
            assertSucceeds(s);
        });
    }

    @Test
    void aSingleServerIsComparedWithWhatItHadWhenItsWaitEnded() {
        run(
                s -> {
                    s.run(
                            "rota freezes add sale",
                            UPGRADE,
                            "sleep 5",
                            "replace-account",
                            "lose-plugin n1",
                            "rota freezes remove sale");
                    assertHeld(s, "n1", "plugin search");
                },
                Trait.COMPOSE,
                Trait.FULL_STOP,
                Trait.STOPPED_BACKUP,
                Trait.RESTORE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullStopComparesItsFirstNodeBeforeAnotherStarts(boolean shrinks) {
        Trait[] traits =
                shrinks ? new Trait[] {Trait.FULL_STOP, Trait.JOIN, Trait.SHRINK} : new Trait[] {Trait.FULL_STOP};
        run(
                s -> {
                    s.run("lose-plugin n3", UPGRADE);
                    assertHeld(s, "n3", "plugin search");
                    assertThat(List.of("n1", "n2")).noneMatch(node -> rollout(s).begun(node, Phase.START));
                    s.run(SKIP);
                    assertSucceeds(s);
                    assertThat(CensusResult.accepted(rollout(s))).hasSize(1);
                },
                traits);
    }

    @Test
    void theMasterStaysUntilItsSuccessorsHaveItsItems() {
        run(
                s -> {
                    String master = s.world().shop().masters().iterator().next();
                    s.world().census().set(master, "user app");
                    assertThat(doctorsWarnings(s)).singleElement().asString().contains("'user app'");
                    s.run(UPGRADE);
                    assertThat(s.plan().getWarningsList())
                            .singleElement()
                            .asString()
                            .contains("'user app'", master);
                    assertHeld(s, master, "user app");
                    assertThat(rollout(s).changed(master)).isFalse();

                    s.world().census().set("all", "user app");
                    s.run("rota rollouts retry shop");
                    assertSucceeds(s);
                },
                Trait.MASTER);
    }

    @Test
    void aPassiveMemberIsNeitherSuccessorNorControl() {
        run(
                s -> {
                    s.world().census().set("all", "user app");
                    s.world().census().set("n2", "!passive", "user old");
                    s.run(UPGRADE);
                    assertThat(s.plan().getWarningsList()).isEmpty();
                    assertSucceeds(s);
                },
                Trait.MASTER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCountThatCollapsesInFinalizeHolds(boolean deferred) {
        run(
                s -> {
                    s.world().census().set("all", "exchanges=40");
                    s.run(UPGRADE + (deferred ? " --defer-finalize" : ""));
                    if (deferred) {
                        s.run("settle", "rota rollouts finalize UPGRADE");
                    }
                    s.run("until finalize");
                    s.world().census().set("all", "exchanges=0");
                    assertHeld(s, "n1", "exchanges");
                    assertThat(s.session().run("rota rollouts rollback shop").refused())
                            .isTrue();
                    s.run(SKIP);
                    assertSucceeds(s);
                },
                Trait.FINALIZE,
                Trait.DOWNGRADE);
    }

    @Test
    void aRollbackWithBackupsDoesNotClaimThatNothingWasLost() {
        run(
                s -> {
                    s.run(UPGRADE, "settle", "replace-account");
                    s.run("rota plan shop --rollback-of shop-1 --from-backups --accept-loss --apply");
                    assertSucceeds(s);
                    assertThat(rollout(s).plan().restoresBackups()).isTrue();
                    assertThat(CensusResult.summary(rollout(s))).contains("from before the upgrade on n1, n2, n3");
                },
                Trait.RESTORE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreMustReturnOnlyWhatWasThereAtTheBackup(boolean losesOlderItem) {
        run(
                s -> {
                    s.world().census().set("all", "user early");
                    s.run(UPGRADE, "until backup");
                    s.world().census().set("all", "user early", "user late");
                    s.run("settle", "rota plan shop --rollback-of shop-1 --from-backups --accept-loss --apply");
                    s.run("until restore");
                    s.world().census().set("all", losesOlderItem ? "user other" : "user early");
                    if (losesOlderItem) {
                        assertHeld(s, "n1", "user early");
                    } else {
                        assertSucceeds(s);
                    }
                },
                Trait.RESTORE);
    }

    @Test
    void aRollbackMustKeepWhatWasThereBeforeAndAfterTheUpgrade() {
        run(
                s -> {
                    s.run(UPGRADE, "settle", "replace-account", "lose-plugin n2");
                    s.run("rota plan shop --rollback-of shop-1 --apply");
                    assertHeld(s, "n2", "plugin search");
                },
                Trait.DOWNGRADE);
    }
}
