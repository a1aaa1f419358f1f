package dev.rota.coordinator.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResponseLimitsTest {
    private final ResponseLimits limits = new ResponseLimits();

    @Test
    void aStalledOperatorLocksNobodyElseOut() {
        List<Runnable> open = Stream.generate(() -> limits.admit("eve", false))
                .limit(100)
                .flatMap(Optional::stream)
                .toList();

        assertThat(open).hasSize(ResponseLimits.PAGES_PER_OPERATOR);
        assertThat(limits.admit("ada", false)).isPresent();
        open.get(0).run();
        assertThat(limits.admit("eve", false)).isPresent();
    }

    @Test
    void downloadsAreLimitedPerOperatorAndInTotal() {
        List<String> admitted = Stream.of("a", "a", "b", "c", "d")
                .filter(name -> limits.admit(name, true).isPresent())
                .toList();

        assertThat(admitted).containsExactly("a", "b", "c");
        assertThat(limits.admit("d", false)).isPresent();
    }
}
