package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The plans, results and remedies of {@code rota reconfigure}. In the tables, "go" stands for that command with {@code --apply}. */
class ReconfigurationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            master  | edit all good reload; go                         | n2 n3 n1 | ''
            master  | edit n2 good reload; go --restart                | ''       | n2
            master  | edit n2 good reload; edit n3 good restart; go    | n2       | n3
            master  | edit all good master-first; go                   | n1       | n2 n3
            quorum  | edit all good reload; go --exclude n2            | n1 n3    | ''
            master  | edit n2 good restart; go --mode full-stop        | ''       | n2 n3 n1
            compose | edit all good reload; go                         | n1       | ''
            master  | edit all good reload; go --last-good; until verify; edit n1 good reload | n2 n3 n1 | ''
            master  | edit n2 invalid restart; go --last-good          | n2       | ''
            master  | edit n2 good reload; rota run reconfigure reconfigure | n2  | ''
            """)
    void eachChangedNodeGetsTheTurnThatItNeeds(String traits, String lines, String reloads, String stops) {
        after(traits, lines + "; sleep 5; settle", s -> {
            assertThat(String.join(" ", s.batches("reload"))).isEqualTo(reloads);
            assertThat(String.join(" ", s.batches("stop"))).isEqualTo(stops);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
            assertThat(s.world().committed().runs().unfinished()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            master  | edit all good reload; go; settle                | go              | NOTHING_CHANGED
            master  | edit all good reload; edit n3 invalid reload    | go              | CONFIGURATION_INVALID
            master  | edit all good master-first                      | go --exclude n1 | SELECTION
            compose | edit all good restart                           | go              | OUTAGE
            master  | edit all good reload; config approval           | go              | APPROVAL_REQUIRED
            master  | edit all good reload; rota reconfigure shop; edit n3 good reload | rota apply PLAN | STALE_PLAN
            """)
    void aPlanIsRefused(String traits, String lines, String command, String code) {
        after(traits, lines, s -> assertThat(s.output(expanded(command))).endsWith("[" + code + "]"));
    }

    @Test
    void aCanaryCanBeUndoneAfterAnAbortAtItsPause() {
        after(
                "quorum",
                "edit all good reload; go --canary 1 --pause-after canary; settle; abort; settle; rota reconfigure shop --last-good",
                s -> assertThat(s.plan().getConfigurationCount()).isEqualTo(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sleep 1               | restart shop              | 0
            edit all good reload  | restart shop              | 1
            edit all good reload  | plan shop --to 2.0        | 1
            edit all good reload  | reconfigure shop          | 0
            edit n1 good reload   | reconfigure shop          | 1
            edit n1 good reload   | reconfigure shop --last-good | 0
            """)
    void aPlanWarnsOfEditsThatAreUnevenOrNotItsPurpose(String edit, String command, int warnings) {
        after(
                "downgrade",
                edit + "; rota " + command,
                s -> assertThat(s.plan().getWarningsList())
                        .filteredOn(warning -> warning.contains("shop.conf"))
                        .hasSize(warnings));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum    | edit all fatal reload; go                               | restored pending pending   | last-good
            join      | edit all harmful restart; go                            | restored pending pending   | last-good
            join      | edit all fatal reload; go --on-failure hold; settle; abort  | unverified pending pending | last-good
            quorum    | edit all fatal restart; go --on-failure hold; settle; abort | unverified pending pending | last-good
            two-nodes | edit all fatal restart; go --on-failure hold; settle; abort | unverified pending     | last-good
            master    | edit n2 harmful restart; fail undrain FAILS_BEFORE_EFFECT; go --on-failure hold; settle; abort | unverified | last-good
            master    | edit n2 good restart; fail drain FAILS_AFTER_EFFECT; go --on-failure hold; settle; abort | pending | repair
            quorum    | edit all good reload; go; until verify; edit n3 good restart | ''                    | replan
            quorum    | edit all good reload; rota freezes add sale; go; sleep 5; edit n3 good reload; rota freezes remove sale; sleep 5 | '' | replan
            """)
    void theFirstRemedyLeavesNoProblem(String traits, String lines, String outcomes, String name) {
        after(traits, lines + "; settle", s -> {
            Remedy first = s.session().advice().getRemedies(0);
            assertThat(outcomes(s)).isEqualTo(outcomes);
            assertThat(first.getName()).isEqualTo(name);
            assertThat(first.getDowntime()).isEqualTo("none");
            assertThat(first.hasPrecondition()).isFalse();

            s.run("rota recover shop --choose " + name);

            assertThat(s.session().advice().getProblemsList()).isEmpty();
            assertThat(s.world().shop().servers()).allMatch(n -> n.files.disk.quality() == NodeFiles.Quality.GOOD);
        });
    }

    @Test
    void aNodeThatHasLeftIsNotStartedWithoutAJoin() {
        after("join", "edit n1 fatal restart; go --on-failure hold; settle; abort; settle", s -> {
            List<Remedy> remedies = s.session().advice().getRemediesList();
            assertThat(remedies).extracting(Remedy::getName).containsExactly("rejoin-n1", "manual-n1");
            assertThat(remedies.get(0).getPrecondition().getCode()).isEqualTo("CONFIGURATION_INVALID");
        });
    }

    @Test
    void theAdviserSuspectsAnEditWhenAnUpgradeAndItsRollbackFail() {
        after("downgrade full-stop", "edit all fatal reload; up; settle", s -> {
            assertThat(s.output("rota recover shop")).contains("rota-agent configuration");
            s.run("rota rollouts abort shop", "settle", "rota plan shop --rollback-of shop-1 --apply", "settle");
            assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("last-good");
        });
    }

    @ParameterizedTest
    @CsvSource({"fatal, edit n1 good restart, unverified", "good, heal, active"})
    void aRetryVerifiesTheFilesUnlessTheyWereCorrected(String quality, String repair, String outcome) {
        after(
                "quorum",
                "edit n1 " + quality + " restart; go --on-failure hold; until verify; crash n1; settle; " + repair,
                s -> {
                    s.world().shop().servers().forEach(s.world().shop()::start);
                    s.run("rota rollouts retry shop", "settle");
                    assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
                    assertThat(outcomes(s)).isEqualTo(outcome);
                    assertThat(s.output("rota reconfigure shop")).endsWith("[NOTHING_CHANGED]");
                });
    }

    @Test
    void aSingleServerIsRolledBackInItsFullStop() {
        after("compose", "edit all fatal restart; go --mode full-stop; settle", s -> {
            assertThat(outcomes(s)).isEqualTo("restored");
            assertThat(s.world().shop().allServe()).isTrue();
        });
    }

    @Test
    void aFurtherEditHoldsItsNodePromptly() {
        after(
                "quorum",
                "edit all good reload; go; until reload; edit n2 good reload; sleep 12",
                s -> assertThat(s.world().active().orElseThrow().status())
                        .isInstanceOfSatisfying(
                                RolloutStatus.Held.class,
                                h -> assertThat(h.code()).isEqualTo("CONFIGURATION_CHANGED")));
    }

    @Test
    void restoredFilesAreNoFurtherEdit() {
        after(
                "quorum",
                "edit n1 invalid reload; fail reload FAILS_AFTER_EFFECT; go --last-good --retries 1; settle",
                s -> assertThat(s.rollouts()).containsExactly("shop-1 succeeded"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fail start FAILS_BEFORE_EFFECT; go --on-failure hold; settle; abort; settle; rota doctor shop --fix",
                "go --on-failure hold; settle; abort; settle; rota restart shop --nodes n1 --apply"
            })
    void aRolloutThatCannotNoticeAHarmfulEditDoesNotKeepIt(String lines) {
        after("quorum", "edit n1 harmful restart; " + lines + "; settle", s -> {
            assertThat(s.rollouts()).endsWith("shop-2 succeeded");
            assertThat(s.session().advice().getRemedies(0).getName()).isEqualTo("last-good");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rota freezes add sale; go                    | true
            rota freezes add sale; go --last-good        | false
            rota windows add night; go --in-window night | true
            """)
    void onlyARecoveryIgnoresTheCalendar(String lines, boolean waits) {
        after(
                "quorum",
                "edit n1 good reload; " + lines + "; sleep 10",
                s -> assertThat(s.world().committed().inOrder().get(0).status())
                        .isInstanceOf(waits ? RolloutStatus.WaitingForCalendar.class : RolloutStatus.Succeeded.class));
    }

    @ParameterizedTest
    @CsvSource({"restart, reconfigure, true", "reconfigure, restart, false", "reload, reconfigure, false"})
    void aScopeForRestartsCoversReconfigurations(String named, String operation, boolean covered) {
        Scope scope = new Scope(new TreeSet<>(), new TreeSet<>(Set.of(named)), Set.of());

        assertThat(scope.covers("shop", operation, Mode.SOFT)).isEqualTo(covered);
    }

    private static String outcomes(Scripted s) {
        return ConfigurationHistory.outcomes(s.world().committed().inOrder().get(0)).stream()
                .map(ConfigurationHistory.Outcome::state)
                .collect(Collectors.joining(" "));
    }

    private static void after(String traits, String lines, Consumer<Scripted> then) {
        RollbackCommandTest.after("configuration " + traits, expanded(lines), then);
    }

    private static String expanded(String lines) {
        return lines.replaceAll("\\bgo\\b", "rota reconfigure shop --apply")
                .replace("abort", "rota rollouts abort shop");
    }
}
