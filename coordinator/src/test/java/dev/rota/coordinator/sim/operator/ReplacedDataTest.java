package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.agent.v1.Backup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replaced data expires only if a person has agreed to lose it. */
class ReplacedDataTest {
    private static final String UNASKED =
            "fail start FAILS_AFTER_EFFECT; up; settle; rota rollouts rollback shop; settle";

    private static List<Backup> copies(Scripted s) {
        return s.world().shop().servers().stream()
                .flatMap(server -> server.replaced.values().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restore                                  | fail start FAILS_AFTER_EFFECT; up --on-failure rollback-node; settle
            restore full-stop                        | up; settle; rota rollback shop --accept-loss; settle
            restore                                  | rota backup shop --apply; settle; rota nodes restore n1 --accept-loss --apply; settle
            """)
    void anAgreedLossExpiresAndIsNoProblem(String traits, String lines) {
        after(traits, lines, s -> {
            assertThat(copies(s)).isNotEmpty().allMatch(Backup::getExpires).allMatch(Backup::getComplete);
            assertThat(s.output("rota doctor")).doesNotContain("discard-data");
        });
    }

    @Test
    void theDefaultRollbackOfAComposeReleaseIsNoAgreement() {
        after("compose full-stop stopped-backup restore", "fail start FAILS_AFTER_EFFECT; up; settle", s -> {
            assertThat(copies(s)).singleElement().matches(copy -> !copy.getExpires());
            assertThat(s.output("rota doctor")).contains("discard-data");
        });
    }

    @Test
    void anyOtherIsReportedUntilItIsDiscarded() {
        after("restore", UNASKED, s -> {
            assertThat(copies(s)).singleElement().matches(copy -> !copy.getExpires());
            String discard = "rota nodes discard-data n1 shop-1.1.back";
            assertThat(s.output("rota doctor")).contains("the complete copy", "/replaced/shop-1.1.back", discard);

            assertThat(s.output("rota nodes discard-data n2 shop-1.1.back")).endsWith("[NO_BACKUP]");
            s.run(discard);

            assertThat(copies(s)).isEmpty();
            assertThat(s.output("rota doctor")).doesNotContain("discard-data");
        });
    }

    @Test
    void aCopyIsLeftAloneDuringARollout() {
        after("restore", UNASKED + "; rota restart shop --apply; until stop", s -> {
            assertThat(s.output("rota nodes merge-data n1 shop-1.1.back")).endsWith("[CLUSTER_BUSY]");
            assertThat(s.output("rota nodes discard-data n1 shop-1.1.back")).endsWith("[CLUSTER_BUSY]");
            assertThat(copies(s)).hasSize(1);
        });
    }

    @Test
    void theCopyOfANodeThatWasDownIsNotTheCompleteOne() {
        after("restore full-stop", "up; settle; crash n2; rota rollback shop --accept-loss; settle", s -> {
            assertThat(s.world().shop().server("n2").orElseThrow().replaced.values())
                    .singleElement()
                    .matches(copy -> !copy.getComplete());
            assertThat(copies(s)).anyMatch(Backup::getComplete);
        });
    }
}
