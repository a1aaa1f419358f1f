package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.Client.ADMIN;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks, after each line of a sequence, that Rota repeats no promise about 1.0 and 2.0 that it has seen to be false. */
final class PromiseOracle {
    private final OperatorWorld world;
    private final Shop shop;
    private final Client client;
    private final Set<String> seen = new HashSet<>();
    private boolean refuted;
    private boolean corrected;

    PromiseOracle(OperatorWorld world, Client client) {
        this.world = world;
        this.shop = world.shop();
        this.client = client;
    }

    void after(String line) {
        if (!shop.has(Trait.BREAKS_OLD_NODES) && !shop.has(Trait.REJECTS_NEWER_DATA)) {
            return;
        }
        world.committed().plans().values().stream()
                .filter(plan -> seen.add(plan.id()))
                .forEach(this::planned);
        world.committed().inOrder().forEach(this::progressed);
        corrected |= line.equals("config corrected-recipe");
        if (line.equals("settle") && keepingDataIsWrong() && outlook().contains("possible without a restore")) {
            throw new Breach("the status repeats a promise that is " + source(), line);
        }
    }

    private String source() {
        return refuted ? "refuted" : "corrected";
    }

    /** A node that joins gets its data from a peer, whatever the recipe says about downgrades. */
    private boolean keepingDataIsWrong() {
        return (refuted || (corrected && !shop.has(Trait.JOIN)))
                && shop.servers().stream().anyMatch(s -> s.store.version > 1);
    }

    private void planned(Plan plan) {
        OperationKind kind = plan.operation().kind();
        if (refuted
                && kind == OperationKind.UPGRADE
                && (plan.hops().get(0).rollbackPath().readsNewerData()
                        || (plan.mode() == Mode.SOFT && shop.has(Trait.BREAKS_OLD_NODES)))) {
            throw new Breach("an upgrade repeats a promise that is refuted", plan.shortId());
        } else if (keepingDataIsWrong() && kind == OperationKind.ROLLBACK && !plan.restoresBackups()) {
            throw new Breach("a rollback plan relies on a promise that is " + source(), plan.shortId());
        }
    }

    private void progressed(RolloutState r) {
        refuted |= shop.has(Trait.BREAKS_OLD_NODES)
                && r.history().stream()
                        .anyMatch(step -> step.gate().equals(Optional.of(GatePurpose.SMOKE))
                                && step.outcome() == StepReport.Outcome.FAILED);
        r.rollbacks().forEach((node, back) -> {
            boolean keepsData = back.steps().stream().noneMatch(step -> step.phase() == Phase.RESTORE);
            if (seen.add(r.id() + node)
                    && keepsData
                    && keepingDataIsWrong()
                    && shop.server(node).orElseThrow().store.version > 1) {
                throw new Breach(
                        (back.by().equals(RolloutStatus.RolledBack.BY_POLICY) ? "an automatic" : "a node's")
                                + " rollback relies on a promise that is " + source(),
                        r.id() + ", " + node);
            }
        });
        refuted |= r.history().stream().anyMatch(step -> step.message().contains("the data is too new"));
    }

    private String outlook() {
        var q = GetRolloutRequest.newBuilder()
                .setRollout(world.newest(OperationKind.UPGRADE))
                .build();
        try {
            return client.call("GetRollout", (s, id) -> s.api().rollouts().get(ADMIN, q))
                    .getGoingBack();
        } catch (Refusal none) {
            return "";
        }
    }
}
