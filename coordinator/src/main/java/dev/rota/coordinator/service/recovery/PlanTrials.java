package dev.rota.coordinator.service.recovery;

import com.google.common.collect.Lists;
import dev.rota.contract.Activation;
import dev.rota.contract.Phase;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.remedy.Steps;
import dev.rota.coordinator.service.request.InheritedDefaults;
import dev.rota.coordinator.service.request.PlanRequests;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.RemedyStep;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs the real planners and a plan's requirements on a situation, and describes what they accept. Nothing is stored. */
public record PlanTrials(StateReader state, ClusterConfig config, PlanCreation plans, AdmissionCheck admission) {
    /** The requirements that others can meet once the plan is stored. */
    private static final List<RefusalCode> AFTER_PLANNING = List.of(
            RefusalCode.APPROVAL_REQUIRED,
            RefusalCode.REVIEW_REQUIRED,
            RefusalCode.REHEARSAL_REQUIRED,
            RefusalCode.REHEARSAL_RUNNING);

    /** The plan that {@code CreatePlan} would return. */
    Plan plan(Situation s, CreatePlanRequest q) throws Refusal {
        PlanRequest given = PlanRequests.read(q);
        PlanDefaults inherited = InheritedDefaults.of(q, config.defaults(s.name()));
        return state.assuming(
                s.idle(),
                () -> new DefaultsPlanner(plans, inherited)
                        .preview(given.with(inherited.applyTo(given.options())), s.survey()));
    }

    /** Completes a choice with the steps that make and apply a plan. The request accepts a loss only if the choice announces one. */
    Choice check(Situation s, Choice choice, CreatePlanRequest.Builder request) throws Refusal {
        return check(
                s, choice, request, plan(s, request.clone().setAcceptLoss(true).build()));
    }

    Choice check(Situation s, Choice choice, CreatePlanRequest.Builder request, Plan plan) throws Refusal {
        boolean needsOthers = describe(s, choice, plan);
        CreatePlanRequest.Builder q = request.clone().setAcceptLoss(choice.loses());
        choice.remedy
                .setNeedsReason(q.getAgain().equals(Steps.REASON))
                .setNeedsAdmin(!q.getOverrideNotes().isEmpty());
        return needsOthers
                ? prepared(
                        s,
                        choice,
                        plan,
                        Steps.prepare(q.setAfterAbort(s.active().isPresent()).build()))
                : afterAbort(s, choice).step(Steps.plan(q.build()));
    }

    /** Completes a choice whose step makes and applies the plan by itself. */
    Choice check(Situation s, Choice choice, Plan plan, RemedyStep step) throws Refusal {
        return describe(s, choice, plan)
                ? prepared(s, choice, plan, step)
                : afterAbort(s, choice).step(step);
    }

