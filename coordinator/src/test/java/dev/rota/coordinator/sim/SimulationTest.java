package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.engine.CalendarTable;
import dev.rota.coordinator.rollout.engine.TransitionTable;
import dev.rota.coordinator.rollout.engine.TransitionTable.Edge;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeds: whatever goes wrong, no rule is broken and the rollout ends as it should once the causes are removed. */
class SimulationTest {
    private static final int SEEDS = 2000;
    /** Every so many seeds one is run twice. */
    private static final int ONCE_MORE = 4;

    private static final int MOST_FAULTS = 12;
    private static final int LAST_LINES = 60;
    /** Of the seeds that are watched from outside. */
    private static final int WATCHED = 400;

    private static final List<Scenario> SCENARIOS = IntStream.rangeClosed(2, 5)
            .mapToObj(Scenario::all)
            .flatMap(List::stream)
            .toList();

    /** Transitions that no run takes, and why. */
    private static final Map<String, String> NOT_TAKEN = Map.of();

    private final Set<Edge> taken = new ConcurrentSkipListSet<>();

    /** {@code -Dsim.seed=N} repeats one seed and prints all that happens, {@code -Dsim.seeds=N} runs more of them. */
    @Test
    void noSampledSeedBreaksARule() {
        Long one = Long.getLong("sim.seed");
        if (one != null) {
            run(one, Integer.MAX_VALUE).forEach(System.out::println);
            return;
        }
        Integer count = Integer.getInteger("sim.seeds");
        check(count == null ? Runs.sample(Runs.seeds(SEEDS)) : Runs.seeds(count));
        rareMoments(1);
        onlyTransitionsOfTheTableAreTaken();
    }

    /** Otherwise the operator could end a run before it reaches the fault that it is about. */
    @Test
    void withoutFaultsNoStepFails() {
        for (Scenario s : Scenario.all(2)) {
            World world = new World(
                    s, 1, schedule -> Chaos.random(s.plan().mode(), schedule, 0), Set.of(), Operator.Habits.CALM);

            assertThat(world.run()).as(s.name()).noneMatch(line -> line.contains("FAILED"));
        }
    }

    @Test
    @Tag("core")
    void noSeedBreaksARuleAndEveryTransitionIsTaken() {
        check(Runs.seeds(SEEDS));
        inParallel("rare moments", LongStream.rangeClosed(1, 20), this::rareMoments);
        inParallel("watched from outside", LongStream.rangeClosed(1, WATCHED), seed -> {
            World world = WatchedTest.world(seed);
            world.run();
            taken.addAll(world.taken());
        });
        inParallel("over the budget", LongStream.iterate(100, ms -> ms < 20_000, ms -> ms + 300), this::overTheBudget);
        inParallel(
                "paused while all fail",
                LongStream.rangeClosed(41, 100),
                seed -> pausedWhileAllFail(Fault.REFUSED, seed));
        everyTransitionIsTaken();
    }

    private void check(List<Long> seeds) {
        // Some twice, far apart from each other: what happens depends on nothing else.
        List<Long> again = seeds.stream().filter(seed -> seed % ONCE_MORE == 0).toList();
        List<Long> all = Stream.concat(seeds.stream(), again.stream()).toList();
        List<String> traces = Runs.inParallel("simulation", all, seed -> String.join("\n", run(seed, LAST_LINES)));
        for (int i = 0; i < again.size(); i++) {
            assertThat(traces.get(seeds.size() + i))
                    .as("seed %d, run twice", again.get(i))
                    .isEqualTo(traces.get(seeds.indexOf(again.get(i))));
        }
    }

    private static void inParallel(String name, LongStream seeds, LongConsumer run) {
        Runs.inParallel(name, seeds.boxed().toList(), seed -> {
            run.accept(seed);
            return "";
        });
    }

    /** Nobody reaches the service for a while, in every part of a rollout. */
    private void overTheBudget(long atMs) {
        List<String> kinds = List.of("soft-2", "soft-stay-2", "soft-manual-2", "shrink-2");
        for (Scenario s : Scenario.all(2)) {
            if (kinds.contains(s.name())) {
                for (Operator.Habits habits : List.of(Operator.Habits.CALM, new Operator.Habits(10, 20, 0))) {
                    World world = WatchedTest.away(s, atMs, habits);
                    world.run();
                    taken.addAll(world.taken());
                }
            }
        }
    }

