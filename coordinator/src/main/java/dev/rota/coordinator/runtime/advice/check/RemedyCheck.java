package dev.rota.coordinator.runtime.advice.check;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.Finalizations;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Hands each draft to the code that would handle its request, and keeps those that it accepts. */
public record RemedyCheck(
        PlanCheck plans,
        ControlCheck controls,
        Repairs repairs,
        Finalizations finalizations,
        DriftAcceptance acceptance) {
    /** The accepted drafts, completed with their cost. Drafts of one name are alternatives: the first that is accepted stands for all. */
    public List<Remedy> accepted(Situation s, List<Remedy> drafts) {
        Map<String, Remedy> byName = new LinkedHashMap<>();
        for (Remedy draft : drafts) {
            if (!byName.containsKey(draft.name())) {
                tryDraft(s, draft).ifPresent(remedy -> byName.put(remedy.name(), remedy));
            }
        }
        return List.copyOf(byName.values());
    }

    private Optional<Remedy> tryDraft(Situation s, Remedy draft) {
        try {
            return Optional.of(check(s, draft));
        } catch (Refusal refused) {
            // The operator can supply a release, so that refusal is worth showing.
            if (draft.type() == RemedyType.REJOIN && RefusalCode.RELEASE_MISSING.matches(refused.code())) {
                return Optional.of(draft.withSteps(List.of())
                        .withData(DataEffect.UNSTATED)
                        .withPartial(true)
                        .blockedBy(refused.code(), String.valueOf(refused.getMessage())));
            }
            return Optional.empty();
        }
    }

    private Remedy check(Situation s, Remedy draft) throws Refusal {
        RemedyStep step = draft.steps().get(0);
        return switch (step.getRequestCase()) {
            case FOLLOW -> ControlCheck.follow(s, draft, s.active().orElseThrow());
            case CONTROL, ADOPT_RECIPE -> control(s, draft);
            case PLAN -> withValidFiles(s, SuspectEdits.beforeRejoin(s, plans.check(s, draft, step.getPlan())));
            case REPAIR -> withValidFiles(s, repair(s, draft, step));
            case FINALIZE ->
                plans.check(
                        s,
                        draft,
                        step,
                        whenIdle(
                                s,
                                () -> finalizations.preview(
                                        s.cluster(),
                                        step.getFinalize().getRollout(),
                                        s.survey().nodes())));
            case ACCEPT -> accept(s, draft, step);
            case PREPARE, APPLY, REQUEST_NOT_SET ->
                throw new IllegalArgumentException("no source drafts " + step.getRequestCase());
        };
    }

    private Remedy control(Situation s, Remedy draft) throws Refusal {
        ControlCommand command = draft.type().control().orElseThrow();
        // The engine never refuses a forced abort.
        return command == ControlCommand.FORCE_ABORT
                ? draft
                : controls.answer(s, draft, s.active().orElseThrow(), command);
    }

    private Remedy repair(Situation s, Remedy draft, RemedyStep step) throws Refusal {
        Plan plan = whenIdle(s, () -> repairs.preview(s.cluster(), s.survey().nodes()))
                .orElseThrow(() -> new Refusal(Refusal.Kind.REFUSED, "there is nothing to repair"));
        Set<String> returning = plan.nodesWith(Phase.VERIFY);
        if (!returning.isEmpty()) {
            Remedy described = draft.withTitle("Return " + NameLists.text(returning) + " to service")
                    .withEffect("return " + NameLists.text(returning) + " to service with " + plan.to());
            return plans.check(s, described, step, plan);
        }
        if (!s.allInService()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED, "undoing an announcement or a package hold is no help while nodes are down");
        }
        return plans.check(s, draft, step, plan);
    }

    private Remedy accept(Situation s, Remedy draft, RemedyStep step) throws Refusal {
        AcceptNodesRequest request = step.getAccept();
        List<String> all = s.cluster().nodeNames();
        List<String> nodes = all.contains(request.getSubject()) ? List.of(request.getSubject()) : all;
        DriftAcceptance.Statement statement =
                DriftAcceptance.Statement.ofData(request.getData(), request.getFinalized());
        whenIdle(s, () -> acceptance.entry(s.cluster(), nodes, s.survey().nodes(), Steps.REASON, statement, ""));
        return PlanCheck.afterAbort(s, draft.withSteps(List.of()))
                .then(step)
                .withNeedsReason(true)
                .withPartial(true);
    }

    /** Blocks a plan that would start a node with invalid files. A reconfiguration validates the files itself. */
    private static Remedy withValidFiles(Situation s, Remedy remedy) {
        return remedy.plan().filter(plan -> plan.reconfiguration().isEmpty()).stream()
                .flatMap(plan -> plan.nodesWith(Phase.START).stream())
                .filter(node -> s.configuration(node)
                        .filter(files -> !files.problems().isEmpty())
                        .isPresent())
                .findFirst()
                .map(node -> remedy.blockedBy(
                        RefusalCode.CONFIGURATION_INVALID.name(), SuspectEdits.correction(s, List.of(node))))
                .orElse(remedy);
    }

    private <T> T whenIdle(Situation s, Futures.Refusable<T> check) throws Refusal {
        return plans.state().assuming(s.idle(), check);
    }
}
