package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.OperationKind;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.script.ScriptControl;
import dev.rota.coordinator.runtime.script.ScriptControl.Checkup;
import dev.rota.coordinator.runtime.script.ScriptControl.Problem;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.coordinator.service.stream.StateStreams;
import dev.rota.coordinator.service.stream.Subscriber;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.coordinator.service.view.RunViews;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptOutlook;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.TransferProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/** Runs scripts and controls their runs. See {@link OperatorApi} for the contract. */
public final class ScriptService {
    private static final StateStreams.Followed<Run> RUN = new StateStreams.Followed<>() {
        @Override
        public Optional<Run> now(CoordinatorState state, String id) {
            return state.runs().find(id);
        }

        @Override
        public boolean ended(Run now) {
            return now.ended();
        }

        /** Any change counts, because it may concern the run's current rollout. */
        @Override
        public boolean touchedBy(String id, String changed) {
            return true;
        }
    };

    private static final int MAX_ONCE = 100;
    private final RequestGate gate;
    private final StateReader state;
    private final ClusterConfig config;
    private final ScriptControl scripts;
    private final RunViews views;
    private final StateStreams streams;
    private final Executor executor;

    ScriptService(
            RequestGate gate,
            StateReader state,
            ClusterConfig config,
            ScriptControl scripts,
            RunViews views,
            StateStreams streams,
            Executor executor) {
        this.gate = gate;
        this.state = state;
        this.config = config;
        this.scripts = scripts;
        this.views = views;
        this.streams = streams;
        this.executor = executor;
    }

    /** Checks a script and starts or resumes its run; a viewer may only check. */
    public CompletableFuture<ScriptAnswer> run(Identity caller, RunScriptRequest q) {
        return gate.call(caller, q.getCheck() ? Role.VIEWER : Role.OPERATOR, by -> {
            requestId(q.getRequestId());
            gate.requireLeader();
            if (q.getOnce().length() > MAX_ONCE) {
                throw usage("the --once value must be at most " + MAX_ONCE + " characters, such as a date");
            }
            ScriptRequests written = ScriptRequests.read(q.getScript());
            ScriptRequests read = written.withDefaults(cluster -> config.defaults(cluster));
            for (Script.Step step : read.steps().values()) {
                if (step.task() instanceof Task.Operation o) {
                    gate.requireFeatureLevel(o.request().options());
                    if (o.kind() == OperationKind.RECONFIGURE) {
                        gate.requireLevel(FeatureLevel.RECONFIGURATION, "a reconfiguration");
                    }
                }
            }
            // The digest covers the script as written, so that a change of the defaults does not make it another
            // script.
            String digest = ScriptCodec.address(written.script()).digest();
            Script script =
                    keepingFinishedSteps(read.script().withDigest(digest).once(q.getOnce()));
            Optional<Run> repeated = scripts.repeated(q.getRequestId(), script);
            if (repeated.isPresent() && !q.getCheck()) {
                return CompletableFuture.completedFuture(begun(repeated.get()));
            }
            return run(q, read, script, by);
        });
    }

    /** A run can only resume if its finished steps are unchanged, so they keep the defaults they had. */
    private Script keepingFinishedSteps(Script script) {
        List<Script.Step> steps = new ArrayList<>(script.steps());
        state.get()
                .runs()
                .unfinished(script.name())
                .filter(run -> run.script().digest().equals(script.digest()))
                .ifPresent(run -> {
                    for (int i = 0; i < run.ends().size(); i++) {
                        steps.set(i, run.script().steps().get(i));
                    }
                });
        return new Script(script.name(), script.digest(), script.once(), script.window(), steps);
    }

    private CompletableFuture<ScriptAnswer> run(RunScriptRequest q, ScriptRequests read, Script script, String by) {
        List<Problem> problems = new ArrayList<>(read.problems());
        SortedMap<Integer, Script.Step> steps = new TreeMap<>(read.steps());
        Optional<Run> before = Optional.empty();
        try {
            scripts.knownWindow(script);
        } catch (Refusal no) {
            problems.add(Problem.of(0, "in-window", no));
            steps.replaceAll((number, step) -> step.unbound());
        }
        if (problems.isEmpty()) {
            try {
                before = scripts.before(script);
            } catch (Refusal no) {
                problems.add(Problem.of(0, "name", no));
            }
        }
        Optional<Run> inProgress = before.filter(r -> !(r.status() instanceof RunStatus.Stopped));
        if (!q.getCheck() && inProgress.isPresent()) {
            Optional<Problem> waits = q.getNoWait() ? waits(inProgress.get()) : Optional.empty();
            return waits.isEmpty()
                    ? begin(q, script, by)
                    : CompletableFuture.completedFuture(ScriptAnswer.newBuilder()
                            .addProblems(view(waits.get()))
                            .build());
        }
        int from = before.map(Run::number).orElse(1);
        return scripts.check(steps.tailMap(from), by)
                .thenComposeAsync(
                        found -> {
                            problems.addAll(found.problems());
                            if (problems.isEmpty() && q.getNoWait()) {
                                try {
                                    scripts.atOnce(script, from, found);
                                } catch (Refusal no) {
                                    problems.add(Problem.of(0, "in-window", no));
                                }
                            }
                            ScriptAnswer answer = answer(read, from, problems, found);
                            return !problems.isEmpty() || q.getCheck()
                                    ? CompletableFuture.completedFuture(answer)
                                    : begin(q, script, by)
                                            .thenApply(run -> answer.toBuilder()
                                                    .mergeFrom(run)
                                                    .build());
                        },
                        executor);
    }

