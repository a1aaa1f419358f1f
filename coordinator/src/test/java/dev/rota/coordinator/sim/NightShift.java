package dev.rota.coordinator.sim;

import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** What a run is about whose rollout keeps to windows: an operator applies the plan, and may freeze and stop everything for a while. */
final class NightShift {
    /** So long before an edge the world is awake again. */
    private static final Duration AWAKE = Duration.ofSeconds(20);
    /** So long after one there is something to decide, maybe by another coordinator that has to take over first. */
    private static final Duration DECIDES = Duration.ofSeconds(90);

    private final World world;
    private final Schedule schedule;
    private final Night night;
    private final Habits habits;
    private final CalendarRules rules;
    private Predicate<RolloutState> moment = r -> false;
    private Runnable happens = () -> {};
    private int requests;

    /**
     * What happens besides.
     *
     * @param troublePercent how often a coordinator is gone, or all are, within two seconds of an edge
     * @param meddles an operator adds a freeze in mid-run, and has everything stop for a while
     * @param slow every step takes nearly as long as it may
     */
    record Habits(int troublePercent, boolean meddles, boolean slow) {
        static final Habits CALM = new Habits(0, false, false);
    }

    NightShift(World world, Night night, Habits habits, boolean calm) {
        this.world = world;
        this.schedule = world.schedule();
        this.night = night;
        this.habits = habits;
        this.rules = new CalendarRules(world, night, calm && habits.troublePercent() == 0 && !habits.meddles());
    }

    /** Something happens as soon as the rollout looks like this, once. */
    void when(Predicate<RolloutState> looks, Consumer<NightShift> what) {
        moment = looks;
        happens = () -> what.accept(this);
    }

    boolean slow() {
        return habits.slow();
    }

    /** The operator applies the plan until that is granted. */
    void begin() {
        night.edges(Calendar.empty(), schedule.now()).forEach(edge -> {
            if (schedule.chance(habits.troublePercent())) {
                schedule.in(Math.max(0, until(edge) - 2_000 + schedule.random(4_000)), this::trouble);
            }
        });
        while (!world.applied()) {
            ask("apply", host -> host.operations().apply("apply", world.plan().id(), "ann"));
            pass(3_000);
        }
        if (habits.meddles()) {
            schedule.in(schedule.random(4 * 3_600_000), this::freeze);
            schedule.in(schedule.random(4 * 3_600_000), this::holdAll);
        }
    }

    private long until(Instant t) {
        return Duration.between(schedule.now(), t).toMillis();
    }

    private void pass(long ms) {
        long until = schedule.nowMs() + ms;
        while (schedule.nowMs() < until) {
            world.step();
        }
    }

    /** Something happens to a coordinator, most often the one that leads. */
    private void trouble() {
        Host host = world.hosts().stream()
                .filter(h -> h.member().leads && schedule.chance(80))
                .findFirst()
                .orElse(world.hosts().get(0));
        switch (schedule.random(4)) {
            case 0 -> world.hosts().forEach(h -> h.crash(500 + schedule.random(15_000)));
            case 1 -> host.freeze(1_000 + schedule.random(15_000));
            case 2 -> world.cluster().change(host.member());
            default -> host.crash(500 + schedule.random(15_000));
        }
    }

    /** No gate holds for so long. */
    void unhealthy(int forMs) {
        world.product().nodes().forEach(n -> world.product().unhealthy(n.name, forMs));
    }

    /** The operator adds a freeze. */
    void freeze() {
        Instant from = schedule.now().plusSeconds(schedule.random(3) * 60L);
        Freeze freeze = new Freeze(
                "f", from, from.plusSeconds(60 + schedule.random(7_200)), Scope.ALL, "incident", "ben", schedule.now());
        until("freeze", host -> host.coordinator().calendar().add("freeze", freeze, true));
    }

    /** The operator pauses, adds a freeze that begins after this many seconds, and removes it again. */
    void pauseAroundAFreeze(int beginsIn) {
        ask("pause", host -> host.operations().control("pause", world.rolloutId(), Event.Control.PAUSE, "ben"));
        schedule.in(300, () -> {
            Instant from = schedule.now().plusSeconds(beginsIn);
            Freeze freeze =
                    new Freeze("f", from, from.plusSeconds(3_600), Scope.ALL, "incident", "ben", schedule.now());
            ask("freeze", host -> host.coordinator().calendar().add("freeze", freeze, true));
        });
        schedule.in(
                1_500, () -> ask("thaw", host -> host.coordinator().calendar().removeFreeze("thaw", "f", "ben")));
    }

    /** The operator pauses just when a waiting turn no longer fits the window, before the leader's next tick notices that. */
    void pauseWhenTooLate() {
        RolloutState rollout = world.rollout();
        if (!(rollout.status() instanceof RolloutStatus.Running)) {
            return;
        }
        if (Engine.next(rollout, new Event.TimePassed(schedule.now())) instanceof Transition.Accepted a
                && a.state().status() instanceof RolloutStatus.WaitingForCalendar) {
            ask("pause", host -> host.operations().control("pause", rollout.id(), Event.Control.PAUSE, "ben"));
        } else {
            schedule.in(20, this::pauseWhenTooLate);
        }
    }

    private void holdAll() {
        until("hold", host -> host.coordinator().calendar().holdAll("hold", "incident", "ben"));
        schedule.in(
                1_000 + schedule.random(1_200_000),
                () -> until("release", host -> host.coordinator().calendar().releaseAll("release", "ben")));
    }

    /** Asks again and again until it is granted. */
    private void until(String request, Function<Host, CompletableFuture<?>> call) {
        if (!world.committed().requests().containsKey(request)
                && !world.rollout().status().ended()) {
            ask(request, call);
            schedule.in(3_000, () -> until(request, call));
        }
    }

    private void ask(String what, Function<Host, CompletableFuture<?>> call) {
        Host host = world.hosts().stream()
                .filter(h -> h.member().leads)
                .findFirst()
                .orElse(world.hosts().get(requests++ % world.hosts().size()));
        host.run(host.life(), () -> {
            var unused = call.apply(host).whenComplete((done, failure) -> {
                Throwable cause = failure instanceof CompletionException e ? e.getCause() : failure;
                world.trace(() -> what + ": " + (cause == null ? "granted" : cause.getMessage()));
                if (cause != null && !(cause instanceof Refusal r && r.kind() == Refusal.Kind.UNAVAILABLE)) {
                    throw new Breach("operations", what + ": " + cause);
                }
            });
        });
    }

    void committed(RolloutState before, RolloutState after, Event event) {
        rules.committed(before, after, event);
        if (moment.test(after)) {
            moment = r -> false;
            happens.run();
        }
    }

    /** Days in which a rollout only waits are left out. */
    void idle() {
        if (!(world.rollout().status() instanceof RolloutStatus.WaitingForCalendar) || !world.quiet()) {
            return;
        }
        Instant now = schedule.now();
        night.nextEdge(world.committed().calendar(), now.minus(DECIDES))
                .filter(edge -> edge.isAfter(now.plus(AWAKE.multipliedBy(2))))
                .ifPresent(edge -> schedule.skip(schedule.nowMs() + until(edge.minus(AWAKE))));
    }
}
