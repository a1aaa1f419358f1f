package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.request.ScriptText;
import dev.rota.coordinator.runtime.script.ScriptControl;
import dev.rota.coordinator.runtime.script.ScriptControl.Checkup;
import dev.rota.coordinator.runtime.script.ScriptControl.Problem;
import dev.rota.coordinator.runtime.script.StandingScripts;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.ScriptRequests;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.stream.StateStreams;
import dev.rota.coordinator.service.stream.Subscriber;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.coordinator.service.view.RunViews;
import dev.rota.coordinator.service.view.StandingScriptViews;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.ControlStandingScriptRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptOutlook;
import dev.rota.wire.operator.v1.ScriptProblem;
import dev.rota.wire.operator.v1.TransferProgress;
import java.time.temporal.ChronoUnit;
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
    static final StateStreams.Followed<Run> RUN = new StateStreams.Followed<>() {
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
    private final StandingScripts standing;
    private final RunViews views;
    private final StandingScriptViews standingViews;
    private final StateStreams streams;
    private final Executor executor;

    ScriptService(
            RequestGate gate,
            StateReader state,
            ClusterConfig config,
            ScriptControl scripts,
            StandingScripts standing,
            RunViews views,
            StandingScriptViews standingViews,
            StateStreams streams,
            Executor executor) {
        this.gate = gate;
        this.state = state;
        this.config = config;
        this.scripts = scripts;
        this.standing = standing;
        this.views = views;
        this.standingViews = standingViews;
        this.streams = streams;
        this.executor = executor;
    }

    /** Checks a script, and then starts or resumes its run, or makes it a standing script. A viewer may only check. */
    public CompletableFuture<ScriptAnswer> run(Identity caller, RunScriptRequest q) {
        return gate.call(caller, q.getCheck() ? Role.VIEWER : Role.OPERATOR, Requirement.NONE, by -> {
            requestId(q.getRequestId());
            gate.requireLeader();
            if (q.getOnce().length() > MAX_ONCE) {
                throw usage("the --once value must be at most " + MAX_ONCE + " characters, such as a date");
            }
            if (q.getScript().getRepeat() && (q.getNoWait() || !q.getOnce().isEmpty())) {
                throw usage(
                        "a script that repeats runs once in each opening, so it takes neither --once nor --no-wait");
            }
            ScriptRequests written = ScriptRequests.read(q.getScript());
            gate.require(
                    caller,
                    rights -> rights.script(written.script(), written.problems().isEmpty()));
            ScriptRequests read = written.withDefaults(cluster -> config.defaults(cluster));
            // The digest covers the script as written, so that a change of the defaults does not make it another
            // script.
            String digest = ScriptCodec.address(written.script()).digest();
            Script script =
                    keepingFinishedSteps(read.script().withDigest(digest).once(q.getOnce()));
            Optional<Run> repeated = scripts.repeated(q.getRequestId(), script);
            if (repeated.isPresent() && !q.getCheck()) {
                return CompletableFuture.completedFuture(begun(repeated.get()));
            }
            // Looking for the latest release adds it to the catalogue, which a viewer may not change.
            boolean fetches = caller instanceof Identity.Operator operator && operator.role() != Role.VIEWER;
            return run(q, read, script, fetches, by);
        });
    }

    /** A run can only resume if its finished steps are unchanged, so they keep the defaults they had. */
    private Script keepingFinishedSteps(Script script) {
        List<Script.Step> steps = new ArrayList<>(script.steps());
        state.get()
                .runs()
                .unfinished(script.name())
                .filter(run -> !script.repeats() && run.script().digest().equals(script.digest()))
                .ifPresent(run -> {
                    for (int i = 0; i < run.ends().size(); i++) {
                        steps.set(i, run.script().steps().get(i));
                    }
                });
        return script.withSteps(steps);
    }

    private CompletableFuture<ScriptAnswer> run(
            RunScriptRequest q, ScriptRequests read, Script script, boolean fetches, String by) {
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
        return scripts.check(steps.tailMap(from), fetches, by)
                .thenApply(found -> q.getNoWait() ? found : found.toleratingBusyClusters())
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
                            ScriptAnswer answer = answer(read, from, problems, found)
                                    .addAllWarnings(
                                            replacement(script, by).stream().toList())
                                    .build();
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
        if (script.repeats()) {
            return gate.respond(
                    standing.submit(q.getRequestId(), script, by),
                    stored -> ScriptAnswer.newBuilder()
                            .setStanding(standingViews.of(stored))
                            .build());
        }
        return gate.respond(scripts.run(q.getRequestId(), script, by), this::begun);
    }

    private ScriptAnswer begun(Run run) {
        return ScriptAnswer.newBuilder().setRun(views.run(run)).build();
    }

    private static ScriptAnswer.Builder answer(ScriptRequests read, int from, List<Problem> problems, Checkup found) {
        ScriptAnswer.Builder b = ScriptAnswer.newBuilder();
        problems.forEach(p -> b.addProblems(view(p)));
        found.warnings().forEach(p -> b.addWarnings(view(p)));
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
        return b;
    }

    /** The warning for a script that replaces another operator's. */
    private Optional<ScriptProblem> replacement(Script script, String by) {
        return Optional.ofNullable(state.get().runs().standing().get(script.name()))
                .filter(old -> script.repeats() && !old.by().equals(by))
                .map(old -> view(new Problem(
                        0,
                        "name",
                        RefusalCode.NAME_TAKEN.name(),
                        "this replaces the standing script that " + old.by() + " submitted at "
                                + old.submittedAt().truncatedTo(ChronoUnit.SECONDS),
                        false)));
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

    /** Lists the runs and the standing scripts with one name, or all. */
    public CompletableFuture<RunList> list(Identity caller, ListRunsRequest q) {
        return gate.read(caller, Requirement.NONE, () -> {
            ClusterRights rights = gate.rights(caller);
            RunList.Builder b = RunList.newBuilder();
            state.get().runs().all().stream()
                    .filter(r -> q.getName().isEmpty() || r.script().name().equals(q.getName()))
                    .filter(r -> rights.sees(r.script()))
                    .forEach(r -> b.addRuns(views.brief(r)));
            state.get().runs().standing().values().stream()
                    .filter(s -> q.getName().isEmpty() || s.name().equals(q.getName()))
                    .filter(s -> rights.sees(s.script()))
                    .forEach(s -> b.addStanding(standingViews.of(s)));
            if (q.hasTextOf()) {
                b.setText(new ScriptText(config::defaults).of(stored(caller, q.getTextOf())));
            }
            return b.build();
        });
    }

    /** The standing script of that name, or else the script of that run. */
    private Script stored(Identity caller, String reference) throws Refusal {
        var found = state.get().runs().standing().get(reference);
        if (found != null) {
            gate.require(caller, rights -> rights.standingScript(reference));
            return found.toRun(config::defaultOnFailure);
        }
        gate.require(caller, rights -> rights.run(reference));
        return state.run(reference).script();
    }

    /** Shows a run, given its id or the script's name. */
    public CompletableFuture<dev.rota.wire.operator.v1.Run> get(Identity caller, GetRunRequest q) {
        return gate.read(caller, rights -> rights.run(q.getRun()), () -> views.run(state.run(q.getRun())));
    }

    /** Follows a run until it ends. */
    public Subscription watch(Identity caller, GetRunRequest q, Subscriber<dev.rota.wire.operator.v1.Run> to)
            throws Refusal {
        RequestGate.requireRole(caller, Role.VIEWER);
        AtomicReference<Optional<Seen>> last = new AtomicReference<>(Optional.empty());
        return streams.start(
                RUN,
                () -> {
                    gate.require(caller, rights -> rights.run(q.getRun()));
                    return state.run(q.getRun()).id();
                },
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

    /** Answers a run that waits for an operator, or aborts a run. */
    public CompletableFuture<dev.rota.wire.operator.v1.Run> control(Identity caller, ControlRunRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.run(q.getRun()), by -> {
            requestId(q.getRequestId());
            return gate.respond(
                    switch (q.getControl()) {
                        case RUN_CONTROL_CONFIRM -> scripts.confirm(q.getRequestId(), q.getRun(), by);
                        case RUN_CONTROL_ABORT -> scripts.abort(q.getRequestId(), q.getRun(), by);
                        case RUN_CONTROL_RETRY -> scripts.retry(q.getRequestId(), q.getRun(), by);
                        case RUN_CONTROL_UNSPECIFIED, UNRECOGNIZED ->
                            throw usage("a control must be given: confirm, retry or abort");
                    },
                    views::run);
        });
    }

    /** Pauses, resumes or removes a standing script. */
    public CompletableFuture<dev.rota.wire.operator.v1.StandingScript> controlStanding(
            Identity caller, ControlStandingScriptRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.standingScript(q.getName()), by -> {
            requestId(q.getRequestId());
            return switch (q.getControl()) {
                case STANDING_CONTROL_PAUSE ->
                    gate.respond(standing.pause(q.getRequestId(), q.getName(), by), standingViews::of);
                case STANDING_CONTROL_RESUME ->
                    gate.respond(standing.resume(q.getRequestId(), q.getName()), standingViews::of);
                case STANDING_CONTROL_REMOVE ->
                    gate.respond(
                            standing.remove(q.getRequestId(), q.getName()),
                            done -> StandingScriptViews.removed(q.getName()));
                case STANDING_CONTROL_UNSPECIFIED, UNRECOGNIZED ->
                    throw usage("a control must be given: pause, resume or remove");
            };
        });
    }
}
