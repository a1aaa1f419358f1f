package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.notification.NoticeText;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.script.ScriptControl.Checkup;
import dev.rota.coordinator.runtime.script.ScriptControl.Problem;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.script.Task;
import dev.rota.wire.agent.v1.HostCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects the scripts that wait for a window while there is still time to act, and notifies about those that would stop. It also fetches
 * their releases and stages them on the nodes. {@link #findings} is thread-safe; the rest is confined to the event loop.
 */
public final class AdvanceChecks {

    /** A script is inspected when the leader first sees it wait, and again this long before its opening. */
    private static final List<Duration> LEADS = List.of(Duration.ofHours(24), Duration.ofHours(1));

    /** While a script would stop, it is inspected this often, so that the finding ends with its cause. */
    private static final Duration WHILE_FAILING = Duration.ofMinutes(15);

    /** How long an agent may be away, or take to find a new leader, before it is reported as missing. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private static final Duration EVERY = Duration.ofSeconds(3);
    private static final Logger LOG = LoggerFactory.getLogger(AdvanceChecks.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final Proposer proposer;
    private final StandingScripts standing;
    private final Consumer<Plan> stage;
    private final Executor loop;
    private final Clock clock;

    private final Map<String, Report> reports = new ConcurrentHashMap<>();
    private final Set<String> busy = new HashSet<>();
    private Duration leadsSince = Duration.ZERO;
    private Duration nextTick = Duration.ZERO;

    /** A script that waits for an opening, and the number of its next step. */
    private record Waiting(Script script, int step, String by, Instant opening) {}

    /** A change of these inputs makes a report outdated. */
    private record Basis(
            Waiting waiting,
            long leadsPassed,
            NotesReviews reviews,
            Map<String, Release> releases,
            Set<String> leaderCommands,
            List<Agent> agents) {}

    private record Agent(boolean connected, List<HostCommand> commands) {}

    private record Report(Basis basis, Instant at, Optional<String> wouldStop) {}

    public AdvanceChecks(
            StateReader state,
            ClusterConfig config,
            AgentRegistry agents,
            Proposer proposer,
            StandingScripts standing,
            Consumer<Plan> stage,
            Executor loop,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.proposer = proposer;
        this.standing = standing;
        this.stage = stage;
        this.loop = loop;
        this.clock = clock;
    }

    /** Call it when the leadership has changed. */
    public void leadershipChanged() {
        leadsSince = clock.passed();
        reports.clear();
    }

    /** Call it on the leader. */
    public void tick(ScriptInspector inspector) {
        if (clock.passed().compareTo(nextTick) < 0) {
            return;
        }
        nextTick = clock.passed().plus(EVERY);
        List<Waiting> all = waiting();
        reports.keySet()
                .retainAll(all.stream().map(waiting -> waiting.script().name()).toList());
        all.stream().filter(this::due).forEach(waiting -> inspect(inspector, waiting));
    }

    private List<Waiting> waiting() {
        CoordinatorState s = state.get();
        Instant now = clock.now();
        List<Waiting> all = new ArrayList<>();
        for (Run run : s.runs().unfinished()) {
            // A rollout that waits checks its own requirements, so only the steps after it are left.
            boolean rolloutWaits =
                    RunActivity.rollout(s, run).filter(ClusterQueue::onlyWaits).isPresent();
            if (rolloutWaits || run.status() instanceof RunStatus.Waiting) {
                RunAdmission.opening(s.calendar(), run.script(), now)
                        .ifPresent(opening -> all.add(new Waiting(
                                run.script(), run.number() + (rolloutWaits ? 1 : 0), run.by(), opening.from())));
            }
        }
        for (StandingScript script : s.runs().standing().values()) {
            if (!script.paused() && s.runs().unfinished(script.name()).isEmpty()) {
                standing.due(script)
                        .ifPresent(opening -> all.add(new Waiting(script.script(), 1, script.by(), opening.from())));
            }
        }
        all.removeIf(waiting -> !waiting.opening().isAfter(now));
        return all;
    }

    private Basis basis(Waiting waiting) {
        long passed = LEADS.stream()
                .filter(lead -> !clock.now().isBefore(waiting.opening().minus(lead)))
                .count();
        List<Agent> offered = waiting.script().clusters().stream()
                .flatMap(this::agentsOf)
                .map(node -> new Agent(node.connected(), node.commands()))
                .toList();
        return new Basis(
                waiting,
                passed,
                state.get().registry().reviews(),
                state.get().releases(),
                config.commands().keySet(),
                offered);
    }

    private Stream<LiveNode> agentsOf(String cluster) {
        return config.inventory().cluster(cluster).stream()
                .flatMap(c -> c.nodeNames().stream())
                .map(agents::node);
    }

    private boolean due(Waiting waiting) {
        Report last = reports.get(waiting.script().name());
        boolean outdated = last == null
                || !last.basis().equals(basis(waiting))
                || (last.wouldStop().isPresent()
                        && clock.now().isAfter(last.at().plus(WHILE_FAILING)));
        return outdated
                && !busy.contains(waiting.script().name())
                && waiting.script().clusters().stream().allMatch(this::quiet);
    }

    /** A rollout at work would make every plan look refused, and so would agents that are restarting, or looking for a new leader. */
    private boolean quiet(String cluster) {
        boolean heard = clock.passed().compareTo(leadsSince.plus(SETTLING)) > 0
                || agentsOf(cluster)
                        .allMatch(node -> node.connected() && node.observation().isPresent());
        boolean reconnecting = agentsOf(cluster)
                .filter(node -> !node.connected())
                .flatMap(node -> node.lastSeen().stream())
                .anyMatch(seen -> clock.now().isBefore(seen.plus(SETTLING)));
        return heard
                && !reconnecting
                && state.get()
                        .active(cluster)
                        .filter(r -> r.status().waitsSince().isEmpty())
                        .isEmpty();
    }

    private void inspect(ScriptInspector inspector, Waiting waiting) {
        String name = waiting.script().name();
        SortedMap<Integer, Script.Step> steps = new TreeMap<>();
        List<Script.Step> all = waiting.script().allSteps();
        IntStream.rangeClosed(waiting.step(), all.size()).forEach(number -> steps.put(number, all.get(number - 1)));
        busy.add(name);
        Basis basis = basis(waiting);
        var unused = inspector
                .inspect(steps, true, waiting.by())
                .whenCompleteAsync(
                        (found, failure) -> {
                            busy.remove(name);
                            if (failure == null) {
                                report(basis, found);
                            } else {
                                LOG.warn(
                                        "cannot check script {} ahead of its window: {}",
                                        name,
                                        Futures.reason(failure));
                                nextTick = clock.passed().plus(SETTLING);
                            }
                        },
                        loop);
    }

    private void report(Basis basis, Checkup found) {
        Waiting waiting = basis.waiting();
        Script script = waiting.script();
        List<Problem> stops = Stream.concat(found.problems().stream(), found.warnings().stream())
                .filter(problem -> !expected(waiting, problem))
                .toList();
        reports.put(script.name(), new Report(basis, clock.now(), wouldStop(waiting, stops, Problem::sentence)));
        if (proposer.tip().isEmpty()) {
            return;
        }
        // A node stages one release at a time, and a rollout that waits has its own there.
        Set<String> clusters = new HashSet<>();
        for (Plan plan : found.plans().values()) {
            boolean free = state.get().active(plan.cluster()).isEmpty();
            if (plan.operation() instanceof Operation.Upgrade && free && clusters.add(plan.cluster())) {
                stage.accept(plan);
            }
        }
        List<String> causes = stops.stream()
                .map(problem -> problem.step() + " " + problem.code())
                .toList();
        Optional<String> notice =
                wouldStop(waiting, stops, problem -> NoticeText.cause(problem.code(), problem.sentence()));
        notice.ifPresent(text -> send(ScriptNotices.wouldStop(script, waiting.opening(), causes, text, clock.now())));
        found.passedOver()
                .forEach((step, why) -> ScriptNotices.passedOver(
                                state.get(),
                                script,
                                script.allSteps().get(step - 1).cluster().orElseThrow(),
                                why,
                                clock.now())
                        .ifPresent(this::send));
    }

    private void send(Entry notice) {
        proposer.after(
                proposer.runNow(() -> proposer.propose(notice)),
                () -> {},
                failure -> LOG.warn("cannot send {}: {}", notice.requestId(), Futures.reason(failure)));
    }

    private static Optional<String> wouldStop(Waiting waiting, List<Problem> stops, Function<Problem, String> cause) {
        if (stops.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("script " + waiting.script().name() + " would stop in its opening at " + waiting.opening()
                + ": "
                + stops.stream()
                        .map(problem -> "at step " + problem.step() + ", " + cause.apply(problem))
                        .collect(Collectors.joining("; ")));
    }

    /** The script's author has asked for its manual steps and pauses, and a run waits for a busy cluster. */
    private static boolean expected(Waiting waiting, Problem problem) {
        Script.Step step = waiting.script().allSteps().get(problem.step() - 1);
        return step.task() instanceof Task.Manual
                || problem.code().equals(DiagnosticCode.PAUSED_AFTER_CANARY.name())
                || problem.code().equals(DiagnosticCode.PASSED_OVER.name())
                || RefusalCode.NOT_CHECKED.matches(problem.code())
                || RefusalCode.CLUSTER_BUSY.matches(problem.code());
    }

    /** A script that would stop, as of its last inspection. */
    public record Finding(Script script, Instant checkedAt, String sentence) {}

    public List<Finding> findings() {
        return new TreeMap<>(reports)
                .values().stream()
                        .flatMap(report -> report
                                .wouldStop()
                                .map(sentence ->
                                        new Finding(report.basis().waiting().script(), report.at(), sentence))
                                .stream())
                        .toList();
    }
}
