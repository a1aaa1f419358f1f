package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;

/** A plan or a refusal. */
public sealed interface PlanResult {
    /** A plan whose id is still empty. */
    record Planned(Plan plan) implements PlanResult {}

    /**
     * A refusal to plan.
     *
     * @param code the name of a {@link RefusalCode}, or the code with which an agent refused an inquiry
     * @param cause the obstacle
     * @param advice the next step; empty if there is none
     * @param missingRelease the release that must be added to the catalogue, if that is the obstacle
     */
    record Refused(String code, String cause, String advice, String missingRelease) implements PlanResult {
        public Refused(String code, String cause) {
            this(code, cause, "", "");
        }

        public Refused(RefusalCode code, String cause) {
            this(code, cause, "");
        }

        public Refused(RefusalCode code, String cause, String advice) {
            this(code.name(), cause, advice, "");
        }

        public Refused lacking(String release) {
            return new Refused(code, cause, advice, release);
        }

        /** The cause and the advice, for an operator. */
        public String sentence() {
            return advice.isEmpty() ? cause : cause + "; " + advice;
        }
    }
}
