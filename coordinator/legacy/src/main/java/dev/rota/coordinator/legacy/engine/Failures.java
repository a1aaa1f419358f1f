package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.plan.FailurePolicy;
import dev.rota.coordinator.legacy.state.NodeState.Stuck;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import dev.rota.coordinator.legacy.state.RolloutStatus.Held;
import dev.rota.coordinator.legacy.state.RolloutStatus.Stopping;
import dev.rota.coordinator.legacy.state.Turnback;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

final class Failures {
    private static final Set<String> MAY_PASS = Set.of(
            "EXIT_STATUS",
            "UNEXPECTED_OUTPUT",
            "HTTP_STATUS",
            "NOT_PROVEN",
            "TIMED_OUT",
            "COMMAND_LOST",
            "CHANGED",
            "IO_ERROR",
            "BUSY");

    private Failures() {}

    static boolean mayPass(String hold, String code) {
        return hold.equals("STEP_TIMED_OUT") || MAY_PASS.contains(code);
    }

    static RolloutState failed(RolloutState s, String node, Stuck stuck, Held held, boolean mayPass, Instant now) {
        FailurePolicy policy = s.plan().policy().failure();
        if (s.back().containsKey(node)) {
            return hold(s.with(node, stuck), held);
        }
        int tries = s.attempts(node, stuck.phase()) - s.attemptsBefore(s.batch(), node, stuck.phase());
        int used = Math.max(0, tries - 1);
        if (mayPass && used < policy.retries()) {
            return s.with(node, stuck.retryAt(now.plus(pause(policy, used)), held.sentence()));
        }
        if (policy.then() == FailurePolicy.Then.HOLD || Budgets.spent(s)) {
            return hold(s.with(node, stuck), held);
        }
        return WayBackFrom.obstacle(s, node)
                .map(why -> hold(s.with(node, stuck), with(held, "no rollback by policy: " + why)))
                .orElseGet(() -> turnedBack(
                        s,
                        node,
                        stuck,
                        RolloutStatus.RolledBack.BY_POLICY,
                        held.sentence(),
                        policy.then() == FailurePolicy.Then.ROLLBACK_ALL,
                        now));
    }

    static RolloutState turnedBack(
            RolloutState s, String node, Stuck stuck, String by, String why, boolean all, Instant now) {
        Turnback turnback = new Turnback(by, now, why, all, WayBackFrom.steps(s, node));
        return s.turned(node, turnback).with(s.facts().turnedBack(node)).with(node, stuck.turnBack());
    }

    static RolloutState hold(RolloutState s, Held held) {
        if (s.status() instanceof Held before) {
            return Budgets.spent(s) ? s.with(held.with(before.asked())) : s;
        }
        return s.with(held.with(s.status() instanceof Stopping st ? Optional.of(st) : Optional.empty()));
    }

    private static Duration pause(FailurePolicy policy, int used) {
        Duration doubled = policy.backoff().multipliedBy(1L << used);
        return doubled.compareTo(FailurePolicy.MAX_PAUSE) < 0 ? doubled : FailurePolicy.MAX_PAUSE;
    }

    private static Held with(Held held, String line) {
        List<String> evidence = new ArrayList<>(held.evidence());
        evidence.add(line);
        return new Held(held.code(), held.node(), held.phase(), held.sentence(), evidence, held.since());
    }
}