    /** Reports that an active run waits for the calendar, for callers that do not want to wait. */
    private Optional<Problem> waits(Run run) {
        return Optional.of(views.run(run))
                .filter(dev.rota.wire.operator.v1.Run::hasBarred)
                .map(r -> new Problem(
                        0,
                        "in-window",
                        CalendarAdmission.OUTSIDE_WINDOW,
                        "run " + run.id() + " is in progress but waiting: "
                                + r.getBarred().getSentence()
                                + (r.getBarred().hasNext()
                                        ? "; it resumes at "
                                                + TimeCodec.instant(
                                                        r.getBarred().getNext())
                                        : ""),
                        true));
    }

    private CompletableFuture<ScriptAnswer> begin(RunScriptRequest q, Script script, String by) {
        return gate.respond(scripts.run(q.getRequestId(), script, by), this::begun);
    }

    private ScriptAnswer begun(Run run) {
        return ScriptAnswer.newBuilder().setRun(views.run(run)).build();
    }

    private static ScriptAnswer answer(ScriptRequests read, int from, List<Problem> problems, Checkup found) {
        ScriptAnswer.Builder b = ScriptAnswer.newBuilder();
        problems.forEach(p -> b.addProblems(view(p)));
        read.steps().forEach((number, step) -> {
            String sentence = number < from
                    ? "already finished"
                    : Optional.ofNullable(found.plans().get(number))
                            .map(RunViews::outlook)
                            .orElse(found.remarks().getOrDefault(number, ""));
            b.addSteps(ScriptOutlook.newBuilder()
                    .setNumber(number)
                    .setTitle(step.name())
                    .setSentence(sentence));
        });
        return b.build();
    }

    private static ScriptProblem view(Problem p) {
        return ScriptProblem.newBuilder()
                .setStep(p.step())
                .setKey(p.key())
                .setCode(p.code())
                .setSentence(p.sentence())
                .setRefused(p.refused())
                .build();
    }

    /** Lists the runs of one script or of all. */
    public CompletableFuture<RunList> list(Identity caller, ListRunsRequest q) {
        return gate.read(caller, () -> {
            RunList.Builder b = RunList.newBuilder();
            state.get().runs().all().stream()
                    .filter(r -> q.getName().isEmpty() || r.script().name().equals(q.getName()))
                    .forEach(r -> b.addRuns(views.brief(r)));
            return b.build();
        });
    }

    /** Shows a run, given its id or the script's name. */
    public CompletableFuture<dev.rota.wire.operator.v1.Run> get(Identity caller, GetRunRequest q) {
        return gate.read(caller, () -> views.run(scripts.run(q.getRun())));
    }

    /** Follows a run until it ends. */
    public Subscription watch(Identity caller, GetRunRequest q, Subscriber<dev.rota.wire.operator.v1.Run> to)
            throws Refusal {
        RequestGate.authorize(caller, Role.VIEWER);
        AtomicReference<Optional<Seen>> last = new AtomicReference<>(Optional.empty());
        return streams.start(
                RUN,
                () -> scripts.run(q.getRun()).id(),
                r -> {
                    Optional<RolloutState> rollout =
                            r.work().flatMap(w -> state.get().rollout(w.rollout()));
                    Optional<Seen> seen = Optional.of(new Seen(
                            r, rollout, rollout.map(views::transfers).orElse(Map.of()), rollout.map(views::causes)));
                    if (!last.getAndSet(seen).equals(seen)) {
                        to.send(views.run(r));
                    }
                    return true;
                },
                to);
    }

    /** The state last sent to a watcher. */
    private record Seen(
            Run run,
            Optional<RolloutState> rollout,
            Map<String, TransferProgress> transfers,
            Optional<LiveCauses> causes) {}

    /** Confirms a manual step or aborts a run. */
    public CompletableFuture<dev.rota.wire.operator.v1.Run> control(Identity caller, ControlRunRequest q) {
        return gate.call(caller, Role.OPERATOR, by -> {
            requestId(q.getRequestId());
            if (q.getControl() != RunControl.RUN_CONTROL_CONFIRM && q.getControl() != RunControl.RUN_CONTROL_ABORT) {
                throw usage("a control must be given: confirm or abort");
            }
            boolean confirm = q.getControl() == RunControl.RUN_CONTROL_CONFIRM;
            return gate.respond(
                    confirm
                            ? scripts.confirm(q.getRequestId(), q.getRun(), by)
                            : scripts.abort(q.getRequestId(), q.getRun(), by),
                    views::run);
        });
    }
}
