package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.maintenance.ReloadPlanner;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.FetchAdvice;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.release.LatestReleases;
import dev.rota.coordinator.runtime.release.PassedOver;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades.Choice;
import dev.rota.coordinator.runtime.script.ScriptControl.Checkup;
import dev.rota.coordinator.runtime.script.ScriptControl.Problem;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Finds out what would stop a script, as far as that is known before its first step. Runs no command and no check. Thread-safe. */
public final class ScriptInspector {

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final StepPlanner plans;
    private final ScriptChecks questions;
    private final PlanPreconditions preconditions;
    private final AdmissionCheck admission;

    public ScriptInspector(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            StepPlanner plans,
            ScriptChecks questions,
            PlanPreconditions preconditions,
            AdmissionCheck admission) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.plans = plans;
        this.questions = questions;
        this.preconditions = preconditions;
        this.admission = admission;
    }

    /** Inspects steps, given by number. With {@code fetches}, the latest releases are looked up and added to the catalogue. */
    CompletableFuture<Checkup> inspect(SortedMap<Integer, Script.Step> steps, boolean fetches, String by) {
        return new Inspection(fetches ? LatestReleases.Lookup.FRESH : LatestReleases.Lookup.RECORDED, by).of(steps);
    }

    private interface Requirement {
        void check() throws Refusal;
    }

    /** {@code afterChange} means that an earlier step works on the same cluster, and may remove the cause of a refusal. */
    private record Trial(int number, Script.Step step, boolean afterChange, CompletableFuture<Choice> plan) {}

    private final class Inspection {
        private final Checkup found =
                new Checkup(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        private final List<Trial> trials = new ArrayList<>();
        private final Set<String> changed = new TreeSet<>();
        private final Set<String> upgraded = new TreeSet<>();
        private final LatestReleases.Lookup lookup;
        private final String by;

        Inspection(LatestReleases.Lookup lookup, String by) {
            this.lookup = lookup;
            this.by = by;
        }

        CompletableFuture<Checkup> of(SortedMap<Integer, Script.Step> steps) {
            steps.forEach(this::step);
            return CompletableFuture.allOf(trials.stream().map(Trial::plan).toArray(CompletableFuture[]::new))
                    .handle((all, failure) -> {
                        trials.forEach(this::judge);
                        found.problems().sort(Comparator.comparing(Problem::step));
                        found.warnings().sort(Comparator.comparing(Problem::step));
                        return found;
                    });
        }

        private void step(int number, Script.Step step) {
            step.onlyIf().ifPresent(target -> check(number, "only-if", target));
            if (step.task() instanceof Task.Check c) {
                check(number, "check", c.question());
            } else if (step.task() instanceof Task.Command command) {
                command(number, command);
            } else if (step.task() instanceof Task.Manual) {
                found.warnings()
                        .add(new Problem(
                                number,
                                "",
                                DiagnosticCode.MANUAL_STEP.name(),
                                "the run will wait here until an operator runs 'rota run confirm'",
                                false));
            } else if (step.task() instanceof Task.Operation operation && possible(number, operation)) {
                plan(number, step, operation);
            }
        }

        private void check(int number, String key, CheckTarget target) {
            questions
                    .problem(target)
                    .ifPresent(why -> found.problems()
                            .add(new Problem(number, key + ".command", RefusalCode.NO_COMMAND.name(), why, false)));
        }

        private void command(int number, Task.Command task) {
            if (task.onNodes()) {
                if (!meets(
                        number,
                        "run.cluster",
                        () -> found.remarks().put(number, "on " + NameLists.text(CommandSteps.hosts(config, task))))) {
                    return;
                }
                meets(number, "run.cluster", () -> new ApprovalPolicy(state, config).checkCommand(task.cluster()));
                meets(number, "run.cluster", () -> preconditions.connected(CommandSteps.hosts(config, task)));
            }
            meets(number, "run.command", () -> exists(task, task.command()));
            if (task.hasUndo()) {
                meets(number, "run.undo", () -> exists(task, task.undo()));
            }
        }

        private void exists(Task.Command task, String name) throws Refusal {
            if (task.onNodes()) {
                preconditions.hasCommand(CommandSteps.hosts(config, task), name);
            } else {
                var unused = ScriptChecks.command(config, name);
            }
        }

        /** Whether the operation's names and versions are known. */
        private boolean possible(int number, Task.Operation o) {
            String key = o.kind().label() + ".";
            if (!meets(number, key + "cluster", () -> config.cluster(o.cluster()))) {
                return false;
            }
            int before = found.problems().size();
            if (!o.toLatest()) {
                // The plan for the latest release is made ahead, so that it can be approved.
                meets(
                        number,
                        key + "cluster",
                        () -> new ApprovalPolicy(state, config).checkScript(o.cluster(), o.kind()));
            }
            meets(number, key + "cluster", () -> available(o));
            meets(number, key + (o.kind() == OperationKind.RELOAD ? "from" : "to"), () -> hasRelease(o));
            o.request()
                    .options()
                    .commands()
                    .names()
                    .forEach((phase, name) -> meets(
                            number,
                            key + phase.label(),
                            () -> preconditions.hasCommand(
                                    config.cluster(o.cluster()).nodeNames().stream()
                                            .filter(o.request().options().selection()::includes)
                                            .toList(),
                                    name)));
            return found.problems().size() == before;
        }

        private void available(Task.Operation o) throws Refusal {
            Inventory.Cluster cluster = config.cluster(o.cluster());
            if (o.kind() == OperationKind.RELOAD
                    && revisions.product(cluster).modules().isEmpty()) {
                throw new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_MODULES,
                        ReloadPlanner.noModules(cluster).sentence());
            }
            if (changed.isEmpty() && !o.toLatest()) {
                preconditions.notBusy(o.request());
            }
        }

        private void hasRelease(Task.Operation o) throws Refusal {
            Inventory.Cluster cluster = config.cluster(o.cluster());
            Optional<Version> release = o.release();
            try {
                if (release.isPresent()) {
                    PlanPreconditions.notWithdrawn(Catalogue.release(state.get(), cluster.recipe(), release.get()));
                }
            } catch (Refusal no) {
                throw new FetchAdvice(config.releases(), revisions.product(cluster)).addedTo(no, o.request());
            }
        }

        private boolean meets(int number, String key, Requirement requirement) {
            try {
                requirement.check();
                return true;
            } catch (Refusal no) {
                found.problems().add(Problem.of(number, key, no));
                return false;
            }
        }

        /** Only an upgrade makes the plans of later steps meaningless, and a later upgrade is the only one whose plan has requirements. */
        private void plan(int number, Script.Step step, Task.Operation o) {
            boolean afterChange = !changed.add(o.cluster());
            boolean upgrades = o.kind() == OperationKind.UPGRADE;
            if (upgraded.contains(o.cluster()) || (afterChange && !upgrades)) {
                found.remarks()
                        .put(number, "planned when the step starts, because an earlier step changes " + o.cluster());
                if (upgrades) {
                    found.warnings()
                            .add(new Problem(
                                    number,
                                    "",
                                    RefusalCode.NOT_CHECKED.name(),
                                    "its reviews and manual steps depend on the earlier upgrade; one upgrade step finds the whole path by itself",
                                    false));
                }
            } else {
                trials.add(new Trial(number, step, afterChange, plans.plan(o, true, lookup, by)));
            }
            if (upgrades) {
                upgraded.add(o.cluster());
            }
        }

        private void judge(Trial trial) {
            try {
                Choice choice = trial.plan().join();
                choice.plan().ifPresent(plan -> planned(trial, plan));
                choice.beyond().ifPresent(why -> passedOver(trial, why));
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof Refusal no) || RefusalCode.NOT_LEADER.matches(no.code())) {
                    throw e;
                }
                refused(trial, no);
            }
        }

        private void passedOver(Trial trial, PassedOver why) {
            found.remarks().put(trial.number(), "passed over");
            found.passedOver().put(trial.number(), why);
            found.warnings()
                    .add(new Problem(
                            trial.number(),
                            "",
                            DiagnosticCode.PASSED_OVER.name(),
                            why.sentence() + "; the run continues without it",
                            false));
        }

        private void refused(Trial trial, Refusal no) {
            if (ScriptRunner.nothingToDo(no)) {
                found.remarks().put(trial.number(), "currently nothing to do: " + no.getMessage());
            } else if (trial.step().onlyIf().isPresent()) {
                found.remarks()
                        .put(trial.number(), "would be refused now if its condition were true: " + no.getMessage());
            } else {
                (trial.afterChange() ? found.warnings() : found.problems()).add(Problem.of(trial.number(), "", no));
            }
        }

        private void planned(Trial trial, Plan plan) {
            found.plans().put(trial.number(), plan);
            for (PlanRequirement requirement : admission.of(plan)) {
                if (requirement.state() == PlanRequirement.State.UNMET && lasts(requirement)) {
                    boolean mayNotMatter =
                            trial.step().onlyIf().isPresent() || trial.step().continues();
                    (mayNotMatter ? found.warnings() : found.problems())
                            .add(new Problem(trial.number(), "", requirement.code(), requirement.sentence(), true));
                }
            }
            for (ManualStep manual : plan.evidence().manual()) {
                found.warnings()
                        .add(new Problem(
                                trial.number(),
                                "",
                                DiagnosticCode.MANUAL_STEP.name(),
                                "the rollout will wait at manual step " + manual.id() + " (" + manual.title()
                                        + ") until an operator runs 'rota rollouts confirm " + plan.cluster() + "'",
                                false));
            }
            if (!plan.turns().pausesBefore().isEmpty()) {
                found.warnings()
                        .add(new Problem(
                                trial.number(),
                                "",
                                DiagnosticCode.PAUSED_AFTER_CANARY.name(),
                                "the rollout will pause after its canaries until an operator runs 'rota rollouts resume "
                                        + plan.cluster() + "'",
                                false));
            }
        }

        /** The others end by themselves or were checked by name. A rehearsal that still runs may pass before the step begins. */
        private boolean lasts(PlanRequirement requirement) {
            return requirement.kind() != PlanRequirement.Kind.CALENDAR
                    && !RefusalCode.CLUSTER_BUSY.matches(requirement.code())
                    && !RefusalCode.REHEARSAL_RUNNING.matches(requirement.code());
        }
    }
}
