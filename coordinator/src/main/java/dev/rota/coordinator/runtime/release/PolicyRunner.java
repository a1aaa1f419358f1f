package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks sources when they are due, and runs the release policies on the leader. It derives each step from the committed state, so a new
 * leader continues. A plan is made early, for its review and approval, and applied only in its window, so that it does not occupy the cluster.
 * Confined to the event loop.
 */
public final class PolicyRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyRunner.class);
    private static final Duration EVERY = Duration.ofSeconds(3);

    /** The delay after a step that failed to reach the agents or a source. A check ends it early. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** How long a new leader waits for agents before it reports them as missing. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** The check of each cluster's source after which its planned release was last fetched. */
    private final Map<String, Instant> fetchedAfter = new HashMap<>();

    private final Set<String> busy = new HashSet<>();
    private final Map<String, Pause> pauses = new HashMap<>();

    /** The last plan of each cluster that only the survey of its start found to be stale. */
    private final Map<String, String> stale = new HashMap<>();

    private Optional<Duration> leadsSince = Optional.empty();

    private final StateReader state;
    private final ClusterConfig config;
    private final CoordinatorMembers members;
    private final AgentRegistry agents;
    private final ClusterObserver observer;
    private final ReleaseWatches watches;
    private final ReleaseFetcher fetcher;
    private final PolicyConditions conditions;
    private final PlanCreation plans;
    private final AdmissionCheck admission;
    private final RolloutCommands rollouts;
    private final Executor loop;
    private final Clock clock;

    /** A delay that applies only while the last check and the settings stay the same. {@code until} is monotonic time. */
    private record Pause(Optional<Instant> checkedAt, ReleaseSettings settings, Duration until) {}

    public PolicyRunner(
            StateReader state,
            ClusterConfig config,
            CoordinatorMembers members,
            AgentRegistry agents,
            ClusterObserver observer,
            ReleaseWatches watches,
            ReleaseFetcher fetcher,
            PolicyConditions conditions,
            PlanCreation plans,
            AdmissionCheck admission,
            RolloutCommands rollouts,
            Executor loop,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.members = members;
        this.agents = agents;
        this.observer = observer;
        this.watches = watches;
        this.fetcher = fetcher;
        this.conditions = conditions;
        this.plans = plans;
        this.admission = admission;
        this.rollouts = rollouts;
        this.loop = loop;
        this.clock = clock;
    }

    /** Call on every member. */
    public void tick() {
        if (!members.leads()) {
            leadsSince = Optional.empty();
            return;
        }
        leadsSince = leadsSince.or(() -> Optional.of(clock.passed()));
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            config.releases()
                    .interval(cluster)
                    .filter(every -> !busy.contains(cluster.name()) && settled())
                    .ifPresent(every -> advance(cluster, every));
        }
    }

    private boolean settled() {
        return leadsSince
                        .filter(since -> clock.passed().compareTo(since.plus(SETTLING)) > 0)
                        .isPresent()
                || config.inventory().clusters().stream()
                        .flatMap(c -> c.nodeNames().stream())
                        .map(agents::node)
                        .allMatch(n -> n.connected() && n.observation().isPresent());
    }

    private void advance(Inventory.Cluster cluster, Duration every) {
        Optional<ReleaseWatch> watch = state.get().registry().watch(cluster);
        Optional<Instant> checkedAt = watch.map(ReleaseWatch::checkedAt);
        ReleaseSettings settings = config.releases();
        Pause pause = pauses.get(cluster.name());
        boolean paused = pause != null
                && pause.checkedAt().equals(checkedAt)
                && pause.settings().equals(settings)
                && clock.passed().compareTo(pause.until()) < 0;
        // A check refreshes the nodes' package lists, which would disturb a rollout.
        boolean due = state.get()
                        .active(cluster.name())
                        .filter(r -> r.status().waitsSince().isEmpty())
                        .isEmpty()
                && watch.filter(w -> !clock.now().isBefore(w.checkedAt())
                                && clock.now().isBefore(nextCheck(w, every)))
                        .isEmpty();
        Optional<ReleasePolicy> policy = settings.policy(cluster.name());
        if (paused || !(due || (watch.isPresent() && policy.isPresent()))) {
            return;
        }
        CompletableFuture<Duration> step = due
                ? watches.check(cluster).thenApply(done -> EVERY)
                : run(cluster, policy.orElseThrow(), watch.orElseThrow());
        busy.add(cluster.name());
        var unused = step.whenCompleteAsync(
                (rest, failure) -> {
                    busy.remove(cluster.name());
                    if (failure != null) {
                        LOG.warn(
                                "cannot record the releases of cluster {}: {}",
                                cluster.name(),
                                Futures.reason(failure));
                    }
                    Instant until = clock.now().plus(failure == null ? rest : RETRY);
                    pauses.put(
                            cluster.name(),
                            new Pause(
                                    checkedAt,
                                    settings,
                                    clock.passed()
                                            .plus(Duration.between(
                                                    clock.now(),
                                                    watch.map(w -> nextCheck(w, every))
                                                            .filter(next ->
                                                                    next.isAfter(clock.now()) && next.isBefore(until))
                                                            .orElse(until)))));
                },
                loop);
    }

    private static Instant nextCheck(ReleaseWatch watch, Duration every) {
        return watch.checkedAt().plus(watch.problem().isEmpty() || every.compareTo(RETRY) < 0 ? every : RETRY);
    }

    /** Takes the policy's next step, and returns the time until the one after it. */
    private CompletableFuture<Duration> run(Inventory.Cluster cluster, ReleasePolicy policy, ReleaseWatch watch) {
        try {
            return next(cluster, policy, watch).thenApply(done -> EVERY).exceptionallyCompose(failure -> {
                if (!(Futures.cause(failure) instanceof Refusal no)) {
                    LOG.error("the release policy of cluster {} failed", cluster.name(), failure);
                    return watches.report(
                                    cluster,
                                    DiagnosticCode.INTERNAL.name(),
                                    "internal error; see the coordinator's log")
                            .thenApply(done -> RETRY);
                }
                // A bad download is not repeated before the next check.
                return report(cluster, no)
                        .thenApply(done -> RefusalCode.BAD_ARTIFACT.matches(no.code())
                                ? config.releases().interval(cluster).orElse(RETRY)
                                : RefusalCode.RELEASE_REPLACED.matches(no.code()) ? EVERY : RETRY);
            });
        } catch (Refusal no) {
            return report(cluster, no).thenApply(done -> EVERY);
        }
    }

    private CompletableFuture<?> report(Inventory.Cluster cluster, Refusal no) {
        boolean passes = no.kind() == Refusal.Kind.UNAVAILABLE
                || Stream.of(
                                RefusalCode.POLICY_WAITS,
                                RefusalCode.OUTSIDE_WINDOW,
                                RefusalCode.CLUSTER_BUSY,
                                RefusalCode.REHEARSAL_RUNNING)
                        .anyMatch(code -> code.matches(no.code()));
        return watches.report(
                cluster,
                passes ? "" : no.code().isEmpty() ? RefusalCode.POLICY_BLOCKED.name() : no.code(),
                String.valueOf(no.getMessage()));
    }

    private CompletableFuture<?> next(Inventory.Cluster cluster, ReleasePolicy policy, ReleaseWatch watch)
            throws Refusal {
        requireIdle(cluster);
        if (!watch.problem().isEmpty()) {
            throw PolicyConditions.waits("the last check of the source has failed");
        }
        Version to = conditions.choose(cluster, policy, watch);
        Optional<Plan> made = state.get().planOrder().stream()
                .flatMap(id -> Stream.ofNullable(state.get().plans().get(id)))
                .filter(p -> p.cluster().equals(cluster.name()) && p.createdBy().equals(ReleasePolicy.AUTHOR))
                .reduce((a, b) -> b)
                .filter(p -> p.to().equals(to) && !p.id().equals(stale.get(cluster.name())));
        // An applied plan has no requirements left.
        List<PlanRequirement> requirements = made.map(admission::of).orElse(List.of());
        if (requirements.isEmpty() || requirements.stream().anyMatch(PlanRequirement::needsNewPlan)) {
            return plan(cluster, policy, to);
        }
        Plan plan = made.orElseThrow();
        boolean ready = requirements.stream().allMatch(r -> r.state() == PlanRequirement.State.MET);
        if (!ready && !watch.checkedAt().equals(fetchedAfter.get(cluster.name()))) {
            return fetch(cluster, to);
        }
        for (PlanRequirement r : requirements) {
            if (r.state() != PlanRequirement.State.MET) {
                String sentence = describe(plan) + " waits: " + r.sentence();
                throw r.refusesApply()
                        ? Refusal.of(new PlanResult.Refused(r.code(), sentence))
                        : PolicyConditions.waits(sentence);
            }
        }
        // A plan can wait for days, and the vendor may correct its notes or its file.
        return fetch(cluster, to)
                .thenComposeAsync(
                        fetched -> ready(plan)
                                ? Futures.unchecked(() -> apply(policy, plan)).thenApply(done -> true)
                                : CompletableFuture.completedFuture(false),
                        loop);
    }

    private boolean ready(Plan plan) {
        return admission.of(plan).stream().allMatch(r -> r.state() == PlanRequirement.State.MET);
    }

    private void requireIdle(Inventory.Cluster cluster) throws Refusal {
        Optional<String> other = state.get()
                .active(cluster.name())
                .map(r -> "rollout " + r.id())
                .or(() -> state.get().runs().unfinished().stream()
                        .filter(run -> !(run.status() instanceof RunStatus.Waiting)
                                && run.script().clusters().contains(cluster.name()))
                        .map(run -> "run " + run.id())
                        .findFirst());
        if (other.isPresent()) {
            throw PolicyConditions.waits(other.get() + " has not ended");
        }
    }

    private CompletableFuture<?> fetch(Inventory.Cluster cluster, Version to) {
        return fetcher.fetch(cluster, Optional.of(to), ReleasePolicy.AUTHOR)
                .thenRunAsync(
                        () -> state.get()
                                .registry()
                                .watch(cluster)
                                .ifPresent(w -> fetchedAfter.put(cluster.name(), w.checkedAt())),
                        loop);
    }

    private CompletableFuture<?> plan(Inventory.Cluster cluster, ReleasePolicy policy, Version to) {
        PlanDefaults defaults = config.defaults(cluster.name());
        PlanRequest request = new PlanRequest(
                cluster.name(),
                new OperationRequest.Upgrade(to, false, new TreeMap<>(), "", ""),
                RequestOptions.read(CreatePlanRequest.getDefaultInstance(), defaults)
                        .with(new WindowBinding(policy.window(), WindowBinding.AtClose.FINISH, new TreeMap<>())),
                false);
        return fetch(cluster, to)
                .thenCompose(fetched -> new DefaultsPlanner(plans, defaults).plan("", request, ReleasePolicy.AUTHOR))
                .thenCompose(plan -> admission.of(plan).stream()
                        .filter(PlanRequirement::needsNewPlan)
                        .findFirst()
                        .map(r -> CompletableFuture.<Plan>failedFuture(
                                Refusal.of(new PlanResult.Refused(r.code(), r.sentence()))))
                        .orElseGet(() -> watches.planned(
                                cluster,
                                plan,
                                "the release policy has made " + describe(plan) + " for cluster " + cluster.name()
                                        + " in window " + policy.window())));
    }

    private CompletableFuture<?> apply(ReleasePolicy policy, Plan plan) throws Refusal {
        CompletableFuture<?> tested = policy.after().isEmpty()
                ? CompletableFuture.completedFuture(true)
                : smokeTest(config.cluster(policy.after().get().cluster()));
        return tested.thenCompose(
                        passed -> rollouts.apply("policy/" + plan.id(), plan.id(), ReleasePolicy.AUTHOR, false))
                .whenCompleteAsync(
                        (rollout, failure) -> {
                            if (failure != null
                                    && Futures.cause(failure) instanceof Refusal no
                                    && RefusalCode.STALE_PLAN.matches(no.code())) {
                                stale.put(plan.cluster(), plan.id());
                            }
                        },
                        loop);
    }

    private CompletableFuture<?> smokeTest(Inventory.Cluster first) {
        return observer.survey(first)
                .thenApply(seen -> Futures.unchecked(() -> {
                    boolean works = seen.probeFailure().isEmpty()
                            && first.nodeNames().stream()
                                    .allMatch(node -> Optional.ofNullable(
                                                    seen.nodes().get(node))
                                            .filter(NodeObservation::healthy)
                                            .flatMap(NodeObservation::smoke)
                                            .filter(smoke -> smoke.failures().isEmpty())
                                            .isPresent());
                    if (!works) {
                        throw PolicyConditions.blocked("cluster " + first.name()
                                + " has not passed its probe and smoke tests; see 'rota doctor " + first.name() + "'");
                    }
                    return true;
                }));
    }

    private static String describe(Plan plan) {
        return "plan " + plan.id().substring(0, 12) + " (to " + plan.to() + ", "
                + plan.mode().label() + ")";
    }
}
