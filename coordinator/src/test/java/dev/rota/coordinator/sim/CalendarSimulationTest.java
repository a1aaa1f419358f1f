package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.engine.CalendarTable;
import dev.rota.coordinator.rollout.engine.TransitionTable;
import dev.rota.coordinator.rollout.engine.TransitionTable.Edge;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans that are carried out in windows: nothing begins outside of one or in a freeze, none is missed, and nothing is left half done. */
class CalendarSimulationTest {
    private static final List<AtClose> AT_CLOSE = List.of(AtClose.values());
    private static final int SEEDS = 600;
    /** So many take every transition there is; fewer not those that need a freeze to end in the right hour. */
    private static final int ALL_SEEN = 10_000;

    private static final int MOST_FAULTS = 6;
    private static final int LAST_LINES = 80;
    private static final Operator.Habits CALM = Operator.Habits.CALM;

    private final Set<Edge> taken = new ConcurrentSkipListSet<>();

    /** {@code -Dgroups=soak -Dsim.night=N} repeats one plan and prints all that happens. */
    @Test
    @Tag("soak")
    void noPlanLeavesItsWindows() {
        Long one = Long.getLong("sim.night");
        if (one != null) {
            run(one, Integer.MAX_VALUE).forEach(System.out::println);
            return;
        }
        check(Runs.sample(Runs.seeds(SEEDS)));
        rareMoments(1);
        onlyTransitionsOfTheTablesAreTaken();
    }

    /** {@code -Dsim.nights=10000} runs that many plans. */
    @Test
    @Tag("core")
    void noPlanLeavesItsWindowsAndEveryTransitionIsTaken() {
        check(Runs.seeds(Integer.getInteger("sim.nights", SEEDS)));
        for (long seed = 1; seed <= 10; seed++) {
            rareMoments(seed);
        }
        everyTransitionIsTaken();
    }

    private void check(List<Long> seeds) {
        Runs.inParallel("in windows", seeds, seed -> {
            run(seed, LAST_LINES);
            return "";
        });
    }

    /** What chance finds too seldom. */
    private void rareMoments(long seed) {
        Night whole = Night.daily(Situation.T0, Duration.ofHours(2));
        Nights soft = Nights.soft().at(AtClose.FINISH);
        Consumer<NightShift> freeze = n -> {
            n.unhealthy(5_000);
            n.freeze();
        };
        rareMoment(soft, whole, CALM, seed, Map.of(), CalendarSimulationTest::gateOpens, freeze);
        for (Operator.Habits operator : List.of(CALM, Operator.Habits.BACKWARDS)) {
            rareMoment(
                    soft,
                    whole,
                    operator,
                    seed,
                    Map.of(new StepKey("chat-1", "n1", Phase.BACKUP, 1), Fault.FAILS_BEFORE_EFFECT),
                    r -> r.status() instanceof RolloutStatus.Held,
                    freeze);
        }
        for (AtClose atClose : AtClose.values()) {
            rareMoment(Nights.soft().at(atClose), whole, CALM, seed, Map.of(), r -> works(r, Phase.INSTALL), freeze);
        }
        rareMoment(
                Nights.beside().at(AtClose.FINISH), whole, CALM, seed, Map.of(), r -> works(r, Phase.ANNOUNCE), freeze);
        for (int beginsIn : List.of(0, 20)) {
            rareMoment(soft, whole, CALM, seed, Map.of(), CalendarSimulationTest::gateOpens, n -> {
                n.unhealthy(5_000);
                n.pauseAroundAFreeze(beginsIn);
            });
        }
        Night tight = Night.daily(Situation.T0.plus(Duration.ofMinutes(1)), soft.least());
        for (Operator.Habits operator : List.of(CALM, new Operator.Habits(100, 0, 0))) {
            rareMoment(
                    soft, tight, operator, seed, Map.of(), CalendarSimulationTest::gateOpens, n -> n.unhealthy(20_000));
        }
        rareMoment(soft, tight, CALM, seed, Map.of(), CalendarSimulationTest::gateOpens, n -> {
            n.unhealthy(20_000);
            n.pauseWhenTooLate();
        });
        rareMoment(
                Nights.undoing().at(AtClose.FINISH),
                whole,
                new Operator.Habits(0, 15, 0),
                seed,
                Map.of(),
                r -> works(r, Phase.STOP),
                freeze);
    }

