package dev.rota.coordinator.sim;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.monitoring.BlockerResult;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/**
 * What can be seen from outside the nodes: the service answers while clients reach a node, and a blocker blocks now and then. Knows
 * the truth, and holds what the coordinators measured and did against it.
 */
final class Onlooker {
    static final Check SERVICE = new Check.Tcp("service", 80);
    static final Check ALERTS = new Check.Run(List.of("alerts"));
    static final ClusterChecks.Probe PROBE =
            new ClusterChecks.Probe(SERVICE, Duration.ofSeconds(1), Duration.ofSeconds(2));
    static final ClusterChecks.Blocker BLOCKER =
            new ClusterChecks.Blocker("alerts", ALERTS, Duration.ofSeconds(5), Duration.ofSeconds(5));
    private static final int LATENCY_MS = 40;

    private final World world;
    private final Schedule schedule;
    private final MetricSource metrics;
    private long blockedUntilMs;
    private long cutUntilMs;
    private boolean down;
    private long sinceMs;
    private long downMs;
    private long outages;
    private final SortedSet<String> holds = new TreeSet<>();

    Onlooker(World world) {
        this.world = world;
        this.schedule = world.schedule();
        this.metrics = new MetricSource(world);
    }

    private boolean watched() {
        return world.plan().monitoringPolicy().probe().isPresent();
    }

    /** Now and then alerts fire for a while, or nobody reaches the service whatever the nodes do, and at last no more. */
    void roam() {
        if (watched()) {
            if (world.chaos().spend(30)) {
                long forMs = 1_000L + schedule.random(300_000);
                world.trace(() -> "alerts fire for " + forMs);
                blockedUntilMs = schedule.nowMs() + forMs;
            } else if (world.chaos().spend(20)) {
                long forMs = 1_000L + schedule.random(90_000);
                world.trace(() -> "nobody reaches the service for " + forMs);
                cutUntilMs = schedule.nowMs() + forMs;
                schedule.in(forMs, this::look);
            }
            schedule.in(5_000 + schedule.random(60_000), this::roam);
        }
    }

    /** Nobody will reach the service then. */
    void away(long atMs, long forMs) {
        schedule.in(atMs, () -> {
            cutUntilMs = schedule.nowMs() + forMs;
            schedule.in(forMs, this::look);
        });
    }

    /** What a coordinator is configured to ask. */
    ExternalMonitoring asked(Executor process) {
        if (!watched()) {
            return world.plan()
                    .monitoringPolicy()
                    .metrics()
                    .map(policy -> metrics.asked(process, policy))
                    .orElseGet(Unmonitored::monitoring);
        }
        return new ExternalMonitoring(
                (check, timeout, answer) -> schedule.in(1 + schedule.random(LATENCY_MS), () -> {
                    CheckResult now = check.equals(SERVICE)
                            ? new CheckResult(reached(), reached() ? "" : "no connection")
                            : new CheckResult(!blocked(), blocked() ? "2 alerts fire" : "");
                    schedule.in(schedule.random(LATENCY_MS), () -> process.execute(() -> answer.accept(now)));
                }),
                Map.of(world.plan().cluster(), new ClusterChecks(Optional.of(PROBE), List.of(BLOCKER))));
    }

    private boolean reached() {
        return schedule.nowMs() >= cutUntilMs
                && world.product().nodes().stream().anyMatch(Product.Node::reached);
    }

    private boolean blocked() {
        return schedule.nowMs() < blockedUntilMs;
    }

    /** After every event, while the rollout is in progress. */
    void look() {
        if (reached() == down) {
            if (down) {
                downMs += schedule.nowMs() - sinceMs;
            } else {
                outages++;
            }
            down = !down;
            sinceMs = schedule.nowMs();
        }
    }

    /** No node goes against a blocker, and none begins when the budget is spent. */
    void committed(RolloutState before, RolloutState after, Event event) {
        metrics.committed(before, after, event);
        if (after.status() instanceof RolloutStatus.Held h) {
            holds.add(h.code());
        }
        if (!watched() || before.hop().mode() != Mode.SOFT) {
            return;
        }
        boolean takesOut = after.facts().outOfService().size()
                > before.facts().outOfService().size();
        if (takesOut
                && before.status() instanceof RolloutStatus.Held h
                && h.code().equals("BUDGET_EXCEEDED")) {
            throw new Breach("nothing begins over the budget", after.facts().outOfService() + " out of service");
        }
        boolean free = event instanceof Event.GateObserved l
                && l.checkResults().blockers().stream()
                        .map(BlockerResult::name)
                        .toList()
                        .contains(BLOCKER.name())
                && l.checkResults().blockers().stream().noneMatch(BlockerResult::blocks);
        if (takesOut && before.rollbacks().isEmpty() && !free) {
            throw new Breach("a blocker was not asked", after.facts().outOfService() + " out of service");
        }
    }

    /** The codes of all holds there were. */
    SortedSet<String> holds() {
        return holds;
    }

    /** What was measured is what was so, as exactly as it can be known. */
    void end(RolloutState rollout) {
        MonitoringPolicy o = world.plan().monitoringPolicy();
        if (!watched()) {
            return;
        }
        ProbePlan plan = o.probe().orElseThrow();
        Availability a =
                rollout.monitoring().probe().until(rollout.status().endedAt().orElseThrow(), plan);
        long trueMs = downMs + (down ? schedule.nowMs() - sinceMs : 0);
        if (outages == 0 && (a.failed() > 0 || !a.down().isZero())) {
            throw new Breach("no outage is invented", a.toString());
        }
        long apart = Math.abs(a.down().toMillis() - trueMs);
        long known = 2 * (outages + a.outages() + a.holes()) * (plan.every().toMillis() + 2 * LATENCY_MS)
                + a.unwatched().toMillis();
        if (apart > known) {
            throw new Breach(
                    "what was measured is what was so",
                    "down for " + trueMs + " ms in " + outages + " outages, known up to " + known + ": " + a);
        }
    }
}
