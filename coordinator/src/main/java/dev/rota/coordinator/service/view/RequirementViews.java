package dev.rota.coordinator.service.view;

import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.wire.operator.v1.Requirement;
import java.util.List;
import java.util.Locale;

/** Builds the list of a plan's requirements. */
public final class RequirementViews {
    private RequirementViews() {}

    public static List<Requirement> of(List<PlanRequirement> requirements) {
        return requirements.stream()
                .map(r -> Requirement.newBuilder()
                        .setName(label(r.kind()))
                        .setState(label(r.state()))
                        .setCode(r.code())
                        .setSentence(r.sentence())
                        .addAllAnswers(RolloutViews.answers(r.answers()))
                        .setRefusesApply(r.refusesApply())
                        .build())
                .toList();
    }

    /** Without the commands that name the plan, which a dry run does not keep. */
    public static Requirement unstored(Requirement r, String plan) {
        return r.toBuilder()
                .setSentence(r.getSentence().replaceFirst("[:;] [^:;]*'rota [^']*" + plan + ".*", ""))
                .clearAnswers()
                .addAllAnswers(r.getAnswersList().stream()
                        .filter(answer -> !answer.getCommand().contains(plan))
                        .toList())
                .build();
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