    /** Failures that come at a moment chance finds too seldom. */
    private void rareMoments(long seed) {
        Scenario soft = Scenario.all(3).get(0);
        StepKey check = new StepKey(World.ROLLOUT, "n2", Phase.CHECK, 1);
        rareMoment(
                soft.with(2, FailurePolicy.Then.HOLD),
                Map.of(
                        new StepKey(World.ROLLOUT, "n1", Phase.STAGE, 1), Fault.FAILS_BEFORE_EFFECT,
                        new StepKey(World.ROLLOUT, "n2", Phase.STAGE, 1), Fault.REFUSED),
                Operator.Habits.CALM,
                seed);
        rareMoment(soft, Map.of(check, Fault.REFUSED), Operator.Habits.BACKWARDS, seed);
        rareMoment(
                soft.with(0, FailurePolicy.Then.ROLLBACK_NODE),
                Map.of(new StepKey(World.ROLLOUT, "n1", Phase.LEAVE, 1), Fault.TIMES_OUT_AFTER_EFFECT),
                Operator.Habits.CALM,
                seed);
        rareMoment(
                Scenario.undoing().get(0),
                Map.of(new StepKey(World.ROLLOUT, "n2", Phase.INSTALL, 1), Fault.FAILS_BEFORE_EFFECT),
                new Operator.Habits(0, 5, 0),
                seed);
        rareMoment(
                Scenario.beside("n1", "n2", "n3"),
                Map.of(
                        new StepKey(World.ROLLOUT, "n2", Phase.STOP, 1), Fault.FAILS_BEFORE_EFFECT,
                        new StepKey(World.ROLLOUT, "n3", Phase.BACKUP, 1), Fault.TIMES_OUT_AFTER_EFFECT),
                new Operator.Habits(0, 0, 60),
                seed);
        rareMoment(
                Scenario.all(3).stream()
                        .filter(s -> s.name().startsWith("soft-manual"))
                        .findFirst()
                        .orElseThrow(),
                Stream.of("n1", "n2", "n3")
                        .collect(Collectors.toMap(
                                n -> new StepKey(World.ROLLOUT, n, Phase.CHECK, 1), n -> Fault.REFUSED)),
                Operator.Habits.BACKWARDS,
                seed);
        rareMoment(
                Scenario.beside("n1", "n2", "n3"),
                Map.of(new StepKey(World.ROLLOUT, "n2", Phase.DRAIN, 1), Fault.FAILS_BEFORE_EFFECT),
                Operator.Habits.BACKWARDS,
                seed);
        allSkipped(seed);
        besideAnother(seed);
        timedAnswers(seed);
        endsEarly(seed);
        refusedAnywhere(seed);
        for (Fault f : List.of(
                Fault.FAILS_BEFORE_EFFECT,
                Fault.REFUSED,
                Fault.TIMES_OUT_AFTER_EFFECT,
                Fault.AGENT_GONE_BEFORE_EFFECT)) {
            pausedWhileAllFail(f, seed);
            undoFails(f, seed);
        }
    }

    private void allSkipped(long seed) {
        for (Scenario s : Scenario.skippable()) {
            for (List<String> failing : List.of(List.of("n1"), List.of("n1", "n2"))) {
                rareMoment(
                        s,
                        failing.stream()
                                .collect(Collectors.toMap(
                                        n -> new StepKey(World.ROLLOUT, n, Phase.CHECK, 1),
                                        n -> Fault.FAILS_BEFORE_EFFECT)),
                        Operator.Habits.BACKWARDS,
                        seed);
            }
        }
    }

    /** Transitions that need an answer or an outage at one particular moment. */
    private void timedAnswers(long seed) {
        for (String node : List.of("n1", "n2")) {
            World world = world(
                    Scenario.all(2).get(0),
                    Map.of(new StepKey(World.ROLLOUT, node, Phase.CHECK, 1), Fault.FAILS_BEFORE_EFFECT),
                    Operator.Habits.CALM,
                    seed);
            once(
                    world,
                    r -> r.node(node) instanceof NodeState.Working w && w.phase() == Phase.CHECK,
                    () -> send(world, Control.ABORT));
            once(world, r -> r.status() instanceof RolloutStatus.Held, () -> send(world, Control.SKIP));
            world.run();
            taken.addAll(world.taken());
        }
        Scenario beside = Scenario.beside("n1", "n2", "n3");
        for (Control control : List.of(Control.ROLLBACK, Control.ROLLBACK_ALL)) {
            World world = world(
                    beside,
                    Map.of(
                            new StepKey(World.ROLLOUT, "n2", Phase.JOIN, 1), Fault.AGENT_GONE_BEFORE_EFFECT,
                            new StepKey(World.ROLLOUT, "n3", Phase.JOIN, 1), Fault.CLAIMS_EFFECT),
                    Operator.Habits.CALM,
                    seed);
            once(world, r -> r.status() instanceof RolloutStatus.Held, () -> send(world, control));
            world.run();
            taken.addAll(world.taken());
        }
    }

