package dev.rota.coordinator.codec.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.plan.Plan;

/** Checks that plans survive the journal. */
public final class StoredPlans {
    private StoredPlans() {}

    /** Asserts the plan's operation, also after storing it in the current format and in an old one that does not name it. */
    public static void assertOperation(Plan plan, String label) {
        assertThat(plan.operation().label()).isEqualTo(label);
        assertThat(PlanCodec.decode(PlanCodec.encode(plan))).isEqualTo(plan);
        Plan old = PlanCodec.decode(PlanCodec.encode(plan).toBuilder()
                .clearOperation()
                .clearRequested()
                .build());
        assertThat(old.operation()).isEqualTo(plan.operation());
        assertThat(old.id()).isEqualTo(plan.id());
    }
}
