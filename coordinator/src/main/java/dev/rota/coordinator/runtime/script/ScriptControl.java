package dev.rota.coordinator.runtime.script;

import dev.rota.contract.OperationKind;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.maintenance.ReloadPlanner;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanPreconditions;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.RunMachine;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks scripts, and starts, confirms and aborts their runs. Thread-safe. */
public final class ScriptControl {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptControl.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final Proposer proposer;
    private final StepPlanner plans;
    private final ScriptChecks questions;
    private final PlanPreconditions preconditions;
    private final AdmissionScheduler admissions;
    private final Clock clock;

    public ScriptControl(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            Proposer proposer,
            StepPlanner plans,
            ScriptChecks questions,
            PlanPreconditions preconditions,
            AdmissionScheduler admissions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.proposer = proposer;
        this.plans = plans;
        this.questions = questions;
        this.preconditions = preconditions;
        this.admissions = admissions;
        this.clock = clock;
    }

    /**
     * A problem that prevents a script from running.
     *
     * @param step the step number, from 1; 0 for the script as a whole
     * @param key the script key that it concerns; empty for the whole step
     * @param refused whether the script is valid but would be refused in the current state
     */
    public record Problem(int step, String key, String code, String sentence, boolean refused) {
        /** Converts a refusal that concerns one key of a step. */
        public static Problem of(int step, String key, Refusal no) {
            return new Problem(
                    step,
                    key,
                    no.code(),
                    String.valueOf(no.getMessage()),
                    no.kind() == Kind.REFUSED || no.kind() == Kind.UNAVAILABLE);
        }
    }

    /**
     * The result of checking steps.
     *
     * @param problems the problems, ordered by step
     * @param plans the plans that would be made now, by step
     * @param remarks notes on the steps that cannot be planned yet
     */
    public record Checkup(List<Problem> problems, SortedMap<Integer, Plan> plans, SortedMap<Integer, String> remarks) {}

