package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.history.RolloutNotices;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.operator.v1.DroppedFix;
import dev.rota.wire.operator.v1.Recovery;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fix is not dropped silently, and {@code rota rollback} undoes the last change of any kind. */
class HotFixTest {
    private static final String FIX = "rota reload shop --apply; settle";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sleep 1                    | rota plan shop --to 2.0 | n1 n2 n3
            sleep 1                    | rota plan shop --to 2.0 --nodes n2 | n2
            sleep 1                    | rota restart shop       | ''
            rota rollback shop         | rota plan shop --to 2.0 | ''
            up; settle                 | rota plan shop --to 3.0 | ''
            """)
    void aPlanKnowsTheFixesThatItDrops(String since, String plan, String nodes) {
        after(
                FIX + "; " + since + "; " + plan,
                s -> assertThat(String.join(
                                " ",
                                s.plan().getDroppedFixesList().stream()
                                        .map(DroppedFix::getNode)
                                        .toList()))
                        .isEqualTo(nodes));
    }

    @Test
    void theResultAndTheNotificationNameThem() {
        after(FIX + "; up; settle", s -> {
            RolloutState upgrade = s.world().committed().rollout("shop-2").orElseThrow();
            String notice = "it has dropped these hot fixes: cart on n1, n2, n3";
            assertThat(RolloutNotices.of(upgrade)).contains(notice);
            assertThat(RolloutDescriptions.finished(upgrade)).endsWith(notice);
        });
    }

    @Test
    void notificationsUseTheWordsOfTheOperation() {
        after(
                FIX + "; rota rollback shop; settle; fail backup FAILS_BEFORE_EFFECT; rota backup shop --apply; settle",
                s -> assertThat(s.world().committed().inOrder())
                        .map(RolloutDescriptions::finished)
                        .satisfiesExactly(
                                reload -> assertThat(reload).startsWith("the reload of cart from "),
                                undo -> assertThat(undo).startsWith("the undo of the reload shop-1 (cart) in shop"),
                                backup -> assertThat(backup).startsWith("the backup of shop failed on n")));
    }

    @Test
    void aPlanFromBeforeTheFixIsStale() {
        after("rota plan shop --to 2.0", s -> {
            String plan = s.plan().getId();
            s.run("rota reload shop --apply", "settle");
            assertThat(s.output("rota apply " + plan))
                    .contains("cart on n1, n2, n3")
                    .endsWith("[STALE_PLAN]");
        });
    }

    @Test
    void anUpgradeDoesNotContinueOverAFixThatPassedItHalfway() {
        after(
                "rota upgrade shop --to 2.0 --canary 1 --pause-after canary; settle; rota reload shop --nodes n2,n3 --apply; settle",
                s -> {
                    s.run("rota rollouts resume shop-1", "sleep 60");

                    assertThat(fixed(s)).containsExactly("n2", "n3");
                    assertThat(s.output("rota why shop-1")).contains("it would drop the hot fix of shop-2");
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FIX,
                "rota reload shop --apply; until verify",
                "edit all good reload; rota reconfigure shop --apply; settle"
            })
    void aChangeIsUndoneBesideAnUpgradeThatWaits(String change) {
        after("rota windows add night; rota plan shop --to 2.0 --in-window night --apply; sleep 5; " + change, s -> {
            s.run("rota rollback shop");

            assertThat(s.world().committed().active("shop").map(RolloutState::id))
                    .contains("shop-1");
            assertThat(s.rollouts()).contains("shop-3 succeeded");
            assertThat(s.session().advice().getUndone()).isTrue();
        });
    }

    @Test
    void aNodeThatLostTheFixGetsItAgain() {
        after(FIX + "; rota restart shop --apply; settle", s -> {
            s.world().shop().server("n2").orElseThrow().moduleLoaded = false;
            Recovery advice = s.session().advice();
            assertThat(advice.getProblemsList()).singleElement().asString().contains("cart (n2 a; n1, n3 b)");
            assertThat(advice.getRemediesList())
                    .singleElement()
                    .satisfies(remedy ->
                            assertThat(remedy.getSteps(0).getCommand()).isEqualTo("rota reload shop --from shop-1"));

            s.run("rota recover shop --choose complete");

            assertThat(fixed(s)).containsExactly("n1", "n2", "n3");
            assertThat(s.session().advice().getProblemsList()).isEmpty();
        });
    }

    @Test
    void aNodeWithAnotherReleaseLacksNothing() {
        after(
                FIX + "; rota upgrade shop --to 2.0 --nodes n2; settle",
                s -> assertThat(s.output("rota doctor shop")).doesNotContain("different versions of cart"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FIX,
                FIX + "; rota restart shop --apply; settle; rota patch shop --apply; settle",
                "rota reload shop --nodes n1 --apply; settle",
                "rota reload shop --apply; until reload",
                "rota reload shop --canary 1 --pause-after canary --apply; settle",
                "fail verify FAILS_BEFORE_EFFECT; rota reload shop --on-failure hold --apply; settle",
                "rota reload shop --apply; until verify; rota rollouts abort shop; settle"
            })
    void aRollbackUndoesTheReloadAndKeepsTheRelease(String lines) {
        after("up; settle; " + lines, s -> {
            s.run("rota rollback shop");
            List<String> rollouts = s.rollouts();
            s.run("rota rollback shop");

            assertThat(s.rollouts()).isEqualTo(rollouts);
            assertThat(fixed(s)).isEmpty();
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);

            s.run("rota rollback shop --of shop-1");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
        });
    }

    @Test
    void aReloadThatRolledBackOnlyItsLastNodeIsStillTheLastChange() {
        after(
                "up; settle; rota reload shop --apply; until verify; sleep 1; until reload; fail verify FAILS_BEFORE_EFFECT; settle",
                s -> {
                    assertThat(s.rollouts()).contains("shop-2 rolled-back");
                    assertThat(fixed(s)).isNotEmpty();
                    s.run("rota rollback shop");
                    assertThat(fixed(s)).isEmpty();
                    assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2);
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "edit all good reload; rota reconfigure shop --apply; settle",
                "edit n2 good restart; rota reconfigure shop --apply; settle; rota restart shop --apply; settle",
                "edit all good restart; rota reconfigure shop --apply; settle; edit n1 invalid reload",
                "edit all good restart; rota reconfigure shop --apply; until verify",
                "edit all good reload; rota reconfigure shop --canary 1 --pause-after canary --apply; settle",
                "edit all fatal reload; rota reconfigure shop --on-failure hold --apply; settle"
            })
    void aRollbackReturnsTheConfigurationFromBefore(String lines) {
        after("up; settle; " + lines, s -> {
            s.run("rota rollback shop");
            List<String> rollouts = s.rollouts();
            s.run("rota rollback shop");

            assertThat(s.rollouts()).isEqualTo(rollouts);
            assertThat(s.world().shop().servers())
                    .allMatch(server -> server.files.loaded.number() == 0 && server.running == 2);
        });
    }

    @Test
    void aReconfigurationThatAnotherHasFollowedIsNotUndone() {
        String change = "edit all good reload; rota reconfigure shop --apply; settle";
        after(
                change + "; " + change,
                s -> assertThat(s.output("rota plan shop --rollback-of shop-1")).endsWith("[NO_LAST_GOOD]"));
    }

    @Test
    void aRollbackAfterAPatchSaysThatThePackagesStay() {
        after(
                "up; settle; rota patch shop --apply; settle",
                s -> assertThat(s.session().advice().getRollbacks(0).getWarningsList())
                        .anyMatch(warning -> warning.startsWith("the patch shop-2")));
    }

    private static List<String> fixed(Scripted s) {
        return s.world().shop().servers().stream()
                .filter(server -> server.moduleLoaded)
                .map(server -> server.name)
                .toList();
    }

    private static void after(String lines, Consumer<Scripted> then) {
        RollbackCommandTest.after("downgrade configuration hot-fixes", lines, then);
    }
}