    private static void once(World world, Predicate<RolloutState> moment, Runnable action) {
        world.schedule().in(100, () -> {
            if (moment.test(world.rollout())) {
                action.run();
            } else if (!world.rollout().status().ended()) {
                once(world, moment, action);
            }
        });
    }

    private static void send(World world, Control control) {
        world.hosts()
                .forEach(host -> host.run(host.life(), () -> {
                    var unused = host.operations().control(control.name(), World.ROLLOUT, control, "ben");
                }));
    }

    /** n2 or n3 goes back by policy while the other is in its turn, too. */
    private void besideAnother(long seed) {
        Scenario beside = Scenario.beside("n1", "n2", "n3");
        Scenario back = beside.with(0, FailurePolicy.Then.ROLLBACK_NODE);
        StepKey stop = new StepKey(World.ROLLOUT, "n2", Phase.STOP, 1);
        StepKey drain = new StepKey(World.ROLLOUT, "n3", Phase.DRAIN, 1);
        rareMoment(
                back,
                Map.of(stop, Fault.FAILS_BEFORE_EFFECT, drain, Fault.AGENT_CRASHES_BEFORE_EFFECT),
                Operator.Habits.CALM,
                seed);
        rareMoment(
                back,
                Map.of(
                        new StepKey(World.ROLLOUT, "n2", Phase.JOIN, 1), Fault.AGENT_GONE_BEFORE_EFFECT,
                        new StepKey(World.ROLLOUT, "n3", Phase.JOIN, 1), Fault.CLAIMS_EFFECT),
                Operator.Habits.CALM,
                seed);
    }

    /** All is left out, or the operator ends it while it waits or while a step is in progress. */
    private void endsEarly(long seed) {
        Scenario canary = Scenario.all(3).stream()
                .filter(s -> s.name().startsWith("soft-canary"))
                .findFirst()
                .orElseThrow();
        Map<StepKey, Fault> refused = new HashMap<>();
        canary.plan()
                .members()
                .forEach(m -> refused.put(new StepKey(World.ROLLOUT, m.node(), Phase.CHECK, 1), Fault.REFUSED));
        rareMoment(canary, refused, Operator.Habits.BACKWARDS, seed);
        Scenario announced = Scenario.undoing().get(0);
        rareMoment(announced, Map.of(), new Operator.Habits(30, 30, 0), seed);
        rareMoment(
                announced,
                Map.of(
                        new StepKey(World.ROLLOUT, "n1", Phase.CHECK, 1), Fault.AGENT_GONE_BEFORE_EFFECT,
                        new StepKey(World.ROLLOUT, "n2", Phase.CHECK, 1), Fault.REFUSED),
                new Operator.Habits(0, 90, 0),
                seed);
    }

    /** A step of a turn is refused, whichever it is, and the node goes back by policy. */
    private void refusedAnywhere(long seed) {
        for (Phase phase : List.of(Phase.LEAVE, Phase.STOP, Phase.START, Phase.JOIN, Phase.UNDRAIN)) {
            rareMoment(
                    Scenario.all(3).get(0).with(0, FailurePolicy.Then.ROLLBACK_NODE),
                    Map.of(new StepKey(World.ROLLOUT, "n2", phase, 1), Fault.REFUSED),
                    Operator.Habits.CALM,
                    seed);
        }
    }

    private void pausedWhileAllFail(Fault fault, long seed) {
        rareMoment(
                Scenario.all(3).get(0).with(0, FailurePolicy.Then.ROLLBACK_NODE),
                List.of("n1", "n2", "n3").stream()
                        .collect(Collectors.toMap(n -> new StepKey(World.ROLLOUT, n, Phase.CHECK, 1), n -> fault)),
                new Operator.Habits(100, 0, 0),
                seed);
    }

