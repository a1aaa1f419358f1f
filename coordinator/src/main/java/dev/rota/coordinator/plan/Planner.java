package dev.rota.coordinator.plan;

/** Plans one operation. Implementations are pure and may run on any thread. */
@FunctionalInterface
public interface Planner {
    /** Returns a plan, or a refusal that says what to do next. */
    PlanResult plan(PlanInputs in, PlanRequest request);
}
