package dev.rota.coordinator.service.recovery;

import com.google.common.collect.Lists;
import dev.rota.contract.Phase;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.plan.data.DataQuestions;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.Finalizations;
import dev.rota.coordinator.runtime.remedy.OriginalRequest;
import dev.rota.coordinator.runtime.remedy.Steps;
import dev.rota.coordinator.service.request.PlanRequests;
import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Precondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The ways to a sound cluster that keep the nodes' releases. */
public record RepairChoices(
        PlanTrials trials, Repairs repairs, Finalizations finalizations, DriftAcceptance acceptance) {
    private static final int MAX_MANUAL = 3;
    private static final Set<HoldCode> FAILURES = Set.of(
            HoldCode.STEP_FAILED,
            HoldCode.STEP_TIMED_OUT,
            HoldCode.NODE_UNHEALTHY,
            HoldCode.VERSION_WRONG,
            HoldCode.SMOKE_FAILED);

    List<Choice> of(Situation s) {
        List<Choice> all = new ArrayList<>();
        for (DataQuestions.Question q : s.data().questions().open()) {
            for (DataQuestions.Option o : q.options()) {
                var statement = new DriftAcceptance.Statement(false, o.format().isEmpty(), o.format(), o.finalized());
                Choice c = new Choice(
                                "data-" + q.subject() + "-" + o.data() + (o.finalized() ? "-finalized" : ""),
                                Choice.REPAIR,
                                "record that")
                        .assuming(
                                RefusalCode.DATA_UNKNOWN.name(),
                                "check on the data of " + q.subject() + " that " + o.explanation());
                add(s, all, () -> accept(s, c, q.subject(), statement, o.data()));
            }
        }
        List<String> drifting = s.findings().stream()
                .filter(f -> RefusalCode.DRIFT.matches(f.code()))
                .map(Doctor.Finding::node)
                .toList();
        if (all.isEmpty() && !drifting.isEmpty()) {
            String subject = drifting.size() > 1 && s.nodes().allMatch(s::healthy) ? s.name() : drifting.get(0);
            Choice c = new Choice("accept", Choice.REPAIR, "record its current state as expected")
                    .assuming(RefusalCode.DRIFT.name(), "check that the change of " + subject + " is intended");
            c.lastResort = s.has(HoldCode.MEMBERS_DISAGREE);
            add(s, all, () -> accept(s, c, subject, DriftAcceptance.Statement.NONE, ""));
        }
        List<String> edited = s.nodes()
                .filter(node -> s.canUndoEdit(node) && (s.failsWithEdit(node) || s.hasBadEdit(node)))
                .toList();
        if (!edited.isEmpty() && !add(s, all, () -> lastGood(s, edited, ""))) {
            List<String> out = edited.stream().filter(node -> !s.works(node)).toList();
            if (!out.isEmpty() && !add(s, all, () -> lastGood(s, out, ""))) {
                add(s, all, () -> lastGood(s, s.cluster().nodeNames(), Mode.FULL_STOP.label()));
            }
        }
        int undoingEdits = all.size();
        add(s, all, () -> repair(s));
        List<String> down = s.nodes()
                .filter(node -> !s.inService(node) && s.seen(node).isPresent())
                .toList();
        if (!down.isEmpty()
                && all.stream().skip(undoingEdits).noneMatch(c -> c.verified.containsAll(down) && c.failures < 2)
                && !add(s, all, () -> restart(s, down, ""))) {
            add(s, all, () -> restart(s, s.cluster().nodeNames(), Mode.FULL_STOP.label()));
        }
        s.unsuccessful().stream()
                .map(RolloutState::plan)
                .filter(p -> p.operation() instanceof Operation.Restore && !down.isEmpty())
                .findFirst()
                .ifPresent(p -> add(
                        s,
                        all,
                        () -> Optional.of(trials.check(
                                s,
                                new Choice("restore-node", Choice.REPAIR, "repeat the restore"),
                                OriginalRequest.of(p, trials.config().defaults(s.name()))
                                        .clearInWindow()
                                        .clearAtClose()))));
        s.lastNodeLeft()
                .filter(node -> all.stream().noneMatch(Choice::loses))
                .ifPresent(node -> add(
                        s,
                        all,
                        () -> Optional.of(trials.check(
                                s,
                                new Choice("restore-node", Choice.REPAIR, "restore the backup of " + node),
                                CreatePlanRequest.newBuilder()
                                        .setCluster(s.name())
                                        .setRestoreNode(node)))));
        all.forEach(c -> requireValidFiles(s, c));
        Finalization.pending(s.idle(), s.name())
                .filter(r -> s.has(RefusalCode.FINALIZE_PENDING) && s.active().isEmpty())
                .ifPresent(r -> add(
                        s,
                        all,
                        () -> Optional.of(trials.check(
                                s,
                                new Choice(
                                        "finalize",
                                        Choice.CONTINUE,
                                        "finalize " + r.hop().to() + ", which cannot be undone"),
                                finalizations.preview(
                                        s.cluster(), r.id(), s.survey().nodes()),
                                Steps.finalizeUpgrade(r.id())))));
        return all;
    }

    /** Plans the rest of a reconfiguration again, if files were edited while it was waiting to activate them. */
    List<Choice> replan(Situation s) {
        List<Choice> all = new ArrayList<>();
        s.active()
                .ifPresent(r -> r.plan().reconfiguration().ifPresent(change -> {
                    List<String> rest = s.nodes()
                            .filter(node -> r.plan().options().selection().includes(node) && !r.leftOut(node))
                            .filter(node -> change.nodes().containsKey(node) || !change.lastGood())
                            .filter(node -> s.configuration(node).isPresent())
                            .toList();
                    if (!rest.isEmpty()
                            && r.rollbacks().isEmpty()
                            && s.nodes().noneMatch(node -> r.changed(node) && !s.works(node))
                            && s.survey().nodes().values().stream()
                                    .anyMatch(o -> change.editedAgain(o).isPresent() && !r.changed(o.node()))) {
                        var q = OriginalRequest.of(r.plan(), trials.config().defaults(s.name()));
                        if (!r.untouched()) {
                            q.clearExclude().clearNodes().addAllNodes(rest);
                            q.clearCanaries().clearCanaryCount().clearPauseAfterCanary();
                        }
                        Choice c = new Choice("replan", Choice.CONTINUE, "plan again with the current files");
                        add(s, all, () -> Optional.of(trials.check(s, c, q)));
                    }
                }));
        return all;
    }

    /** No node is started with invalid files. */
    private static void requireValidFiles(Situation s, Choice choice) {
        choice.plan.filter(p -> p.reconfiguration().isEmpty()).stream()
                .flatMap(p -> PlanTrials.nodes(p, Phase.START).stream())
                .filter(node -> s.configuration(node)
                        .filter(c -> !c.problems().isEmpty())
                        .isPresent())
                .forEach(node ->
                        choice.blockedBy(RefusalCode.CONFIGURATION_INVALID.name(), correction(s, List.of(node))));
    }

    /** Where the operator must fix a failure first, names the edits that may have caused it. */
    static void suspectEdits(Situation s, List<Choice> all) {
        List<String> nodes = s.nodes().filter(s::failsWithEdit).toList();
        for (Choice c : nodes.isEmpty() ? List.<Choice>of() : all) {
            Precondition first = c.remedy.getPrecondition();
            boolean ofFailure = FAILURES.stream().anyMatch(code -> code.name().equals(first.getCode()))
                    || (!RefusalCode.CONFIGURATION_INVALID.matches(first.getCode())
                            && nodes.stream()
                                    .anyMatch(node -> c.remedy.getName().equals("manual-" + node)));
            if (ofFailure && c.plan.filter(Plan::returnsToLastGood).isEmpty()) {
                c.remedy
                        .getPreconditionBuilder()
                        .setSentence(
                                first.getSentence() + " (if an edit is the cause, first " + correction(s, nodes) + ")");
            }
        }
    }

    private static String correction(Situation s, List<String> nodes) {
        return "correct the configuration of " + NameLists.text(nodes)
                + (nodes.stream().allMatch(s::canUndoEdit)
                        ? ", or run 'rota-agent configuration --restore' there"
                        : "; see 'rota-agent configuration' there");
    }

    /** Adds a choice unless it is refused. */
    private boolean add(Situation s, List<Choice> all, Futures.Refusable<Optional<Choice>> check) {
        try {
            return trials.state().assuming(s.idle(), check).map(all::add).isPresent();
        } catch (Refusal refused) {
            return false;
        }
    }

    private Optional<Choice> accept(
            Situation s, Choice c, String subject, DriftAcceptance.Statement statement, String data) throws Refusal {
        acceptance.entry(
                s.cluster(),
                s.cluster().nodeNames().contains(subject)
                        ? List.of(subject)
                        : s.cluster().nodeNames(),
                s.survey().nodes(),
                Steps.REASON,
                statement,
                "");
        c.remedy.setNeedsReason(true);
        return Optional.of(PlanTrials.afterAbort(s, c)
                .step(Steps.accept(subject, data, statement.finalized()))
                .partial(true));
    }

    /** Undoing only an announcement or a package hold is no help while nodes are down. */
    private Optional<Choice> repair(Situation s) throws Refusal {
        Optional<Plan> plan = repairs.preview(s.cluster(), s.survey().nodes());
        Set<String> nodes = plan.map(p -> PlanTrials.nodes(p, Phase.VERIFY)).orElse(Set.of());
        if (plan.isEmpty() || (nodes.isEmpty() && !s.nodes().allMatch(s::inService))) {
            return Optional.empty();
        }
        String effect = nodes.isEmpty()
                ? "undo the leftovers"
                : "return " + NameLists.text(nodes) + " to service with "
                        + plan.get().to();
        return Optional.of(
                trials.check(s, new Choice("repair", Choice.REPAIR, effect), plan.get(), Steps.repair(s.name())));
    }

    private Optional<Choice> lastGood(Situation s, List<String> nodes, String mode) throws Refusal {
        return Optional.of(trials.check(
                s,
                new Choice(
                        "last-good",
                        Choice.REPAIR,
                        "return " + NameLists.text(nodes)
                                + " to the last good configuration, and keep the edited files beside it"),
                withLastGates(s)
                        .setCluster(s.name())
                        .setReconfigure(ConfigurationChoice.newBuilder().setLastGood(true))
                        .addAllNodes(nodes)
                        .setMode(mode)));
    }

    private static CreatePlanRequest.Builder withLastGates(Situation s) {
        return Lists.reverse(s.rollouts()).stream()
                .map(RolloutState::plan)
                .filter(p -> !p.operation().onlyCompensates())
                .findFirst()
                .map(OriginalRequest::gates)
                .orElseGet(CreatePlanRequest::newBuilder);
    }

    private Optional<Choice> restart(Situation s, List<String> nodes, String mode) throws Refusal {
        return Optional.of(trials.check(
                s,
                new Choice("restart", Choice.REPAIR, "restart " + NameLists.text(nodes)),
                withLastGates(s)
                        .setCluster(s.name())
                        .setRestart(true)
                        .addAllNodes(nodes)
                        .setMode(mode)
                        .setNoCanary(
                                trials.config().defaults(s.name()).canaries().isPresent())));
    }

    /** Completes or rolls back a partial reload. Their plans need the agents' lists of modules. */
    CompletableFuture<List<Choice>> ofModules(Situation s) {
        Optional<String> reload = s.findings().stream()
                .filter(f -> s.active().isEmpty() && f.id().isEmpty())
                .flatMap(f -> s.idle().rollout(f.rollout()).stream())
                .filter(r -> r.plan().reload().isPresent())
                .map(RolloutState::id)
                .findFirst();
        var q = CreatePlanRequest.newBuilder().setCluster(s.name());
        return reload.map(id -> dryRun(
                                s,
                                new Choice("complete", Choice.CONTINUE, "load the modules of " + id + " on every node"),
                                q.clone().setReload(ModuleChoice.newBuilder().setRollout(id)))
                        .thenCombine(
                                dryRun(
                                        s,
                                        new Choice("take-back", Choice.REPAIR, "load the modules from before " + id),
                                        q.clone().setRollbackOf(id)),
                                (a, b) -> Stream.concat(a.stream(), b.stream()).toList()))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    private CompletableFuture<Optional<Choice>> dryRun(Situation s, Choice c, CreatePlanRequest.Builder q) {
        return trials.plans()
                .plan("", Futures.unchecked(() -> PlanRequests.read(q.build())).dry(), "")
                .thenApply(plan -> Optional.of(Futures.unchecked(() -> trials.check(s, c, q, plan))))
                .exceptionally(refused -> Optional.empty());
    }

    /** The doctor's advice for the problems that need manual work: silent agents first, and nodes outside the cluster last. */
    static List<Choice> manual(Situation s) {
        Set<String> subjects = new HashSet<>();
        return s.findings().stream()
                .filter(f -> f.node().isEmpty()
                        ? f.id().isEmpty()
                        : s.cluster().nodeNames().contains(f.node())
                                || s.nodes().allMatch(s::inService))
                .filter(f -> !f.repairable() && !f.advice().isEmpty() && !RefusalCode.DRIFT.matches(f.code()))
                .sorted(Comparator.comparing((Doctor.Finding f) -> !silent(s, f))
                        .thenComparing(f -> s.outside(f.node())))
                .filter(f -> subjects.add(f.node()) && subjects.add(task(f)))
                .limit(MAX_MANUAL)
                .map(f -> {
                    Choice c = new Choice("manual" + (f.node().isEmpty() ? "" : "-" + f.node()), Choice.REPAIR, "")
                            .blockedBy(f.code(), task(f))
                            .partial(true);
                    c.remedy.clearKeeps();
                    // Repairing data manually is riskier than restoring it.
                    c.lastResort = !silent(s, f)
                            && (s.dataInDoubt()
                                    || s.lastNodeLeft().isPresent()
                                    || s.upgrade()
                                            .flatMap(u -> s.hazards().doubt(u.rollout()))
                                            .isPresent());
                    return c;
                })
                .toList();
    }

    private static boolean silent(Situation s, Doctor.Finding f) {
        return s.cluster().nodeNames().contains(f.node()) && s.seen(f.node()).isEmpty();
    }

    private static String task(Doctor.Finding f) {
        if (RefusalCode.DATA_UNKNOWN.matches(f.code())) {
            return "if the data has another format, repair it and record that: '"
                    + DataQuestions.command(f.node().isEmpty() ? f.cluster() : f.node(), "VERSION", false) + "'";
        }
        return f.id().isEmpty() ? f.sentence() + ": " + f.advice() : f.advice();
    }
}
