package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the local clock with those of agents and other coordinators. The local clock counts as wrong if the median
 * says so and at least two sources, or the only one, agree; windows then cannot be evaluated. Skew elsewhere blocks
 * nothing.
 *
 * <p>Samples are stored relative to monotonic time, so a local clock jump shows immediately and clears when new samples
 * confirm it. Thread-safe.
 */
public final class ClockSkewMonitor {
    /** How far apart clocks may be unless the configuration says otherwise. */
    public static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ClockSkewMonitor.class);

    /** What was heard before counts for so long: agents show themselves every five minutes at the latest. */
    private static final Duration FRESH = Duration.ofMinutes(6);

    /** Messages of agents may come late, never early: the best of so many tells their clock. */
    private static final int BEST_OF = 3;

    private static final Duration JUDGED_ANEW = Duration.ofSeconds(1);
    /** A jump is of interest for so long: whoever wonders about a night looks in the morning. */
    private static final Duration JUMP_KEPT = Duration.ofDays(1);

    private final String own;
    private final Clock clock;
    private final Map<Party, Heard> heard = new ConcurrentHashMap<>();
    private volatile Duration limit = LIMIT;
    private Verdict last;
    private Instant lastZero;

    private record Party(boolean agent, String name) {}

    /**
     * What was heard last of a clock.
     *
     * @param zeros what it showed when no time had passed, at most {@value #BEST_OF} times, the newest last
     * @param at how much time had passed when it was heard
     */
    private record Heard(List<Instant> zeros, Duration at) {
        Instant best() {
            return zeros.stream().max(Comparator.naturalOrder()).orElseThrow();
        }
    }

    /**
     * A clock that is off.
     *
     * @param agent it is that of a node; else of another coordinator
     * @param ahead how far it is ahead of the right time, as far as that is known; negative: behind
     */
    public record Off(boolean agent, String name, Duration ahead) {}

    /**
     * The own clock was set, or its host was stopped for a while.
     *
     * @param at what it showed after that
     * @param by how far it went forward; negative: back
     */
    public record Jump(Instant at, Duration by) {}

    /**
     * What is known of all clocks.
     *
     * @param own how far the own clock is ahead of the others; empty: it is not off
     * @param others those that are off
     * @param jump the last one of the own clock, for a day
     */
    public record Verdict(Instant at, Optional<Duration> own, List<Off> others, Optional<Jump> jump) {
        /** Copies the list. */
        public Verdict {
            others = List.copyOf(others);
        }
    }

    /** Watches the clock of a coordinator by its name. */
    public ClockSkewMonitor(String own, Clock clock) {
        this.own = own;
        this.clock = clock;
        this.last = new Verdict(Instant.MIN, Optional.empty(), List.of(), Optional.empty());
        this.lastZero = zero(clock.now());
    }

    /** From now on clocks may be so far apart. */
    public void limit(Duration most) {
        limit = most;
    }

    /** How far apart clocks may be. */
    public Duration limit() {
        return limit;
    }

    /** What a clock that shows {@code now} showed when no time had passed. */
    private Instant zero(Instant now) {
        return now.minus(clock.passed());
    }

    /**
     * An agent has said what time it is.
     *
     * @param roundTrip how long an answer took it lately; zero: not known
     */
    public void agent(String node, Instant its, Duration roundTrip) {
        Instant zero = zero(its.plus(roundTrip.dividedBy(2)));
        heard.compute(new Party(true, node), (party, before) -> {
            List<Instant> all = new ArrayList<>(before == null ? List.of() : before.zeros());
            all.add(zero);
            return new Heard(List.copyOf(all.subList(Math.max(0, all.size() - BEST_OF), all.size())), clock.passed());
        });
    }

    /** Another coordinator has said what time it is, in an answer that took so long. One that took too long says nothing. */
    public void coordinator(String name, Instant its, Duration roundTrip) {
        if (roundTrip.compareTo(limit) <= 0) {
            Instant zero = zero(its.plus(roundTrip.dividedBy(2)));
            heard.put(new Party(false, name), new Heard(List.of(zero), clock.passed()));
        }
    }

    /** The agent has gone. */
    void gone(String node) {
        heard.remove(new Party(true, node));
    }

    /** Why nobody can say from the own clock what time it is; the same words as long as that is so. */
    public Optional<String> problem() {
        return verdict().own().map(this::sentence);
    }

    private String sentence(Duration ahead) {
        return "the clock of coordinator " + own + " is more than " + Units.format(limit) + " "
                + (ahead.isNegative() ? "behind" : "ahead of")
                + " those of the agents and the other coordinators; correct it, and work resumes automatically";
    }

    /** What is known now, or was a moment ago. */
    public synchronized Verdict verdict() {
        Instant now = clock.now();
        Verdict before = last;
        if (before.at().equals(Instant.MIN)
                || Duration.between(before.at(), now).abs().compareTo(JUDGED_ANEW) >= 0) {
            last = judge(now, before);
            if (last.own().isPresent() && before.own().isEmpty()) {
                LOG.warn("{}", sentence(last.own().get()));
            } else if (last.own().isEmpty() && before.own().isPresent()) {
                LOG.info("the clock of coordinator {} agrees with the others again", own);
            }
        }
        return last;
    }

    private Verdict judge(Instant now, Verdict before) {
        Instant zero = zero(now);
        Map<Party, Duration> fresh = new HashMap<>();
        heard.forEach((party, h) -> {
            if (clock.passed().minus(h.at()).abs().compareTo(FRESH) <= 0) {
                fresh.put(party, Duration.between(zero, h.best()));
            }
        });
        List<Duration> sorted = fresh.values().stream().sorted().toList();
        Duration middle = middle(sorted);
        // What is only just too much would come and go, and every rollout would stop and go on with it.
        Duration bound = before.own().isPresent() ? limit.multipliedBy(4).dividedBy(5) : limit;
        long agree = sorted.stream()
                .filter(a -> a.minus(middle).abs().compareTo(limit) <= 0)
                .count();
        boolean off = middle.abs().compareTo(bound) > 0 && agree >= Math.min(2, sorted.size());
        Duration right = off ? middle : Duration.ZERO;
        List<Off> others = fresh.entrySet().stream()
                .map(e -> new Off(
                        e.getKey().agent(), e.getKey().name(), e.getValue().minus(right)))
                .filter(o -> o.ahead().abs().compareTo(limit) > 0)
                .sorted(Comparator.comparing(Off::agent).thenComparing(Off::name))
                .toList();
        return new Verdict(
                now, off ? Optional.of(middle.negated()) : Optional.empty(), others, jump(now, zero, before));
    }

    /** The last jump: one since the last look, or the one known before. */
    private Optional<Jump> jump(Instant now, Instant zero, Verdict before) {
        Duration by = Duration.between(lastZero, zero);
        lastZero = zero;
        if (by.abs().compareTo(limit) > 0) {
            LOG.warn(
                    "the clock of coordinator {} jumped {} by {}: it now shows {}",
                    own,
                    by.isNegative() ? "back" : "forward",
                    DurationText.text(by.abs()),
                    now);
            return Optional.of(new Jump(now, by));
        }
        return before.jump().filter(j -> Duration.between(j.at(), now).abs().compareTo(JUMP_KEPT) < 0);
    }

    /** Of an even number the one of the two middle ones that is nearer to the own clock. */
    private static Duration middle(List<Duration> sorted) {
        if (sorted.isEmpty()) {
            return Duration.ZERO;
        }
        Duration upper = sorted.get(sorted.size() / 2);
        Duration lower = sorted.get((sorted.size() - 1) / 2);
        return upper.abs().compareTo(lower.abs()) < 0 ? upper : lower;
    }
}
