package dev.rota.coordinator.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.fixture.Scripts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StandingScriptTest {
    private static final Script SCRIPT = Scripts.script(
            "nightly",
            failing(Scripts.upgrade("compose", "2.0"), Then.ROLLBACK_NODE),
            failing(Scripts.upgrade("compose", "3.0"), Then.HOLD),
            failing(Scripts.restart("compose"), Then.ROLLBACK_NODE),
            failing(Scripts.upgrade("chat", "2.0"), Then.ROLLBACK_NODE));

    @Test
    void aComposeUpgradeThatTheLastReleaseStoredGetsTheDefaultThatLosesNothing() {
        assertThat(policies(false))
                .containsExactly(Then.ROLLBACK_LOSSLESS, Then.HOLD, Then.ROLLBACK_NODE, Then.ROLLBACK_NODE);
    }

    @Test
    void aLaterChoiceKeepsItsMeaning() {
        assertThat(policies(true))
                .containsExactly(Then.ROLLBACK_NODE, Then.HOLD, Then.ROLLBACK_NODE, Then.ROLLBACK_NODE);
    }

    private static List<Then> policies(boolean losslessDefault) {
        return new StandingScript(SCRIPT, "ann", Instant.EPOCH, Instant.EPOCH, "", "", losslessDefault)
                        .toRun(cluster -> Optional.of(Then.ROLLBACK_LOSSLESS).filter(any -> cluster.equals("compose")))
                        .steps()
                        .stream()
                        .map(step -> step.operation()
                                .orElseThrow()
                                .request()
                                .options()
                                .failure()
                                .then())
                        .toList();
    }

    private static Script.Step failing(Script.Step step, Then then) {
        var request = step.operation().orElseThrow().request();
        return Scripts.step(new Task.Operation(request.with(request.options().with(FailurePolicy.DEFAULT.then(then)))));
    }
}
