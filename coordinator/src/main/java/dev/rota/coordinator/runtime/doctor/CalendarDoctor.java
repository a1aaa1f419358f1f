package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.DurationText;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Diagnoses calendar problems and clock skew. */
public record CalendarDoctor(StateReader state, CoordinatorMembers members, Clock clock, ClockSkewMonitor clocks) {
    /** A global pause that lasts longer has probably been forgotten. */
    private static final Duration FORGOTTEN = Duration.ofDays(1);

    /** The codes of waits that only an operator can end. */
    private static final Set<String> NEED_AN_OPERATOR =
            Set.of(CalendarAdmission.STALE_PLAN, CalendarAdmission.NO_WINDOW);

    /** The findings that concern no particular cluster. */
    public List<Finding> general() {
        Calendar calendar = state.get().calendar();
        Instant now = clock.now();
        List<Finding> all = new ArrayList<>();
        calendar.globalPause()
                .filter(s -> s.at().plus(FORGOTTEN).isBefore(now))
                .ifPresent(s -> all.add(new Finding(
                                "",
                                CalendarAdmission.ALL_HELD,
                                s.by() + " paused all rollouts: " + s.reason(),
                                "rota hold --release")
                        .withSince(s.at())));
        calendar.windows().values().forEach(w -> window(w, now).ifPresent(all::add));
        ClockSkewMonitor.Verdict verdict = clocks.verdict();
        verdict.own()
                .ifPresent(ahead -> all.add(clock(
                        "",
                        "",
                        "the clock of coordinator " + members.own(),
                        ahead,
                        "nothing bound to a window can start")));
        verdict.jump().ifPresent(j -> all.add(jumped(j)));
        verdict.others().stream()
                .filter(o -> !o.agent())
                .forEach(o -> all.add(clock(
                        "",
                        "",
                        "the clock of coordinator " + o.name(),
                        o.ahead(),
                        "it cannot act as leader until this is corrected")));
        return List.copyOf(all);
    }

    private Finding jumped(ClockSkewMonitor.Jump jump) {
        return new Finding(
                        "",
                        DiagnosticCode.CLOCK_JUMPED,
                        "the clock of coordinator " + members.own() + " jumped "
                                + (jump.by().isNegative() ? "back" : "forward") + " by "
                                + DurationText.text(jump.by().abs()) + "; a window may have opened or closed unnoticed",
                        "check the next openings (rota windows preview) and the host's time service (timedatectl)")
                .withSince(jump.at());
    }

    private static Optional<Finding> window(Window w, Instant now) {
        Optional<String> problem = Openings.problem(w);
        if (problem.isPresent()) {
            return Optional.of(new Finding(
                    "",
                    RefusalCode.WINDOW_BROKEN,
                    "window " + w.name() + " never opens: " + problem.get(),
                    "correct it: rota windows add " + w.name() + " --replace ..."));
        }
        return Openings.after(w, now).hasNext()
                ? Optional.empty()
                : Optional.of(new Finding(
                        "",
                        RefusalCode.WINDOW_OVER,
                        "window " + w.name() + " will not open again",
                        "rota windows remove " + w.name()));
    }

    /** The findings for a cluster and its nodes. */
    public List<Finding> cluster(Inventory.Cluster cluster) {
        List<Finding> all = new ArrayList<>();
        state.get().active(cluster.name()).flatMap(CalendarDoctor::stuck).ifPresent(all::add);
        clocks.verdict().others().stream()
                .filter(o -> o.agent() && cluster.nodeNames().contains(o.name()))
                .forEach(o -> all.add(clock(
                        cluster.name(), o.name(), "the clock of node " + o.name(), o.ahead(), "this blocks nothing")));
        return List.copyOf(all);
    }

    /** Reports a rollout that waits for the calendar and cannot continue without an operator. */
    private static Optional<Finding> stuck(RolloutState r) {
        return r.status() instanceof RolloutStatus.WaitingForCalendar b && NEED_AN_OPERATOR.contains(b.code())
                ? Optional.of(new Finding(
                                r.plan().cluster(),
                                b.code(),
                                "rollout " + r.id() + " cannot continue: " + b.sentence(),
                                "rota why " + r.id())
                        .withSince(b.since())
                        .withRollout(r.id()))
                : Optional.empty();
    }

    private static Finding clock(String cluster, String node, String whose, Duration ahead, String therefore) {
        return new Finding(
                        cluster,
                        CalendarAdmission.CLOCK_SKEW,
                        whose + " is " + DurationText.text(ahead.abs()) + " "
                                + (ahead.isNegative() ? "behind" : "ahead of") + " the others; " + therefore,
                        "correct the clock on that host and check its time service (timedatectl)")
                .withNode(node);
    }
}
