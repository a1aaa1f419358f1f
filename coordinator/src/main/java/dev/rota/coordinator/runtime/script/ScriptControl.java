package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.release.PassedOver;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.RunMachine;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks scripts, and starts, confirms and aborts their runs. Thread-safe. */
public final class ScriptControl {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptControl.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final ScriptInspector inspector;
    private final AdmissionScheduler admissions;
    private final Clock clock;

    public ScriptControl(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            ScriptInspector inspector,
            AdmissionScheduler admissions,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.inspector = inspector;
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
     * @param warnings what will need an operator or may stop the run, but does not prevent its start
     * @param plans the plans that would be made now, by step
     * @param remarks notes on the steps that cannot be planned yet
     * @param passedOver the work that the run would leave to an operator, by step
     */
    public record Checkup(
            List<Problem> problems,
            List<Problem> warnings,
            SortedMap<Integer, Plan> plans,
            SortedMap<Integer, String> remarks,
            SortedMap<Integer, PassedOver> passedOver) {

        /** A run waits for a busy cluster, which only leaves its step unchecked. */
        public Checkup toleratingBusyClusters() {
            List<Problem> remaining = new ArrayList<>();
            List<Problem> allWarnings = new ArrayList<>(warnings);
            for (Problem problem : problems) {
                if (RefusalCode.CLUSTER_BUSY.matches(problem.code())) {
                    allWarnings.add(new Problem(
                            problem.step(),
                            "",
                            RefusalCode.NOT_CHECKED.name(),
                            "the step will wait for its cluster, and cannot be checked while that is busy",
                            false));
                } else {
                    remaining.add(problem);
                }
            }
            allWarnings.sort(Comparator.comparing(Problem::step));
            return new Checkup(remaining, allWarnings, plans, remarks, passedOver);
        }
    }

    /** Validates steps, given by number. With {@code fetches}, the releases that {@code to: latest} means are added to the catalogue. */
    public CompletableFuture<Checkup> check(SortedMap<Integer, Script.Step> steps, boolean fetches, String by) {
        return inspector.inspect(steps, fetches, by);
    }

    /** Checks that the script's window exists, and is for one of its clusters. The rest of its scope is checked with the plans. */
    public void knownWindow(Script script) throws Refusal {
        String window = script.window();
        if (!window.isEmpty()) {
            String name = window.equals(Script.ANY_WINDOW) ? "" : window;
            WindowBindings.known(
                    state.get().calendar(),
                    Optional.of(new WindowBinding(name, WindowBinding.AtClose.FINISH, new TreeMap<>())),
                    script.clusters());
        }
        Optional<String> foreign = RunAdmission.foreignWindow(state.get().calendar(), script);
        if (foreign.isPresent()) {
            throw new Refusal(Kind.REFUSED, RefusalCode.WINDOW_SCOPE, foreign.get());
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
        if (script.repeats()) {
            return Optional.empty();
        } else if (state.get().runs().standing().containsKey(script.name())) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NAME_TAKEN,
                    "'" + script.name()
                            + "' is a standing script; give this one another name, or first run 'rota run remove "
                            + script.name() + "'");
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
                Run begun = state.run(proposer.propose(new Entry.RunStarted(requestId, script, by, now())));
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

    /** Confirms the manual step that the run waits for, a command with an unknown outcome, or the repair of a failed clean-up. */
    public CompletableFuture<Run> confirm(String requestId, String ref, String by) {
        return control(requestId, ref, by, "confirmed", run -> new RunEvent.Confirmed(by, now()));
    }

    /** Repeats the undo commands that have failed, or else resumes a stopped run. */
    public CompletableFuture<Run> retry(String requestId, String ref, String by) {
        return control(requestId, ref, by, "retried", run -> {
            if (run.hasFailedUndo()) {
                return new RunEvent.UndoRetried(by, now());
            } else if (run.status() instanceof RunStatus.Stopped) {
                return new RunEvent.Resumed(currentScript(run), by, now());
            }
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NOT_NOW,
                    "run " + run.id() + " has neither stopped at a failed step nor a failed undo; see 'rota why "
                            + run.id() + "'");
        });
    }

    /** An operator corrects the failed step of a standing script by replacing that script. */
    private Script currentScript(Run run) {
        return Optional.ofNullable(
                        state.get().runs().standing().get(run.script().name()))
                .map(standing -> standing.toRun(config::defaultOnFailure)
                        .once(run.script().once()))
                .filter(script -> run.script().repeats()
                        && script.beginsAs(run.script(), run.ends().size()))
                .orElse(run.script());
    }

    private interface Answer {
        RunEvent to(Run run) throws Refusal;
    }

    /** Ends a run; the rollout of its step ends at its next safe point. */
    public CompletableFuture<Run> abort(String requestId, String ref, String by) {
        return control(requestId, ref, by, "aborted", run -> new RunEvent.Aborted(by, now()));
    }

    private CompletableFuture<Run> control(String requestId, String ref, String by, String does, Answer answer) {
        return proposer.submit(() -> {
            Optional<Run> repeated = repeated(requestId);
            if (repeated.isPresent()) {
                return repeated.get();
            }
            Run run = state.run(ref);
            Run changed = happened(requestId, run, answer.to(run));
            proposer.onCommit(() -> LOG.info("{} {} step {} of run {}", by, does, run.number(), run.id()));
            return changed;
        });
    }

    private Run happened(String requestId, Run run, RunEvent event) throws Refusal {
        return state.run(proposer.propose(new Entry.RunChanged(requestId, run.id(), run.revision(), event)));
    }

    /** The existing run for this request id, or else an ended run with the script's name and {@code once} key. */
    public Optional<Run> repeated(String requestId, Script script) {
        return repeated(requestId).or(() -> state.get().runs().done(script));
    }

    private Optional<Run> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId))
                .flatMap(id -> state.get().runs().find(id));
    }

    private Instant now() {
        return clock.now();
    }
}
