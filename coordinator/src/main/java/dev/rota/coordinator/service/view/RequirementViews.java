package dev.rota.coordinator.service.view;

import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.wire.operator.v1.Requirement;
import java.util.List;

/** Builds the list of a plan's requirements. */
public final class RequirementViews {
    private RequirementViews() {}

    public static List<Requirement> of(List<PlanRequirement> requirements) {
        return requirements.stream()
                .map(r -> Requirement.newBuilder()
                        .setName(r.kind().label())
                        .setState(r.state().label())
                        .setCode(r.code())
                        .setSentence(r.sentence())
                        .addAllAnswers(RolloutViews.answers(r.answers()))
                        .setRefusesApply(r.refusesApply())
                        .build())
                .toList();
    }
}
