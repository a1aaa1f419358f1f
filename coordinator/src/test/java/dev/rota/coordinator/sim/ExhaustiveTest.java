package dev.rota.coordinator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The small scope as a whole: three nodes, every step and gate, every fault, one at a time. By default the four basic layouts; all of
 * them with {@code -Dsim.scope=all}.
 */
class ExhaustiveTest {
    private static final int BASIC_LAYOUTS = 4;
    /** A prime above the number of faults, so that the sample moves through steps and faults alike. */
    private static final int SAMPLE_EVERY = 67;

    record Case(Scenario scenario, StepKey key, Fault fault, Operator.Habits habits) {
        String broken() {
            Plan plan = scenario.plan();
            World world = new World(scenario, 7, s -> Chaos.at(plan.mode(), s, key, fault), Set.of(), habits);
            try {
                world.run();
                return "";
            } catch (RuntimeException e) {
                return scenario.name() + " " + key + " " + fault + ": " + e.getMessage() + "\n  "
                        + String.join("\n  ", world.lines());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("matrices")
    @Tag("soak")
    void sampledFaultsEndWell(List<Case> matrix) {
        assertThat(broken(Runs.sample(matrix, SAMPLE_EVERY))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("matrices")
    @Tag("core")
    void everyFaultAtEveryStepEndsWell(List<Case> matrix) {
        assertThat(broken(matrix)).isEmpty();
    }

    /** The abort leaves n2 and n3 on different versions, both with a pending leave, so they need a repair each. */
    @Test
    void twoNodesWithAPendingLeaveCanBeRepaired() {
        List<Case> cases = cases(Scenario.beside("n1", "n2", "n3"), new Operator.Habits(0, 20, 0))
                .filter(c -> c.key().equals(new StepKey(World.ROLLOUT, "n2", Phase.LEAVE, 1)))
                .toList();

        assertThat(cases).isNotEmpty();
        assertThat(broken(cases)).isEmpty();
    }

    static Stream<Named<List<Case>>> matrices() {
        Stream<Scenario> layouts = "all".equals(System.getProperty("sim.scope"))
                ? Scenario.all(3).stream()
                : Stream.concat(
                        Scenario.all(3).stream().limit(BASIC_LAYOUTS), Stream.of(Scenario.beside("n1", "n2", "n3")));
        List<Scenario> backwards = Scenario.backwards();
        List<Scenario> undoing = Scenario.undoing();
        return Stream.of(
                matrix("retry", layouts, Operator.Habits.CALM),
                matrix("rollback", backwards.stream(), Operator.Habits.BACKWARDS),
                matrix("compensations", undoing.stream(), Operator.Habits.CALM),
                matrix("abort", Stream.concat(undoing.stream(), backwards.stream()), new Operator.Habits(0, 20, 0)));
    }

    private static Named<List<Case>> matrix(String name, Stream<Scenario> scenarios, Operator.Habits habits) {
        return Named.of(name, scenarios.flatMap(s -> cases(s, habits)).toList());
    }

    private static List<String> broken(List<Case> cases) {
        return Runs.inParallel("exhaustive", cases, Case::broken).stream()
                .filter(b -> !b.isEmpty())
                .toList();
    }

    private static Stream<Case> cases(Scenario s, Operator.Habits habits) {
        Stream<Case> faults = steps(s.plan()).entrySet().stream()
                .flatMap(e -> Stream.of(Fault.values())
                        .filter(f -> f == Fault.LEADER_CRASHES_IN_GATE
                                ? gated(e.getKey().phase())
                                : e.getValue())
                        .filter(f -> f != Fault.NONE)
                        .map(f -> new Case(s, e.getKey(), f, habits)));
        StepKey any = steps(s.plan()).keySet().iterator().next();
        return Stream.concat(Stream.of(new Case(s, any, Fault.NONE, habits)), faults);
    }

    private static boolean gated(Phase phase) {
        return Set.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.JOIN, Phase.VERIFY)
                .contains(phase);
    }

    /**
     * The steps, and whether an agent has something to do in them. Where nothing fails, the attempts of a phase are its hops; if it is
     * undone, there are two in each.
     */
    private static Map<StepKey, Boolean> steps(Plan plan) {
        Map<StepKey, Boolean> keys = new LinkedHashMap<>();
        List<Plan.Batch> batches = new ArrayList<>(plan.batches());
        for (int i = 0; i < batches.size(); i++) {
            int hop = plan.hops().indexOf(plan.hopOf(i)) + 1;
            for (Plan.Lane l : batches.get(i).lanes()) {
                for (Plan.PlannedStep p : l.steps()) {
                    int attempt = undone(plan, l.node(), p.phase()) ? 2 * hop - (p.undo() ? 0 : 1) : hop;
                    keys.merge(new StepKey(World.ROLLOUT, l.node(), p.phase(), attempt), p.acts(), Boolean::logicalOr);
                }
            }
        }
        return keys;
    }

    private static boolean undone(Plan plan, String node, Phase phase) {
        return plan.batches().stream()
                .flatMap(b -> b.lane(node).stream())
                .flatMap(l -> l.steps().stream())
                .anyMatch(s -> s.undo() && s.phase() == phase);
    }
}
