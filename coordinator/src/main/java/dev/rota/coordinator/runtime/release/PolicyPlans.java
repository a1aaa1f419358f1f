package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.runtime.planning.PolicyConditions;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the plan of each release policy ready for its review and approval, and applies it when the scheduler gives the policy its turn.
 * Every step follows from the committed state, so a new leader continues. Confined to the event loop.
 */
public final class PolicyPlans {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyPlans.class);
    private static final Duration EVERY = Duration.ofSeconds(3);

    /** The refusals that end without an operator. */
    private static final Set<RefusalCode> PASSING = EnumSet.of(
            RefusalCode.POLICY_WAITS,
            RefusalCode.OUTSIDE_WINDOW,
            RefusalCode.CLUSTER_BUSY,
            RefusalCode.REHEARSAL_RUNNING);

    private final Set<String> busy = new HashSet<>();
    private final Map<String, Duration> evaluatedAt = new HashMap<>();
    private final Map<String, Search> searches = new HashMap<>();

    private final UnattendedUpgrades upgrades;
    private final StateReader state;
    private final ClusterConfig config;
    private final SourceChecks checks;
    private final ClusterObserver observer;
    private final ReleaseWatches watches;
    private final PolicyConditions conditions;
    private final RolloutCommands rollouts;
    private final Executor loop;
    private final Clock clock;

    /** What the choice of a release depends on. A search surveys the nodes, so it is repeated only when this changes. */
    private record Inputs(
            ClusterConfig.Settings settings,
            Instant checkedAt,
            List<Version> permitted,
            NotesReviews reviews,
            Calendar calendar,
            Optional<String> lastRollout,
            List<String> requirements) {}

    /** {@code retry} is the monotonic time at which a search that has failed is repeated. */
    private record Search(Inputs inputs, Optional<Duration> retry) {}

    public PolicyPlans(
            UnattendedUpgrades upgrades,
            SourceChecks checks,
            ClusterObserver observer,
            ReleaseWatches watches,
            PolicyConditions conditions,
            RolloutCommands rollouts,
            Executor loop,
            Clock clock) {
        this.upgrades = upgrades;
        this.state = upgrades.state();
        this.config = upgrades.config();
        this.checks = checks;
        this.observer = observer;
        this.watches = watches;
        this.conditions = conditions;
        this.rollouts = rollouts;
        this.loop = loop;
        this.clock = clock;
    }

    /** Takes the next step of the cluster's policy. {@code queue} says what the policy's upgrade would have to wait for. */
    public void advance(
            Inventory.Cluster cluster, ReleasePolicy policy, Function<PlanRequest, Optional<String>> queue) {
        String name = cluster.name();
        Optional<ReleaseWatch> watch = state.get().registry().watch(cluster);
        boolean rested =
                !evaluatedAt.containsKey(name) || passed(evaluatedAt.get(name).plus(EVERY));
        if (watch.isEmpty() || !rested || !checks.idle(cluster) || !busy.add(name)) {
            return;
        }
        var unused = step(cluster, policy, watch.get(), queue)
                .whenCompleteAsync(
                        (done, failure) -> {
                            busy.remove(name);
                            evaluatedAt.put(name, clock.passed());
                            if (failure != null) {
                                searches.remove(name);
                                LOG.warn("cannot record the policy of cluster {}: {}", name, Futures.reason(failure));
                            }
                        },
                        loop);
    }

    private boolean passed(Duration time) {
        return clock.passed().compareTo(time) >= 0;
    }

    private CompletableFuture<?> step(
            Inventory.Cluster cluster,
            ReleasePolicy policy,
            ReleaseWatch watch,
            Function<PlanRequest, Optional<String>> queue) {
        // The queue does not depend on the release.
        Optional<String> ahead =
                queue.apply(request(cluster, policy, conditions.oldest(cluster).orElseGet(() -> Version.parse("0"))));
        if (ahead.isPresent()) {
            searches.remove(cluster.name());
            // What needs an operator still does, and would be notified again if other work hid it.
            return watch.policy().code().isEmpty()
                    ? watches.report(cluster, "", ahead.get())
                    : CompletableFuture.completedFuture(watch);
        }
        try {
            if (!watch.problem().isEmpty()) {
                throw PolicyConditions.waits("the last check of the source has failed");
            }
            return searchIfDue(cluster, policy, inputs(cluster, watch, conditions.choose(cluster, policy, watch)));
        } catch (Refusal no) {
            searches.remove(cluster.name());
            return report(cluster, no);
        }
    }

    private Inputs inputs(Inventory.Cluster cluster, ReleaseWatch watch, List<Version> permitted) {
        CoordinatorState s = state.get();
        List<Plan> open = upgrades.open(cluster.name(), ReleasePolicy.AUTHOR);
        return new Inputs(
                config.settings(),
                watch.checkedAt(),
                permitted,
                s.registry().reviews(),
                s.calendar(),
                s.rolloutsOf(cluster.name()).map(RolloutState::id).reduce((older, newer) -> newer),
                // A search stores at most two plans.
                open.subList(Math.max(0, open.size() - 2), open.size()).stream()
                        .flatMap(plan -> upgrades.admission().of(plan).stream())
                        .map(PlanRequirement::code)
                        .toList());
    }

    private CompletableFuture<?> searchIfDue(Inventory.Cluster cluster, ReleasePolicy policy, Inputs inputs) {
        Optional<Search> last = Optional.ofNullable(searches.get(cluster.name()));
        if (last.filter(search -> search.inputs().equals(inputs)
                        && search.retry().filter(this::passed).isEmpty())
                .isPresent()) {
            return CompletableFuture.completedFuture(true);
        }
        boolean fetched = last.filter(search ->
                        search.retry().isEmpty() && search.inputs().checkedAt().equals(inputs.checkedAt()))
                .isPresent();
        searches.put(cluster.name(), new Search(inputs, Optional.empty()));
        Set<String> known = state.get().plans().keySet();
        return upgrades.choose(
                        inputs.permitted(),
                        to -> request(cluster, policy, to),
                        fetched ? LatestReleases.Lookup.RECENT : LatestReleases.Lookup.FRESH,
                        UnattendedUpgrades.Keep.NEWEST,
                        ReleasePolicy.AUTHOR)
                .thenCompose(choice -> announce(cluster, policy, known).thenApply(done -> choice))
                .thenComposeAsync(choice -> Futures.unchecked(() -> act(cluster, policy, choice)), loop)
                .thenApply(done -> true)
                .exceptionallyComposeAsync(
                        failure -> failed(cluster, inputs, failure).thenApply(reported -> false), loop);
    }

    private PlanRequest request(Inventory.Cluster cluster, ReleasePolicy policy, Version to) {
        return new PlanRequest(
                cluster.name(),
                new OperationRequest.Upgrade(to, false, new TreeMap<>(), "", ""),
                RequestOptions.read(CreatePlanRequest.getDefaultInstance(), config.defaults(cluster.name()))
                        .with(new WindowBinding(policy.window(), WindowBinding.AtClose.FINISH, new TreeMap<>())),
                false);
    }

    /** Notifies of the plans that are not among the {@code known} ones. */
    private CompletableFuture<?> announce(Inventory.Cluster cluster, ReleasePolicy policy, Set<String> known) {
        String made = upgrades.open(cluster.name(), ReleasePolicy.AUTHOR).stream()
                .filter(plan -> !known.contains(plan.id()))
                .map(UnattendedUpgrades::describe)
                .collect(Collectors.joining(" and "));
        return made.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : watches.planned(
                        cluster,
                        "the release policy has made " + made + " for cluster " + cluster.name() + " in window "
                                + policy.window());
    }

    private CompletableFuture<?> act(Inventory.Cluster cluster, ReleasePolicy policy, UnattendedUpgrades.Choice choice)
            throws Refusal {
        if (choice.plan().isEmpty()) {
            PassedOver why = choice.beyond().orElseThrow();
            return report(cluster, why.code(), why.sentence());
        }
        Plan plan = choice.plan().get();
        Optional<PlanRequirement> unmet = unmet(plan);
        if (unmet.isPresent()) {
            String sentence =
                    UnattendedUpgrades.describe(plan) + " waits: " + unmet.get().sentence();
            if (unmet.get().refusesApply()) {
                throw Refusal.of(new PlanResult.Refused(unmet.get().code(), sentence));
            }
            return report(
                    cluster,
                    "",
                    sentence + choice.beyond().map(why -> "; " + why.sentence()).orElse(""));
        }
        // A plan can wait for days, and the vendor may correct its notes or its file.
        return upgrades.latest()
                .fetch(cluster.name(), plan.to(), LatestReleases.Lookup.FRESH)
                .thenComposeAsync(
                        fetched -> unmet(plan).isPresent()
                                ? CompletableFuture.completedFuture(false)
                                : Futures.unchecked(() -> apply(policy, plan)).thenApply(rollout -> true),
                        loop);
    }

    private Optional<PlanRequirement> unmet(Plan plan) {
        return upgrades.admission().of(plan).stream()
                .filter(r -> r.state() != PlanRequirement.State.MET)
                .findFirst();
    }

    private CompletableFuture<?> apply(ReleasePolicy policy, Plan plan) throws Refusal {
        CompletableFuture<?> tested = policy.after().isEmpty()
                ? CompletableFuture.completedFuture(true)
                : smokeTest(config.cluster(policy.after().get().cluster()));
        return tested.thenCompose(passed -> upgrades.latest()
                .discardIfStale(plan, rollouts.apply("policy/" + plan.id(), plan.id(), ReleasePolicy.AUTHOR, false)));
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

    private CompletableFuture<?> failed(Inventory.Cluster cluster, Inputs inputs, Throwable failure) {
        Throwable cause = Futures.cause(failure);
        // A bad download is not repeated before the next check.
        if (!(cause instanceof Refusal no && RefusalCode.BAD_ARTIFACT.matches(no.code()))) {
            searches.put(
                    cluster.name(),
                    new Search(inputs, Optional.of(clock.passed().plus(SourceChecks.RETRY))));
        }
        if (cause instanceof Refusal no) {
            return report(cluster, no);
        }
        LOG.error("the release policy of cluster {} failed", cluster.name(), failure);
        return report(cluster, DiagnosticCode.INTERNAL.name(), "internal error; see the coordinator's log");
    }

    private CompletableFuture<?> report(Inventory.Cluster cluster, Refusal no) {
        String code = no.code().isEmpty() ? RefusalCode.POLICY_BLOCKED.name() : no.code();
        return report(cluster, no.kind() == Refusal.Kind.UNAVAILABLE ? "" : code, String.valueOf(no.getMessage()));
    }

    private CompletableFuture<?> report(Inventory.Cluster cluster, String code, String sentence) {
        boolean passes = RefusalCode.of(code).filter(PASSING::contains).isPresent();
        return watches.report(cluster, passes ? "" : code, sentence);
    }
}
