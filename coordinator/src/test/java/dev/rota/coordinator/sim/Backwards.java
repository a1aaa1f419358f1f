package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rollback.RestorePlanner;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Rollouts that take an earlier one back. */
final class Backwards {
    private static final String RESTORE = """
        rollback:
          restore:
            within: 20s
            do: [{restore: {from: '${backup.dir}/data.tar.gz', to: /opt/shop}}]
        """;

    private Backwards() {}

    /** Node by node, with all that was written. */
    static Scenario soft(String... names) {
        return scenario("back-soft", t -> t, s -> s, names);
    }

    /** Node by node, with checks that are undone. */
    static Scenario undoing(String... names) {
        return scenario("back-soft-undo", Situation::undone, s -> s, names);
    }

    /** With the data of the backups. */
    static Scenario fullStop(String... names) {
        return scenario(
                "back-full-stop", t -> t.replace("downgrade: true", "") + RESTORE, s -> s.mode(Mode.FULL_STOP), names);
    }

    /** The release stays, the data of one node's backup is put back. */
    static Scenario restore(String... names) {
        Situation now = Situation.of("shop", "23.04", "23.04", names).recipeText(t -> t + RESTORE);
        SavedBackup saved = new SavedBackup(
                "r0",
                "r0.1",
                Version.parse("23.04"),
                new RollbackSource.Backup("5".repeat(64), Situation.T0, 100),
                "n1");
        PlanResult result = RestorePlanner.plan(
                now.inputs(),
                now.request(),
                new RestorePlanner.Restoring(names[0], "", List.of(saved), Map.of()),
                new DataLossPolicy(true, false));
        if (!(result instanceof PlanResult.Planned planned)) {
            throw new AssertionError("no plan: " + result);
        }
        return Scenario.of("restore", PlanCodec.address(planned.plan()), now);
    }

    private static Scenario scenario(
            String name, UnaryOperator<String> recipe, UnaryOperator<Situation> how, String... names) {
        Plan done = how.apply(Situation.of("shop", "23.01", "23.04", names).recipeText(recipe))
                .plan();
        Situation now =
                Situation.of("shop", "23.04", "23.01", names).recipeText(recipe).catalogue("23.04");
        SortedMap<String, RollbackSource.Backup> saved = new TreeMap<>();
        List.of(names).forEach(n -> saved.put(n, new RollbackSource.Backup("5".repeat(64), Situation.T0, 100)));
        RolloutSummary past = new RolloutSummary(
                "r0",
                done,
                Optional.empty(),
                Optional.empty(),
                List.of(Plans.done("r0.1", done.hops().get(0), EnumSet.allOf(Phase.class), List.of(names), saved)),
                Map.of(),
                Optional.empty(),
                Set.of(),
                Set.of(),
                Set.of(),
                Optional.empty());
        PlanResult result = RollbackPlanner.plan(now.inputs(), now.request(), past, new DataLossPolicy(true, false));
        if (!(result instanceof PlanResult.Planned planned)) {
            throw new AssertionError("no plan: " + result);
        }
        return Scenario.of(name, PlanCodec.address(planned.plan()), now);
    }
}
