package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every opening has its run or a reported reason, and routine work resumes by itself. */
class UnattendedYearTest {
    @Test
    void fourWeeks() {
        run(1, 28);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 6})
    @Tag("core")
    void aYear(long seed) {
        run(seed, 365);
    }

    private static void run(long seed, int nights) {
        Set<Trait> traits = EnumSet.of(Trait.THREE_COORDINATORS, Trait.RESTORE);
        if (seed % 2 == 0) {
            traits.add(Trait.SHARED_HOSTS);
        }
        if (seed % 3 == 0) {
            traits.add(Trait.COPIES);
        }
        Session.Result result = Session.run(
                seed, traits, session -> new UnattendedYear(new Scripted(session), seed).run(nights), false);
        assertThat(result.detail()).isEmpty();
    }
}
