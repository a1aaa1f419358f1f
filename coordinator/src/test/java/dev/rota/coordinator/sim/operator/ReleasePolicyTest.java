package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a policy does and says on the simulated cluster. {@code PolicyIT} has the trial on another cluster. */
class ReleasePolicyTest {
    /** A step {@code ? TEXT} expects the text in {@code rota why}, and {@code = STATES} these states of all rollouts. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 10; ? 2.0 is too recent; sleep 20; ? window night; leader killed; sleep 120; = succeeded; ? no release after 2.0",
                "config approval; sleep 90; ? APPROVAL_REQUIRED; outage 2; sleep 20; =; rota plan approve NEWEST; sleep 60; = succeeded",
                "config review; sleep 90; ? REVIEW_REQUIRED; =; rota releases review shop 2.0 --from 1.0; sleep 60; = succeeded",
                "source forged; sleep 90; ? wrong signature; =; source ok; sleep 60; = succeeded",
                "source down; sleep 90; ? unknown: connection refused; =",
                "rota freezes add sale; sleep 90; ? NEVER_FITS; =; rota freezes remove sale; sleep 60; = succeeded",
                "stop-agent n2; sleep 120; ? n2 is not known to be healthy; =; heal; sleep 60; = succeeded",
                "sleep 30; rota releases withdraw shop 2.0; sleep 90; =",
                "sleep 30; rota nodes add shop n4; sleep 120; = succeeded",
                "sleep 30; rota apply NEWEST; policy off; sleep 90; = waiting; ? policy was removed",
                "sleep 30; rota apply NEWEST; rota rollouts abort shop; sleep 90; = aborted; ? only an operator",
                "sleep 30; rota upgrade shop --to 2.0 --exclude n3; sleep 90; = succeeded; ? run different releases",
                "sleep 120; rota upgrade shop --to 1.0 --allow-downgrade; sleep 120; = succeeded succeeded; ? only an operator",
                "fail start FAILS_BEFORE_EFFECT; sleep 90; rota rollouts rollback shop --all; outage 2; sleep 120; = rolled-back; source 3.0; sleep 120; = rolled-back succeeded"
            })
    void story(String steps) {
        Session.Result result = Session.run(
                1,
                EnumSet.of(Trait.THREE_COORDINATORS, Trait.DOWNGRADE),
                session -> {
                    for (String step : ("rota releases remove shop 2.0; rota windows add night; source 2.0; policy on; "
                                    + steps)
                            .split("; ", -1)) {
                        String expected = step.substring(1).strip();
                        switch (step.charAt(0)) {
                            case '?' ->
                                assertThat(session.run("rota why shop").text()).contains(expected);
                            case '=' ->
                                assertThat(session.world().committed().inOrder().stream()
                                                .map(r -> r.status().label())
                                                .collect(Collectors.joining(" ")))
                                        .as(() -> session.run("rota why shop").text())
                                        .isEqualTo(expected);
                            default -> assertThat(session.run(step)).matches(output -> !output.refused());
                        }
                    }
                },
                false);
        assertThat(result.detail()).isEmpty();
    }
}
