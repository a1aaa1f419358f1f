package dev.rota.coordinator.codec.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCodecTest {
    private static final Instant AT = Instant.parse("2026-01-05T22:00:00.123456Z");

    private static RolloutStatus held(Optional<RolloutStatus.Stopping> asked) {
        return new RolloutStatus.Held(
                "EXIT", "n1", Phase.STOP, "it ended with 1", List.of("line 1"), AT, asked, List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHoldKeepsWhatHadBeenAskedFor(boolean abort) {
        RolloutStatus held = held(Optional.of(new RolloutStatus.Stopping(abort, "ann", AT.minusSeconds(5))));
        assertThat(StatusCodec.decode(StatusCodec.encode(held))).isEqualTo(held);
    }

    @Test
    void aHoldBeforeWhichNothingHadBeenAskedForIsWrittenAsEver() {
        RolloutStatus held = held(Optional.empty());
        assertThat(StatusCodec.encode(held).getHeld().hasAsked()).isFalse();
        assertThat(StatusCodec.decode(StatusCodec.encode(held))).isEqualTo(held);
    }
}