    /** Returns whether the plan must be stored before it can meet its requirements. */
    private boolean describe(Situation s, Choice choice, Plan plan) throws Refusal {
        List<PlanRequirement> unmet = obstacles(s, plan);
        for (PlanRequirement r : unmet) {
            if (r.kind() == PlanRequirement.Kind.CALENDAR) {
                if (r.code().equals(CalendarAdmission.OUTSIDE_WINDOW)) {
                    choice.remedy.addWarnings("it waits for its window: " + r.sentence());
                } else {
                    choice.blockedBy(r.code(), "lift what stops it (" + r.sentence() + ")");
                }
            } else if (!awaitsOthers(r)) {
                throw Refusal.of(new PlanResult.Refused(r.code(), r.sentence()));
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
        choice.plan = Optional.of(plan);
        choice.verified = nodes(plan, Phase.VERIFY);
        choice.partial(s.nodes().anyMatch(node -> !s.inService(node) && !choice.verified.contains(node)))
                .restores(s, plan);
        if (!choice.loses()) {
            unfinishedRestore(s, plan).ifPresent(earlier -> choice.restores(s, earlier));
        }
        choice.remedy
                .setDowntime(plan.mode() == Mode.FULL_STOP ? plan.mode().label() : "none")
                .addAllWarnings(plan.evidence().warnings());
        if (plan.mode() == Mode.SOFT
                && plan.reconfiguration()
                        .map(Reconfiguration::strongest)
                        .equals(Optional.of(Activation.MASTER_FIRST))) {
            choice.remedy.setDowntime("planned");
        }
        List<PastFailure> repeated = s.unsuccessful().stream()
                .flatMap(PastFailure::of)
                .filter(f -> f.repeatedBy(plan) && !f.mended(s, plan))
                .toList();
        // Failures of different phases are different accidents.
        choice.failures = repeated.stream()
                .collect(Collectors.groupingBy(
                        f -> f.step().phase(), Collectors.toMap(f -> f.rollout().id(), PastFailure::count, Math::max)))
                .values()
                .stream()
                .mapToInt(byRollout -> byRollout.values().stream().reduce(0, Integer::sum))
                .max()
                .orElse(0);
        repeated.stream().findFirst().ifPresent(f -> choice.assuming(HoldCode.STEP_FAILED.name(), f.task()));
        s.upgrade()
                .flatMap(u -> s.hazards().doubt(u.rollout()))
                .filter(f -> f.cluster().equals(s.name())
                        && f.hop().from().equals(plan.to())
                        && plan.operation().keepsReleaseAndData()
                        && !plan.returnsToLastGood()
                        && s.unsuccessful().stream().anyMatch(r -> r.id().equals(f.rollout()))
                        && nodes(plan, Phase.START).stream().anyMatch(f.nodes()::containsKey))
                .ifPresent(f -> choice.refuted(f.sentence()));
        s.lastNodeLeft()
                .filter(node -> !choice.loses())
                .ifPresent(node -> choice.assuming(
                                DiagnosticCode.OUTSIDE.name(),
                                "check that " + node + " still has the data, which leaving the cluster can wipe")
                        .lastResort = true);
        return unmet.stream().anyMatch(PlanTrials::awaitsOthers);
    }

    /** A restore that broke off has left newer writes on the nodes that it did not reach. They lose them when they join. */
    private static Optional<Plan> unfinishedRestore(Situation s, Plan plan) {
        Set<String> joining = nodes(plan, Phase.JOIN);
        return s.unsuccessful().stream()
                .filter(r -> r.plan().restoresBackups()
                        && s.nodes().anyMatch(node -> r.attempts(node, Phase.RESTORE) > 0)
                        && joining.stream()
                                .anyMatch(node -> r.attempts(node, Phase.RESTORE) + r.attempts(node, Phase.JOIN) == 0))
                .map(RolloutState::plan)
                .findFirst();
    }

    /** Applies the stored plan that does the same, or else only stores one. The active rollout stays until that plan may start. */
    private Choice prepared(Situation s, Choice choice, Plan wanted, RemedyStep prepare) throws Refusal {
        for (Plan stored : Lists.reverse(s.idle().planOrder()).stream()
                .map(s.idle().plans()::get)
                .filter(p -> work(p).equals(work(wanted)))
                .toList()) {
            List<PlanRequirement> unmet = obstacles(s, stored).stream()
                    .filter(PlanRequirement::refusesApply)
                    .toList();
            if (unmet.stream().allMatch(PlanTrials::awaitsOthers)) {
                choice.submitted = !choice.blocked();
                unmet.forEach(r -> choice.blockedBy(
                        r.code(),
                        r.answers().stream()
                                .findFirst()
                                .map(a -> a.effect() + " ('" + a.command() + "')")
                                .orElse(r.sentence())));
                choice.remedy.setNeedsReason(false).setNeedsAdmin(false);
                return afterAbort(s, choice).step(Steps.apply(stored));
            }
        }
        String needs = obstacles(s, wanted).stream()
                .filter(PlanTrials::awaitsOthers)
                .map(r -> r.kind().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" and "));
        choice.remedy.setEffect("submit for " + needs + " a plan to " + choice.remedy.getEffect());
        return choice.step(prepare);
    }

    private static List<Object> work(Plan p) {
        return List.of(
                p.cluster(),
                p.operation(),
                p.path(),
                p.mode(),
                p.options().restores(),
                p.options().binding().isPresent(),
                nodes(p, Phase.VERIFY),
                p.hops().stream().map(PlannedHop::rollbackOf).toList());
    }

    private List<PlanRequirement> obstacles(Situation s, Plan plan) throws Refusal {
        return state.assuming(s.idle(), () -> admission.obstacles(plan, s.survey()));
    }

    private static boolean awaitsOthers(PlanRequirement r) {
        return AFTER_PLANNING.stream().anyMatch(code -> code.matches(r.code()));
    }

    /** The nodes that have a step of that phase. */
    static Set<String> nodes(Plan plan, Phase phase) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream())
                .filter(lane -> lane.steps().stream().anyMatch(step -> step.phase() == phase))
                .map(Plan.Lane::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Begins a choice with the abort of the active rollout, if there is one. */
    static Choice afterAbort(Situation s, Choice choice) {
        s.active().ifPresent(r -> {
            String effect = choice.remedy.getEffect();
            choice.step(Steps.control(ControlCommand.ABORT, r.id()))
                    .remedy
                    .setEffect("abort " + r.id() + (effect.isEmpty() ? "" : " and " + effect));
            r.nodes().forEach((node, now) -> {
                if (now instanceof NodeState.Working w
                        && r.status().waitsSince().isPresent()) {
                    choice.blockedBy(
                            RefusalCode.NOT_NOW.name(),
                            "wait for the " + w.phase().label() + " step of " + node);
                }
            });
        });
        return choice;
    }
}