    /** Validates steps, given by number, as far as is possible before the first one runs. Runs no external checks. */
    public CompletableFuture<Checkup> check(SortedMap<Integer, Script.Step> steps, String by) {
        Checkup found = new Checkup(new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
        SortedMap<Integer, CompletableFuture<Plan>> planned = new TreeMap<>();
        Set<String> changed = new TreeSet<>();
        steps.forEach((number, step) -> {
            step.onlyIf().ifPresent(q -> check(number, "only-if", q, found));
            if (step.task() instanceof Task.Check c) {
                check(number, "check", c.question(), found);
            }
            if (step.task() instanceof Task.Operation o && possible(number, o, changed.isEmpty(), found)) {
                if (changed.add(o.cluster())) {
                    planned.put(
                            number,
                            plans.plan(o, true, by)
                                    .thenApply(plan -> Futures.unchecked(() -> withoutFailedRehearsal(plan))));
                } else {
                    found.remarks()
                            .put(
                                    number,
                                    "planned when the step starts, because an earlier step changes " + o.cluster());
                }
            }
        });
        return CompletableFuture.allOf(planned.values().toArray(CompletableFuture[]::new))
                .handle((all, failure) -> {
                    planned.forEach(
                            (number, plan) -> planned(number, Objects.requireNonNull(steps.get(number)), plan, found));
                    found.problems().sort(Comparator.comparing(Problem::step));
                    return found;
                });
    }

    /** A rehearsal that still runs may pass before the step begins. */
    private Plan withoutFailedRehearsal(Plan plan) throws Refusal {
        var failed = RehearsalRules.obstacle(state.get().registry().rehearsals(), plan)
                .filter(no -> RefusalCode.REHEARSAL_FAILED.matches(no.code()));
        if (failed.isPresent()) {
            throw Refusal.of(failed.get());
        }
        return plan;
    }

    /** Checks that the script's window exists. Its scope is checked with the plans. */
    public void knownWindow(Script script) throws Refusal {
        String window = script.window();
        if (!window.isEmpty()) {
            String name = window.equals(Script.ANY_WINDOW) ? "" : window;
            WindowBindings.known(
                    state.get().calendar(),
                    Optional.of(new WindowBinding(name, WindowBinding.AtClose.FINISH, new TreeMap<>())));
        }
    }

    /** Refuses unless the calendar currently lets step {@code from}, counted from 1, and the next operation start immediately. */
    public void atOnce(Script script, int from, Checkup found) throws Refusal {
        if (script.waitsAt(from - 1)) {
            CalendarAdmission admission = RunAdmission.admission(state.get().calendar(), script, now());
            if (!admission.open(now())) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.OUTSIDE_WINDOW,
                        "the run would have to wait: " + admission.sentence()
                                + admission
                                        .next()
                                        .map(t -> "; the next opening starts at " + t)
                                        .orElse(""));
            }
        }
        Optional<Plan> first = found.plans().values().stream().findFirst();
        if (first.isPresent()) {
            WindowBindings.atOnce(first.get(), admissions.of(first.get()), now());
        }
    }

    private void check(int step, String key, CheckTarget q, Checkup found) {
        questions
                .problem(q)
                .ifPresent(why -> found.problems()
                        .add(new Problem(step, key + ".command", RefusalCode.NO_COMMAND.name(), why, false)));
    }

    /** Whether the operation's names and versions are known. {@code first} means that no earlier step changes a cluster. */
    private boolean possible(int step, Task.Operation o, boolean first, Checkup found) {
        String key = "cluster";
        try {
            Inventory.Cluster cluster = config.cluster(o.cluster());
            new ApprovalPolicy(state, config).checkScript(cluster.name(), o.kind());
            if (o.kind() == OperationKind.RELOAD
                    && revisions.product(cluster).modules().isEmpty()) {
                var no = ReloadPlanner.noModules(cluster);
                throw new Refusal(Kind.NOT_FOUND, RefusalCode.NO_MODULES, no.sentence());
            }
            if (first) {
                preconditions.notBusy(cluster.name());
            }
            key = o.kind() == OperationKind.RELOAD ? "from" : "to";
            Optional<Version> release = o.release();
            if (release.isPresent()) {
                PlanPreconditions.notWithdrawn(Catalogue.release(state.get(), cluster.recipe(), release.get()));
            }
            return true;
        } catch (Refusal no) {
            found.problems().add(Problem.of(step, o.kind().label() + "." + key, no));
            return false;
        }
    }

    private static void planned(int number, Script.Step step, CompletableFuture<Plan> made, Checkup found) {
        try {
            found.plans().put(number, made.join());
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof Refusal no) || RefusalCode.NOT_LEADER.matches(no.code())) {
                throw e;
            }
            if (ScriptRunner.nothingToDo(no)) {
                found.remarks().put(number, "currently nothing to do: " + no.getMessage());
            } else if (step.onlyIf().isPresent()) {
                found.remarks().put(number, "would be refused now if its condition were true: " + no.getMessage());
            } else {
                found.problems().add(Problem.of(number, "", no));
            }
        }
    }

    /**
     * The stopped or active run that the script would continue; empty if a new run would start.
     *
     * @throws Refusal if an unfinished run with the same name conflicts with the script
     */
    public Optional<Run> before(Script script) throws Refusal {
        if (config.inventory().cluster(script.name()).isPresent()) {
            throw new Refusal(
                    Kind.USAGE,
                    RefusalCode.NAME_TAKEN,
                    "'" + script.name()
                            + "' is the name of a cluster, so run ids would clash with rollout ids; rename the script");
        }
        Optional<Run> run = state.get().runs().unfinished(script.name());
        if (run.isEmpty() || run.get().script().digest().equals(script.digest())) {
            return run;
        }
        if (run.get().status() instanceof RunStatus.Stopped) {
            RunEvent again = new RunEvent.Resumed(script, "", now());
            if (RunMachine.next(run.get(), again) instanceof RunMachine.Move.Rejected no) {
                throw new Refusal(Kind.REFUSED, no.code(), no.reason());
            }
            return run;
        }
        throw new Refusal(
                Kind.REFUSED,
                RefusalCode.RUN_UNFINISHED,
                "run " + run.get().id() + " is in progress with a different version of the script; wait until it ends"
                        + " or stops, or abort it with 'rota run abort " + script.name() + "'");
    }

    /** Starts a run or resumes the stopped one. An active run is not changed. */
    public CompletableFuture<Run> run(String requestId, Script script, String by) {
        return proposer.submit(() -> {
            Optional<Run> repeated = repeated(requestId, script);
            Optional<Run> before = repeated.isPresent() ? repeated : before(script);
            if (repeated.isEmpty() && before.isEmpty()) {
                Run begun = run(proposer.propose(new Entry.RunStarted(requestId, script, by, now())));
                proposer.onCommit(() -> LOG.info("{} started script {} as run {}", by, script.name(), begun.id()));
                return begun;
            } else if (repeated.isEmpty() && before.get().status() instanceof RunStatus.Stopped) {
                Run resumed = happened(requestId, before.get(), new RunEvent.Resumed(script, by, now()));
                proposer.onCommit(() -> LOG.info(
                        "{} resumed run {} at step {}",
                        by,
                        before.get().id(),
                        before.get().number()));
                return resumed;
            } else {
                return before.get();
            }
        });
    }

    /** Confirms that an operator has performed the manual step that the run waits for. */
    public CompletableFuture<Run> confirm(String requestId, String ref, String by) {
        return control(requestId, ref, by, "confirmed", new RunEvent.Confirmed(by, now()));
    }

    /** Ends a run; the rollout of its step ends at its next safe point. */
    public CompletableFuture<Run> abort(String requestId, String ref, String by) {
        return control(requestId, ref, by, "aborted", new RunEvent.Aborted(by, now()));
    }

    private CompletableFuture<Run> control(String requestId, String ref, String by, String does, RunEvent event) {
        return proposer.submit(() -> {
            Optional<Run> repeated = repeated(requestId);
            if (repeated.isPresent()) {
                return repeated.get();
            }
            Run run = run(ref);
            Run changed = happened(requestId, run, event);
            proposer.onCommit(() -> LOG.info("{} {} step {} of run {}", by, does, run.number(), run.id()));
            return changed;
        });
    }

    private Run happened(String requestId, Run run, RunEvent event) throws Refusal {
        return run(proposer.propose(new Entry.RunChanged(requestId, run.id(), run.revision(), event)));
    }

    /** The existing run for this request id, or else an ended run with the script's name and {@code once} key. */
    public Optional<Run> repeated(String requestId, Script script) {
        return repeated(requestId).or(() -> state.get().runs().done(script));
    }

    private Optional<Run> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId))
                .flatMap(id -> state.get().runs().find(id));
    }

    /** Finds a run by id or script name. A name resolves to its unfinished run, or else its newest. */
    public Run run(String ref) throws Refusal {
        return state.get()
                .runs()
                .named(ref)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND, RefusalCode.NO_RUN, "there is no run '" + ref + "'; see 'rota run list'"));
    }

    private Instant now() {
        return clock.now();
    }
}
