package dev.rota.coordinator.runtime.advice.check;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Checks a remedy that applies a new plan, with the real planners and the plan's requirements. Nothing is stored. */
public record PlanCheck(StateReader state, RequestPlanner planner, AdmissionCheck admission) {
    /** The requirements that others can meet only once the plan is stored. */
    private static final List<RefusalCode> MET_AFTER_PLANNING = List.of(
            RefusalCode.APPROVAL_REQUIRED,
            RefusalCode.REVIEW_REQUIRED,
            RefusalCode.REHEARSAL_REQUIRED,
            RefusalCode.REHEARSAL_RUNNING);

    /** The plan that {@code CreatePlan} would return once the active rollout has been aborted. */
    public Plan plan(Situation s, CreatePlanRequest request) throws Refusal {
        return state.assuming(s.idle(), () -> planner.preview(request, s.survey()));
    }

    /** Plans the request, and completes the draft with its cost and its steps. */
    public Remedy check(Situation s, Remedy draft, CreatePlanRequest request) throws Refusal {
        return check(
                s,
                draft,
                request,
                plan(s, request.toBuilder().setAcceptLoss(true).build()));
    }

    /** The same for a request that is planned already. The step accepts a loss only if the remedy announces one. */
    public Remedy check(Situation s, Remedy draft, CreatePlanRequest request, Plan plan) throws Refusal {
        List<PlanRequirement> unmet = unmet(s, plan);
        Remedy remedy = admitted(s, draft, plan, unmet)
                .withNeedsReason(request.getAgain().equals(Steps.REASON))
                .withNeedsAdmin(!request.getOverrideNotes().isEmpty());
        CreatePlanRequest.Builder sent = request.toBuilder().setAcceptLoss(remedy.loses());
        if (unmet.stream().anyMatch(PlanCheck::awaitsOthers)) {
            return throughStoredPlan(
                    s,
                    remedy,
                    plan,
                    Steps.prepare(sent.setAfterAbort(s.active().isPresent()).build()));
        }
        return afterAbort(s, remedy).then(Steps.plan(sent.build()));
    }

    /** The same for a request whose plan needs the agents' lists of modules. The future fails with the refusal. */
    public CompletableFuture<Remedy> checkWithAgents(Situation s, Remedy draft, CreatePlanRequest request) {
        return planner.dryRun(request).thenApply(plan -> Futures.unchecked(() -> check(s, draft, request, plan)));
    }

    /** The same for a step that makes and applies its plan in one request, such as a repair. */
    Remedy check(Situation s, Remedy draft, RemedyStep step, Plan plan) throws Refusal {
        List<PlanRequirement> unmet = unmet(s, plan);
        Remedy remedy = admitted(s, draft, plan, unmet);
        return unmet.stream().anyMatch(PlanCheck::awaitsOthers)
                ? throughStoredPlan(s, remedy, plan, step)
                : afterAbort(s, remedy).then(step);
    }