    private static boolean gateOpens(RolloutState r) {
        return r.node("n1") instanceof Gating g && g.purpose() == GatePurpose.TAKE_OUT;
    }

    private static boolean works(RolloutState r, Phase phase) {
        return r.node("n1") instanceof Working w && w.phase() == phase;
    }

    private void rareMoment(
            Nights plan,
            Night night,
            Operator.Habits operator,
            long seed,
            Map<StepKey, Fault> faults,
            Predicate<RolloutState> moment,
            Consumer<NightShift> what) {
        Scenario s = plan.in(night);
        World world = new World(s, seed, c -> Chaos.at(s.plan().mode(), c, faults), Set.of(), operator)
                .at(night, NightShift.Habits.CALM, false)
                .when(moment, what);
        world.run();
        taken.addAll(world.taken());
    }

    private static SortedSet<Edge> calendarTable() {
        SortedSet<Edge> added = new TreeSet<>(CalendarTable.ofNodes());
        added.addAll(CalendarTable.ofRollouts());
        return added;
    }

    private void onlyTransitionsOfTheTablesAreTaken() {
        SortedSet<Edge> strange = new TreeSet<>(taken);
        strange.removeAll(calendarTable());
        strange.removeAll(TransitionTable.ofNodes());
        strange.removeAll(TransitionTable.ofRollouts());
        assertThat(strange)
                .as("transitions that are taken and missing in the table")
                .isEmpty();
    }

    private void everyTransitionIsTaken() {
        onlyTransitionsOfTheTablesAreTaken();
        SortedSet<Edge> added = calendarTable();
        if (Integer.getInteger("sim.nights", SEEDS) < ALL_SEEN) {
            added.removeIf(e -> e.event().equals(CalendarTable.OTHERWISE));
        }
        added.removeAll(taken);
        assertThat(added).as("transitions of the table that no run takes").isEmpty();
    }

    /** A third goes well, in another one coordinators are gone at the edges of windows, in the last all goes wrong that can. */
    private List<String> run(long seed, int lastLines) {
        Random random = new Random(seed);
        boolean calm = seed % 3 == 0;
        int faults = seed % 3 == 1 ? 0 : calm ? 0 : random.nextInt(MOST_FAULTS + 1);
        Then then = random.nextInt(3) == 0 ? Then.ROLLBACK_NODE : Then.HOLD;
        Nights plan = Nights.random(random).at(AT_CLOSE.get(random.nextInt(AT_CLOSE.size())));
        Nights bound = calm ? plan : plan.with(then);
        Night night = Night.random(random, bound.least());
        Scenario s = bound.in(night);
        Operator.Habits operator = new Operator.Habits(faults > 0 ? 5 : 0, faults > 0 && seed % 5 == 0 ? 3 : 0, 40);
        NightShift.Habits habits = new NightShift.Habits(calm ? 0 : 60, seed % 3 == 2, random.nextBoolean());
        World world = new World(
                        s, seed, schedule -> Chaos.random(s.plan().mode(), schedule, faults), Set.of(), operator)
                .at(night, habits, faults == 0);
        try {
            List<String> trace = world.run();
            taken.addAll(world.taken());
            if (calm) {
                assertThat(world.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
            }
            return trace;
        } catch (RuntimeException | AssertionError e) {
            List<String> lines = world.lines();
            throw new AssertionError(
                    e.getMessage() + "\nin " + s.name() + ", " + night.windows()
                            + "; to repeat it: -Dgroups=soak -Dsim.night=" + seed
                            + "\n"
                            + String.join("\n", lines.subList(Math.max(0, lines.size() - lastLines), lines.size())),
                    e);
        }
    }
}
