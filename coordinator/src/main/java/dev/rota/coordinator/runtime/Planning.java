package dev.rota.coordinator.runtime;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.Measured;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;

/** A kind of plan: where it leads, and who makes it. Both are asked on the loop's thread. */
interface Planning {
    /** The target of plans that need no release of the catalogue, or look it up themselves. */
    Release NO_TARGET = new Release(
            "",
            Version.parse("0"),
            Release.ArtifactRef.NONE,
            Optional.empty(),
            "",
            Optional.empty(),
            Instant.EPOCH,
            "");

    /** The release it leads to. */
    Release target(Inventory.Cluster cluster) throws Refusal;

    /** What it does to the nodes, and so how long its steps take. */
    default Measured.What measured() {
        return Measured.What.PRODUCT;
    }

    /** Whether it brings another release, so that what the notes say about the way matters. */
    default boolean readsNotes() {
        return true;
    }

    /** Makes the plan on another thread; what it needs of the state is taken now, after the nodes were looked at. */
    BiFunction<PlanInputs, PlanRequest, PlanResult> planner() throws Refusal;

    /** The error to report when the planner refuses. */
    default Refusal refusal(PlanResult.Refused no) throws Refusal {
        return Refusal.of(no);
    }
}
