package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code rota recover} and {@code rota rollback} show by default. */
class ShortlistTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            downgrade restore         | fail start FAILS_BEFORE_EFFECT; up; settle                | retry rollback
            downgrade restore         | up; until undrain; fail start FAILS_BEFORE_EFFECT; settle | retry rollback rollback-all
            full-stop migrate restore | fail migrate HALF_DONE; up; settle                        | retry restore
            downgrade restore         | up; settle; crash n2                                      | restart manual-n2
            downgrade restore configuration | up; settle; edit n2 fatal restart; rota restart shop --on-failure hold --apply; settle | last-good repair retry
            join restore configuration | edit n2 fatal restart; rota restart shop --on-failure hold --apply; settle | retry rollback
            """)
    void onlyTheChoicesThatAddressTheCauseAreShown(String traits, String lines, String names) {
        after(
                traits,
                lines,
                s -> assertThat(s.session().advice().getRemediesList().stream()
                                .filter(remedy -> !remedy.getSecondary())
                                .map(Remedy::getName)
                                .collect(Collectors.joining(" ")))
                        .isEqualTo(names));
    }

    @ParameterizedTest
    @ValueSource(strings = {"migrate restore", "join restore", "join migrate restore", "shared migrate restore"})
    void aNodeThatWasUpgradedManuallyIsNoReasonToLoseData(String traits) {
        after(
                traits,
                "rota upgrade shop --to 2.0 --canary 1 --pause-after-canary; settle; install n2 2.0 --migrate; rota rollouts resume shop; settle",
                s -> assertThat(s.session().advice().getRemedies(0).getLoses()).isEmpty());
    }

    @Test
    void aReloadAfterAnUpgradeIsNamedAndNoDowngradeIsAdvised() {
        after("downgrade", "up; settle; rota reload shop --apply; settle", s -> {
            assertThat(s.session().advice().getLaterChange()).isEqualTo("shop-2");
            assertThat(s.output("rota plan shop --rollback-of shop-2"))
                    .endsWith("[NO_WAY_BACK]")
                    .doesNotContain("downgrade", "1.0");
        });
    }

    @Test
    void aReconfigurationAfterAnUpgradeIsNamedWithItsUndo() {
        after(
                "downgrade configuration",
                "up; settle; edit all good restart; rota reconfigure shop --apply; settle",
                s -> {
                    Recovery advice = s.session().advice();
                    assertThat(advice.getLaterChange()).isEqualTo("shop-2");
                    assertThat(advice.getUndo().getName()).isEqualTo("previous-configuration");
                });
    }

    @Test
    void aRejoinDoesNotHideAnEarlierReload() {
        after(
                "join downgrade",
                "up; settle; rota reload shop --apply; settle; empty n2; sleep 25; rota nodes rejoin n2 --accept-loss --apply; settle",
                s -> assertThat(s.session().advice().getLaterChange()).isEqualTo("shop-2"));
    }

    @Test
    void aRestartAfterAnUpgradeIsNothingToUndo() {
        after(
                "downgrade",
                "up; settle; rota restart shop --apply; settle",
                s -> assertThat(s.session().advice().getLaterChange()).isEmpty());
    }

    @Test
    void aServiceWhoseAgentsAreSilentIsNotCalledDown() {
        after(
                "downgrade",
                "stop-agent n1; stop-agent n2; stop-agent n3; sleep 60",
                s -> assertThat(s.session().advice().getService()).isEqualTo("unknown"));
    }
}
