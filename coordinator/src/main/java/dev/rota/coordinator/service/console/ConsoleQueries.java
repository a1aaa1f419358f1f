package dev.rota.coordinator.service.console;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.history.RemainingTime;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.view.ApprovalViews;
import dev.rota.coordinator.service.view.PlanViews;
import dev.rota.summary.RolloutFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The reads that pages need beyond the operator API. Each needs a viewer and is linearizable. Thread-safe. */
public record ConsoleQueries(
        RequestGate gate,
        StateReader state,
        ClusterConfig config,
        Catalogue catalogue,
        AdmissionCheck admission,
        Clock clock) {

    /** A plan or rollout as a row of a list, without its nodes. {@code took} is empty for a plan. */
    public record Summary(
            String id,
            String cluster,
            String operation,
            String description,
            String mode,
            String state,
            String by,
            Instant at,
            Optional<Duration> took) {
        /** The state of a plan that needs an approval and has none. */
        public static final String UNAPPROVED = "needs approval";

        /** The state of a plan that can no longer be applied, because what it was made from has changed. */
        public static final String STALE = "stale";
    }

    /** What a rollout's page needs beside the rollout. Only the newest plans are kept apart from their rollouts. */
    public record RolloutContext(dev.rota.wire.operator.v1.Plan plan, boolean planKept, Optional<Duration> timeLeft) {}

    /** Completes if a majority confirms that this coordinator leads. */
    public CompletableFuture<Boolean> confirmLeadership(Identity caller) {
        return gate.read(caller, Requirement.NONE, () -> true);
    }

    /** The rollouts that are kept, newest first. */
    public CompletableFuture<List<Summary>> history(Identity caller) {
        return gate.read(
                caller,
                Requirement.NONE,
                () -> Lists.reverse(state.get().inOrder()).stream()
                        .filter(r -> gate.rights(caller).sees(r.plan()))
                        .map(r -> summary(
                                r.id(),
                                r.plan(),
                                RolloutFacts.state(
                                        r.plan().operation().label(),
                                        r.status().label(),
                                        !RolloutDescriptions.skips(r).isEmpty()),
                                r.startedBy(),
                                r.startedAt(),
                                Optional.of(Duration.between(
                                        r.startedAt(), r.status().endedAt().orElseGet(clock::now)))))
                        .toList());
    }

    /** The plans that are newer than their cluster's last rollout and were not rejected, newest first. */
    public CompletableFuture<List<Summary>> openPlans(Identity caller) {
        return gate.read(caller, Requirement.NONE, () -> {
            CoordinatorState now = state.get();
            ApprovalPolicy policy = new ApprovalPolicy(state, config);
            return now.plans().values().stream()
                    .filter(gate.rights(caller)::sees)
                    .filter(p -> now.rollouts().values().stream().noneMatch(r -> supersedes(r, p)))
                    .filter(p -> policy.rejection(p).isEmpty())
                    .sorted(Comparator.comparing(Plan::createdAt).reversed())
                    .map(p -> summary(p.id(), p, state(p, policy), p.createdBy(), p.createdAt(), Optional.empty()))
                    .toList();
        });
    }

    private static boolean supersedes(RolloutState r, Plan plan) {
        return r.plan().id().equals(plan.id())
                || (r.plan().cluster().equals(plan.cluster()) && r.startedAt().isAfter(plan.createdAt()));
    }

    private String state(Plan plan, ApprovalPolicy policy) {
        if (admission.of(plan).stream().anyMatch(PlanRequirement::isStale)) {
            return Summary.STALE;
        }
        return ApprovalViews.of(plan, policy)
                        .filter(a -> a.getRequired() && !a.getApproved())
                        .isPresent()
                ? Summary.UNAPPROVED
                : "planned";
    }

    private static Summary summary(String id, Plan p, String state, String by, Instant at, Optional<Duration> took) {
        return new Summary(
                id,
                p.cluster(),
                p.operation().label(),
                RolloutDescriptions.title(p),
                p.mode().label(),
                state,
                by,
                at,
                took);
    }

    public CompletableFuture<RolloutContext> context(Identity caller, String rollout) {
        return gate.read(caller, rights -> rights.readRollout(rollout), () -> {
            RolloutState r = state.rollout(rollout);
            return new RolloutContext(
                    PlanViews.plan(r.plan(), false),
                    state.get().plans().containsKey(r.plan().id()),
                    state.get().calendar().globalPause().isPresent()
                            ? Optional.empty()
                            : RemainingTime.of(r, clock.now()));
        });
    }

    /** Whether the plan is an upgrade whose revision of the recipe has a rehearsal. */
    public CompletableFuture<Boolean> rehearsable(Identity caller, dev.rota.wire.operator.v1.Plan plan) {
        return gate.read(
                caller,
                rights -> rights.cluster(plan.getCluster()),
                () -> plan.getOperation().equals("upgrade")
                        && config.recipes()
                                .find(plan.getProduct(), plan.getRecipeDigest())
                                .flatMap(Recipe::rehearsal)
                                .isPresent());
    }

    /** The release policies, by cluster. */
    public CompletableFuture<Map<String, ReleasePolicy>> policies(Identity caller) {
        return gate.read(
                caller,
                Requirement.NONE,
                () -> Maps.filterKeys(config.releases().policies(), gate.rights(caller)::has));
    }

    /** Whether the product's notes are still those that the plan's citations refer to. */
    public CompletableFuture<Boolean> notesUnchanged(Identity caller, dev.rota.wire.operator.v1.Plan plan) {
        return gate.read(
                caller,
                rights -> rights.cluster(plan.getCluster()),
                () -> plan.getBasisMap()
                        .containsValue(PlanBasis.notes(state.get().notes(plan.getProduct()))));
    }

    /** Those of the named notes that the product has and that can be read, by path. */
    public CompletableFuture<Map<String, SourceText>> notes(Identity caller, String product, Set<String> paths) {
        return gate.read(
                caller,
                rights -> rights.readProduct(product),
                () -> paths.stream()
                        .flatMap(path -> catalogue.note(product, path).stream())
                        .collect(Collectors.toMap(Note::path, text -> text)));
    }

    public CompletableFuture<Boolean> mayReadLog(Identity caller, String rollout) {
        return gate.read(
                caller,
                rights -> rights.readRollout(rollout),
                () -> gate.rights(caller).hasAll(state.rollout(rollout).plan().clusters()));
    }

    /**
     * What a cluster's page offers.
     *
     * @param fetch whether the caller may add to the catalogue of the cluster's product
     */
    public record Offers(boolean reload, boolean reconfigure, boolean backup, boolean fetch) {}

    public CompletableFuture<Offers> offers(Identity caller, String cluster) {
        return gate.read(caller, rights -> rights.cluster(cluster), () -> {
            String product = config.inventory()
                    .cluster(cluster)
                    .map(Inventory.Cluster::recipe)
                    .orElse("");
            Optional<Recipe> recipe = config.recipes().find(product);
            return new Offers(
                    recipe.flatMap(Recipe::modules).isPresent(),
                    recipe.flatMap(Recipe::configuration).isPresent(),
                    recipe.filter(r -> r.phases().containsKey(Phase.BACKUP)).isPresent(),
                    gate.rights(caller).changesProduct(product));
        });
    }
}