    /** What is undone at the end of a rollback, or of an abort, fails on every node: the rollout ends all the same. */
    private void undoFails(Fault f, long seed) {
        Scenario announced = Scenario.undoing().get(0);
        Map<StepKey, Fault> faults = new HashMap<>();
        for (Plan.Member m : announced.plan().members()) {
            faults.put(new StepKey(World.ROLLOUT, m.node(), Phase.CHECK, 2), f);
            faults.put(new StepKey(World.ROLLOUT, m.node(), Phase.ANNOUNCE, 2), f);
        }
        rareMoment(announced, faults, new Operator.Habits(0, 50, 0), seed);
        faults.put(new StepKey(World.ROLLOUT, "n1", Phase.STOP, 1), Fault.FAILS_BEFORE_EFFECT);
        Scenario back = announced.with(0, FailurePolicy.Then.ROLLBACK_NODE);
        rareMoment(back, faults, Operator.Habits.CALM, seed);
        rareMoment(back, faults, new Operator.Habits(100, 0, 0), seed);
    }

    private void rareMoment(Scenario s, Map<StepKey, Fault> faults, Operator.Habits habits, long seed) {
        World world = world(s, faults, habits, seed);
        world.run();
        taken.addAll(world.taken());
    }

    private static World world(Scenario s, Map<StepKey, Fault> faults, Operator.Habits habits, long seed) {
        return new World(s, seed, schedule -> Chaos.at(s.plan().mode(), schedule, faults), Set.of(), habits);
    }

    private static SortedSet<Edge> table() {
        SortedSet<Edge> table = new TreeSet<>(TransitionTable.ofNodes());
        table.addAll(TransitionTable.ofRollouts());
        return table;
    }

    private void onlyTransitionsOfTheTableAreTaken() {
        SortedSet<Edge> strange = new TreeSet<>(taken);
        strange.removeAll(table());
        // A rollout whose requirements cannot be checked waits as it does for the calendar.
        strange.removeAll(CalendarTable.ofNodes());
        strange.removeAll(CalendarTable.ofRollouts());
        assertThat(strange)
                .as("transitions that are taken and missing in the table")
                .isEmpty();
    }

    private void everyTransitionIsTaken() {
        onlyTransitionsOfTheTableAreTaken();
        SortedSet<String> missing = new TreeSet<>();
        table().stream().filter(e -> !taken.contains(e)).forEach(e -> missing.add(e.toString()));
        assertThat(missing).as("transitions of the table that no run takes").isEqualTo(NOT_TAKEN.keySet());
    }

    private List<String> run(long seed, int lastLines) {
        Scenario scenario = SCENARIOS.get((int) (seed % SCENARIOS.size()));
        Scenario s = withOptions(scenario, seed);
        int faults = (int) (seed / SCENARIOS.size() % (MOST_FAULTS + 1));
        Operator.Habits habits =
                new Operator.Habits(seed % 3 == 0 ? 10 : 0, seed % 7 == 0 ? 5 : 0, seed % 5 < 2 ? 70 : 0);
        World world = new World(s, seed, schedule -> Chaos.random(s.plan().mode(), schedule, faults), Set.of(), habits);
        try {
            List<String> trace = world.run();
            taken.addAll(world.taken());
            return trace;
        } catch (RuntimeException | AssertionError e) {
            List<String> lines = world.lines();
            throw new AssertionError(
                    e.getMessage() + "\nin " + s.name() + " with " + faults + " faults; to repeat it:\n" + command(seed)
                            + "\n"
                            + String.join("\n", lines.subList(Math.max(0, lines.size() - lastLines), lines.size())),
                    e);
        }
    }

    private static Scenario withOptions(Scenario scenario, long seed) {
        if (scenario.plan().mode() != Mode.SOFT || seed % 5 < 3) {
            return scenario;
        } else if (seed % 5 == 4) {
            return scenario.with(2, FailurePolicy.Then.HOLD);
        }
        return scenario.with(
                (int) (seed / 5 % 2),
                seed / 5 % 3 == 0 ? FailurePolicy.Then.ROLLBACK_ALL : FailurePolicy.Then.ROLLBACK_NODE);
    }

    private static String command(long seed) {
        return "./mvnw -pl coordinator -am test -Dtest=SimulationTest -Dsim.seed=" + seed
                + " -Dsurefire.failIfNoSpecifiedTests=false";
    }
}