    /** Refuses a plan that could not start. The result has the plan's cost, and no steps yet. */
    private static Remedy admitted(Situation s, Remedy draft, Plan plan, List<PlanRequirement> unmet) throws Refusal {
        Remedy remedy = draft.withSteps(List.of());
        List<String> warnings = new ArrayList<>();
        for (PlanRequirement requirement : unmet) {
            if (requirement.kind() == PlanRequirement.Kind.DATA) {
                remedy = remedy.blockedBy(requirement.code(), "decide about the data (" + requirement.sentence() + ")");
            } else if (requirement.kind() != PlanRequirement.Kind.CALENDAR) {
                if (!awaitsOthers(requirement)) {
                    throw Refusal.of(new PlanResult.Refused(requirement.code(), requirement.sentence()));
                }
            } else if (requirement.code().equals(CalendarAdmission.OUTSIDE_WINDOW)) {
                warnings.add("it waits for its window: " + requirement.sentence());
            } else {
                remedy = remedy.blockedBy(requirement.code(), "lift what stops it (" + requirement.sentence() + ")");
            }
        }
        Optional<GateProblem> gate =
                GateStrategy.forecast(plan, s.survey().nodes()).stream().findFirst();
        if (gate.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NOT_NOW,
                    "its first gate would fail: " + gate.get().sentence());
        }
        warnings.addAll(plan.evidence().warnings());
        Remedy assessed = new PlanAssessment(s, plan).applyTo(remedy.withWarnings(List.copyOf(warnings)));
        return s.heldBeforeFailingPeers()
                .filter(node -> plan.nodesWith(Phase.JOIN).contains(node)
                        && plan.nodesWith(Phase.RESTORE).isEmpty())
                .map(node -> ControlCheck.joiningFailingPeers(s, assessed, node))
                .orElse(assessed);
    }

    /** Applies a stored plan that does the same work, or else only stores one. The active rollout stays until that plan may start. */
    private Remedy throughStoredPlan(Situation s, Remedy remedy, Plan wanted, RemedyStep prepare) throws Refusal {
        for (String id : Lists.reverse(s.idle().planOrder())) {
            Plan stored = Objects.requireNonNull(s.idle().plans().get(id));
            if (!work(stored).equals(work(wanted))) {
                continue;
            }
            List<PlanRequirement> refusing = unmet(s, stored).stream()
                    .filter(PlanRequirement::refusesApply)
                    .toList();
            if (refusing.stream().allMatch(PlanCheck::awaitsOthers)) {
                return applying(s, remedy, stored, refusing);
            }
        }
        String needs = unmet(s, wanted).stream()
                .filter(PlanCheck::awaitsOthers)
                .map(r -> r.kind().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" and "));
        return remedy.withEffect("submit for " + needs + " a plan to " + remedy.effect())
                .then(prepare);
    }

    private static Remedy applying(Situation s, Remedy remedy, Plan stored, List<PlanRequirement> awaited) {
        // The reason and the admin's role were needed to store the plan, not to apply it.
        Remedy applying =
                remedy.withSubmitted(!remedy.blocked()).withNeedsReason(false).withNeedsAdmin(false);
        for (PlanRequirement requirement : awaited) {
            String task = requirement.answers().stream()
                    .findFirst()
                    .map(answer -> answer.effect() + " ('" + answer.command() + "')")
                    .orElse(requirement.sentence());
            applying = applying.blockedBy(requirement.code(), task);
        }
        return afterAbort(s, applying).then(Steps.apply(stored));
    }

    /** What two plans must share for one to stand in for the other. */
    private static List<Object> work(Plan p) {
        return List.of(
                p.cluster(),
                p.operation(),
                p.path(),
                p.mode(),
                p.options().restores(),
                p.options().binding().isPresent(),
                p.nodesWith(Phase.VERIFY),
                p.hops().stream().map(PlannedHop::rollbackOf).toList());
    }

    private List<PlanRequirement> unmet(Situation s, Plan plan) throws Refusal {
        return state.assuming(s.idle(), () -> admission.obstacles(plan, s.survey()));
    }

    private static boolean awaitsOthers(PlanRequirement requirement) {
        return MET_AFTER_PLANNING.stream().anyMatch(code -> code.matches(requirement.code()));
    }

    /** Begins a remedy that has no steps yet with the abort of the active rollout, if there is one. */
    public static Remedy afterAbort(Situation s, Remedy remedy) {
        if (s.active().isEmpty()) {
            return remedy;
        }
        RolloutState r = s.active().get();
        Remedy aborting = remedy.then(Steps.control(ControlCommand.ABORT, r.id()))
                .withEffect("abort " + r.id() + (remedy.effect().isEmpty() ? "" : " and " + remedy.effect()));
        boolean abortAwaitsSteps = s.abortReturnsService() || s.onlyCopies();
        // A held rollout may still have a step on another node, which the check has not allowed for.
        for (Map.Entry<String, NodeState> node : r.nodes().entrySet()) {
            if (s.standsStill() && !abortAwaitsSteps && node.getValue() instanceof NodeState.Working step) {
                aborting = aborting.blockedBy(
                        RefusalCode.NOT_NOW.name(),
                        "wait for the " + step.phase().label() + " step of " + node.getKey());
            }
        }
        return aborting;
    }
}
