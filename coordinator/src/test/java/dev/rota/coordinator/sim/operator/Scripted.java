package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.service.view.PlanViews;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A sequence that a test writes line by line. The simulation's oracles apply too, and the cluster must serve in the end. */
record Scripted(Session session) {
    static void run(Set<Trait> traits, Consumer<Scripted> script) {
        assertThat(Session.run(1, traits, session -> script.accept(new Scripted(session)), false)
                        .detail())
                .isEmpty();
    }

    /** Runs lines that must not be refused. */
    void run(String... lines) {
        for (String line : lines) {
            Commands.Output output = session.run(line);
            assertThat(output.refused()).as("%s: %s", line, output.text()).isFalse();
        }
    }

    String output(String line) {
        return session.run(line).text();
    }

    OperatorWorld world() {
        return session.world();
    }

    /** The newest plan, as clients get it. */
    dev.rota.wire.operator.v1.Plan plan() {
        CoordinatorState state = world().committed();
        return PlanViews.plan(
                Objects.requireNonNull(state.plans()
                        .get(state.planOrder().get(state.planOrder().size() - 1))),
                false);
    }

    /** The nodes of each batch of the newest plan that has this phase. */
    List<String> batches(String phase) {
        return plan().getBatchesList().stream()
                .map(batch -> batch.getLanesList().stream()
                        .filter(lane -> lane.getPhasesList().contains(phase))
                        .map(lane -> lane.getNode())
                        .collect(Collectors.joining(" ")))
                .filter(nodes -> !nodes.isEmpty())
                .toList();
    }

    /** Each rollout's id and status. */
    List<String> rollouts() {
        return world().committed().inOrder().stream()
                .map(r -> r.id() + " " + r.status().label())
                .toList();
    }
}
