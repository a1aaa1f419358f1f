package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackageLockTest {
    @ParameterizedTest
    @ValueSource(strings = {"upgrade shop --to 2.0", "patch shop --apply"})
    void aFullStopWaitsInServiceForALockThatWasTakenBeforeItsWindow(String command) {
        Session.Result result = Session.run(
                1,
                EnumSet.of(Trait.THREE_COORDINATORS),
                session -> {
                    List.of(
                                    "rota windows add night",
                                    "rota " + command + " --mode full-stop --in-window night",
                                    "sleep 20",
                                    "lock n2",
                                    "sleep 60",
                                    "leader killed",
                                    "sleep 30")
                            .forEach(session::run);
                    assertThat(session.run("rota why shop").text())
                            .contains("on node n2, apt-get holds the package lock");
                    assertThat(session.world().shop().allServe()).isTrue();

                    List.of("heal", "sleep 60").forEach(session::run);
                    assertThat(session.world().committed().inOrder())
                            .extracting(r -> r.status().label())
                            .containsExactly("succeeded");
                },
                false);
        assertThat(result.detail()).isEmpty();
    }
}
