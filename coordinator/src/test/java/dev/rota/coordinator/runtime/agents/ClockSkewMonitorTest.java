package dev.rota.coordinator.runtime.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose clock is off, from what the others say. */
class ClockSkewMonitorTest {
    private static final Instant NOON = Instant.parse("2027-03-28T12:00:00Z");

    private Instant now = NOON;
    private final ClockSkewMonitor watch = new ClockSkewMonitor("c1", () -> now);

    /** Seconds are how far a clock is ahead of that of c1; agents are n1, n2, ..., coordinators c2, c3, ... */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        nobody is there                              |             |              | false |
        all agree                                    | 0 1 -2      | 0 0          | false |
        just within the limit                        | 5 5 5       | 5            | false |
        just beyond it                               | 5.1 5.1 5.1 |              | behind|
        one agent is off                             | 0 0 3600    | 0            | false | n3
        one agent is off, and there are only two     | 0 3600      |              | false | n2
        one coordinator is off                       | 0 0         | 0 -7200      | false | c3
        two that are off by something else each      | 3600 -3600  |              | false | n1 n2
        the own clock is behind                      | 60 61 59    | 60           | behind|
        the own clock is ahead                       | -60 -61     | -60 -60      | ahead |
        the own clock is behind, and an agent is off | 60 61 0     | 60           | behind| n3
        only one other: nobody knows who is right    | 60          |              | behind|
        only one other, and it agrees                | 1           |              | false |
        alone with another coordinator               |             | 60           | behind|
        half say so and half do not                  | 60 60 0 0   |              | false | n1 n2
        """)
    void whoIsOff(String name, String agents, String coordinators, String own, String others) {
        each(agents, (i, at) -> watch.agent("n" + (i + 1), at, Duration.ZERO));
        each(coordinators, (i, at) -> watch.coordinator("c" + (i + 2), at, Duration.ZERO));

        String problem = watch.problem().orElse("");
        switch (own) {
            case "behind" -> assertThat(problem).contains("coordinator c1 is more than 5s behind those of");
            case "ahead" -> assertThat(problem).contains("coordinator c1 is more than 5s ahead of those of");
            default -> assertThat(problem).isEmpty();
        }
        assertThat(watch.verdict().others().stream().map(ClockSkewMonitor.Off::name))
                .containsExactlyInAnyOrderElementsOf(others == null ? List.of() : List.of(others.split(" ")));
    }

    private interface Says {
        void at(int index, Instant its);
    }

    private void each(String seconds, Says says) {
        List<String> all = seconds == null ? List.of() : Arrays.asList(seconds.split(" "));
        for (int i = 0; i < all.size(); i++) {
            says.at(i, now.plusMillis((long) (Double.parseDouble(all.get(i)) * 1000)));
        }
    }

    @Test
    void theWayOfAMessageIsAllowedFor() {
        watch.agent("n1", now.minusSeconds(6), Duration.ofSeconds(4));
        watch.agent("n2", now.minusSeconds(6), Duration.ofSeconds(4));

        assertThat(watch.problem()).isEmpty();
    }

    @Test
    void messagesThatWereHeldUpSayNothing() {
        for (String node : List.of("n1", "n2", "n3")) {
            watch.agent(node, now, Duration.ZERO);
            watch.agent(node, now.minusSeconds(10), Duration.ZERO);
            watch.agent(node, now.minusSeconds(6), Duration.ZERO);
        }

        assertThat(watch.problem()).isEmpty();
    }

    @Test
    void anAnswerThatTookTooLongSaysNothing() {
        watch.coordinator("c2", now.minusSeconds(60), Duration.ofSeconds(6));

        assertThat(watch.problem()).isEmpty();
    }

    @Test
    void aClockThatJumpsIsFoundOutSoonAndForgivenWhenItIsRightAgain() {
        hear(0);
        assertThat(watch.problem()).isEmpty();

        now = now.plus(Duration.ofHours(1));
        hear(-3600);
        assertThat(watch.problem()).isPresent();
        assertThat(watch.verdict().own()).contains(Duration.ofHours(1));

        now = now.minus(Duration.ofHours(1));
        hear(0);
        assertThat(watch.problem()).isEmpty();
    }

    private void hear(int ahead) {
        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(5);
            watch.agent("n1", now.plusSeconds(ahead), Duration.ZERO);
            watch.agent("n2", now.plusSeconds(ahead), Duration.ZERO);
        }
    }

    @Test
    void whatIsOnlyJustTooMuchDoesNotComeAndGo() {
        watch.coordinator("c2", now.plusMillis(5100), Duration.ZERO);
        assertThat(watch.problem()).isPresent();
        now = now.plusSeconds(2);
        watch.coordinator("c2", now.plusMillis(4900), Duration.ZERO);
        assertThat(watch.problem()).isPresent();
        now = now.plusSeconds(2);
        watch.coordinator("c2", now.plusMillis(3900), Duration.ZERO);
        assertThat(watch.problem()).isEmpty();
    }

    @Test
    void whoHasGoneOrWasNotHeardOfForLongDoesNotCount() {
        watch.agent("n1", now.plusSeconds(60), Duration.ZERO);
        watch.gone("n1");
        assertThat(watch.problem()).isEmpty();

        watch.coordinator("c2", now.plusSeconds(60), Duration.ZERO);
        now = now.plusSeconds(361);
        assertThat(watch.problem()).isEmpty();
    }

    @Test
    void theLimitIsAsConfigured() {
        watch.limit(Duration.ofMinutes(2));
        watch.coordinator("c2", now.plusSeconds(60), Duration.ZERO);

        assertThat(watch.problem()).isEmpty();
    }

    /** A clock that can be set while time passes. */
    private static final class Host implements Clock {
        private Duration passed = Duration.ofDays(3);
        private Instant zero = NOON.minus(passed);

        @Override
        public Instant now() {
            return zero.plus(passed);
        }

        @Override
        public Duration passed() {
            return passed;
        }

        void wait(Duration time) {
            passed = passed.plus(time);
        }

        void set(Duration by) {
            zero = zero.plus(by);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600, 86_400})
    void aJumpShowsAtOnceInWhatWasHeardBeforeAndIsOverWhenOthersConfirmTheNewTime(long seconds) {
        Host host = new Host();
        ClockSkewMonitor own = new ClockSkewMonitor("c1", host);
        own.agent("n1", host.now(), Duration.ZERO);
        own.agent("n2", host.now(), Duration.ZERO);
        assertThat(own.verdict().own()).isEmpty();

        host.wait(Duration.ofSeconds(2));
        host.set(Duration.ofSeconds(seconds));

        assertThat(own.verdict().own()).contains(Duration.ofSeconds(seconds));
        assertThat(own.verdict().jump()).contains(new ClockSkewMonitor.Jump(host.now(), Duration.ofSeconds(seconds)));

        for (int i = 0; i < 3; i++) {
            host.wait(Duration.ofSeconds(5));
            own.agent("n1", host.now(), Duration.ZERO);
            own.agent("n2", host.now(), Duration.ZERO);
        }

        assertThat(own.problem()).isEmpty();
        assertThat(own.verdict().jump()).as("it is still told").isPresent();
        host.wait(Duration.ofDays(1));
        assertThat(own.verdict().jump()).isEmpty();
    }

    @Test
    void timeThatPassesIsNoJump() {
        Host host = new Host();
        ClockSkewMonitor own = new ClockSkewMonitor("c1", host);
        assertThat(own.verdict().jump()).isEmpty();

        host.wait(Duration.ofHours(5));
        host.set(Duration.ofSeconds(4));

        assertThat(own.verdict().jump()).isEmpty();
    }
}
