package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.wire.agent.v1.Observe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Surveys the clusters of plans, and decides how long a survey stays valid. Without a valid one, nothing is admitted. Thread-safe. */
public final class PlanSurveys {
    /** How long a rollout may wait after a survey before it needs another. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /** A survey outlasts a long preparation only while each agent's latest report is no older than this. */
    private static final Duration MAX_REPORT_AGE = Duration.ofMinutes(2);

    /** For this long, the survey behind a plan is as current as a second one would be when it ends. */
    private static final Duration MAX_PLAN_AGE = Duration.ofSeconds(2);

    /** The survey behind the latest plan, by cluster. */
    private final Map<String, Planned> planned = new ConcurrentHashMap<>();

    /** The latest survey, by cluster. */
    private final Map<String, Taken> taken = new ConcurrentHashMap<>();

    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final AgentRegistry agents;
    private final ClusterObserver observer;
    private final AgentQueries queries;
    private final LongSupplier term;
    private final Clock clock;
    private final Runnable answered;

    /** {@code answered} is called, on any thread, when all agents have answered a survey that a rollout waits for. */
    public PlanSurveys(
            AgentRegistry agents,
            ClusterObserver observer,
            AgentQueries queries,
            LongSupplier term,
            Clock clock,
            Runnable answered) {
        this.agents = agents;
        this.observer = observer;
        this.queries = queries;
        this.term = term;
        this.clock = clock;
        this.answered = answered;
    }

    /**
     * A survey, and when it was taken.
     *
     * @param waitBegan the start of the wait during which it was requested
     * @param waited the rollout's total waiting time when it was answered
     */
    private record Taken(String plan, long term, Optional<Instant> waitBegan, Duration waited, PlanSurvey survey) {}

    private record Planned(String plan, ClusterObserver.Report report) {}

    /** Keeps the survey from which a plan was made. */
    public void planned(Plan plan, ClusterObserver.Report report) {
        planned.put(plan.cluster(), new Planned(plan.id(), report));
    }

    /** A full stop always gets a new survey, which also asks about package locks, because it has no gate before its first stop. */
    CompletableFuture<PlanSurvey> reuseOrTake(Plan plan) {
        Planned last = planned.remove(plan.cluster());
        boolean recent = Duration.between(plan.createdAt(), clock.now()).abs().compareTo(MAX_PLAN_AGE) <= 0;
        if (last == null || !last.plan().equals(plan.id()) || !recent || plan.mode() != Mode.SOFT) {
            return take(plan);
        }
        return modules(plan).thenApply(modules -> new PlanSurvey(last.report(), modules));
    }

    /** Asks the agents of all nodes that the plan knows. */
    CompletableFuture<PlanSurvey> take(Plan plan) {
        List<Inventory.Node> nodes = Stream.concat(
                        plan.members().stream().map(Plan.Member::node), plan.safeguards().absent().stream())
                .filter(node -> plan.operation().operatesProduct())
                .map(node -> new Inventory.Node(node, ""))
                .toList();
        // A soft turn asks about package locks at its own gate.
        boolean fullStop = plan.mode() == Mode.FULL_STOP && !plan.operation().recovers();
        Observe locks = Observe.newBuilder()
                .setConfiguration(plan.reconfiguration().isPresent())
                .setPatches(fullStop && plan.patch().isPresent())
                .setInstalls(fullStop && !plan.operation().keepsReleaseAndData())
                .build();
        return observer.survey(new Inventory.Cluster(plan.cluster(), plan.product(), nodes), locks)
                .thenCompose(report -> modules(plan).thenApply(modules -> new PlanSurvey(report, modules)));
    }

    private CompletableFuture<SortedMap<String, String>> modules(Plan plan) {
        if (plan.reload().isEmpty()) {
            return CompletableFuture.completedFuture(new TreeMap<>());
        }
        Reload reload = plan.reload().get();
        return queries.modules(
                        reload.changes().keySet(),
                        reload.names(),
                        reload.artifact().map(StepCodec::artifact))
                .thenApply(lists -> PlanBasis.modules(reload, ReloadCodec.fromWire(lists)));
    }

    /** Keeps the survey with which a plan is being applied. */
    void applied(Plan plan, PlanSurvey survey) {
        taken.put(plan.cluster(), new Taken(plan.id(), term.getAsLong(), Optional.empty(), Duration.ZERO, survey));
    }

    /** Takes and keeps a survey for a rollout. */
    CompletableFuture<PlanSurvey> renew(RolloutState r) {
        long asked = term.getAsLong();
        return take(r.plan()).thenApply(survey -> {
            taken.put(
                    r.plan().cluster(),
                    new Taken(r.plan().id(), asked, r.status().waitsSince(), waited(r), survey));
            return survey;
        });
    }

    /** Starts {@link #renew} unless it is running. Returns false if an agent is disconnected, which would make the survey useless. */
    boolean request(RolloutState r) {
        List<String> awaited = PlanRequirements.awaited(r.plan(), Optional.of(r));
        if (!awaited.stream().allMatch(node -> agents.node(node).connected())) {
            return false;
        }
        if (running.add(r.id())) {
            var unused = renew(r).whenComplete((survey, failure) -> {
                running.remove(r.id());
                // After an incomplete survey or a lock, the next tick asks again.
                if (failure == null
                        && survey.packageLock(r).isEmpty()
                        && (!r.plan().operation().operatesProduct()
                                || survey.report().nodes().keySet().containsAll(awaited))) {
                    answered.run();
                }
            });
        }
        return true;
    }

    /** The last survey for a rollout, however old. */
    Optional<PlanSurvey> latest(RolloutState r) {
        return of(r.plan()).map(Taken::survey);
    }

    /** The survey on which a rollout may be admitted: this leader took it, and the rollout has not begun another wait since. */
    Optional<PlanSurvey> current(RolloutState r) {
        Optional<Instant> waitBegan = r.status().waitsSince();
        return of(r.plan())
                .filter(t -> t.term() == term.getAsLong())
                .filter(t -> waitBegan.isEmpty() || waitBegan.equals(t.waitBegan()))
                .filter(t -> waited(r).minus(t.waited()).abs().compareTo(MAX_WAIT) <= 0)
                .map(Taken::survey)
                .filter(survey -> survey.report().nodes().keySet().stream().noneMatch(this::outdated));
    }

    void forget(RolloutState r) {
        of(r.plan()).ifPresent(t -> taken.remove(r.plan().cluster(), t));
    }

    private Optional<Taken> of(Plan plan) {
        return Optional.ofNullable(taken.get(plan.cluster()))
                .filter(t -> t.plan().equals(plan.id()));
    }

    private boolean outdated(String node) {
        return agents.node(node)
                .observation()
                .filter(o -> Duration.between(o.at(), clock.now()).abs().compareTo(MAX_REPORT_AGE) <= 0)
                .isEmpty();
    }

    private Duration waited(RolloutState r) {
        return r.status()
                .waitsSince()
                .map(since -> Duration.between(since, clock.now()))
                .filter(wait -> !wait.isNegative())
                .orElse(Duration.ZERO)
                .plus(r.waited());
    }
}
