package dev.rota.coordinator.plan;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;

/** A plan or a refusal. */
public sealed interface PlanResult {
    /** A plan whose id is still empty. */
    record Planned(Plan plan) implements PlanResult {}

    /**
     * A refusal to plan.
     *
     * @param code the name of a {@link RefusalCode}, or the code with which an agent refused an inquiry
     * @param sentence the obstacle and the next step
     */
    record Refused(String code, String sentence) implements PlanResult {
        /** A refusal by the planner itself. */
        public Refused(RefusalCode code, String sentence) {
            this(code.name(), sentence);
        }
    }
}
