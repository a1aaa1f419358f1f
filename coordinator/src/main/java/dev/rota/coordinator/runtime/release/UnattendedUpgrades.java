package dev.rota.coordinator.runtime.release;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.AdmissionCheck;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the upgrade to the newest release that needs no operator, for release policies and for {@code to: latest}. Thread-safe. */
public record UnattendedUpgrades(
        StateReader state, ClusterConfig config, PlanCreation plans, AdmissionCheck admission, LatestReleases latest) {

    /**
     * What a search has found. At least one of the two is present.
     *
     * @param plan the upgrade that can run unattended
     * @param beyond why no newer release is installed
     */
    public record Choice(Optional<Plan> plan, Optional<PassedOver> beyond) {}

    /** Which plans a search stores. */
    public enum Keep {
        NONE,
        /** Those that wait for an approval or a rehearsal, whose commands name a plan. */
        AWAITED,
        /** Also the chosen one. */
        CHOSEN,
        /** Also that of the newest release, so that an operator can apply or reject it. */
        NEWEST
    }

    /** Tries the releases, which are given newest first, with the request for an upgrade to each. */
    public CompletableFuture<Choice> choose(
            List<Version> releases,
            Function<Version, PlanRequest> request,
            LatestReleases.Lookup lookup,
            Keep keep,
            String by) {
        PlanRequest newest = request.apply(releases.get(0));
        return latest.fetch(newest.cluster(), releases.get(0), lookup)
                .thenCompose(fetched -> plan(newest.dry(), by))
                .thenCompose(preview -> judge(preview, newest, keep, by))
                .exceptionallyCompose(failure -> refused(releases.get(0), failure))
                .thenCompose(choice -> {
                    Optional<PassedOver> passed = choice.beyond().filter(why -> !why.everyRelease());
                    if (passed.isEmpty() || releases.size() == 1) {
                        return CompletableFuture.completedFuture(choice);
                    }
                    // The newest release has brought the notes of all.
                    return choose(
                                    releases.subList(1, releases.size()),
                                    request,
                                    lookup == LatestReleases.Lookup.FRESH ? LatestReleases.Lookup.RECENT : lookup,
                                    keep == Keep.NEWEST ? Keep.CHOSEN : keep,
                                    by)
                            .thenApply(older -> new Choice(
                                    older.plan(),
                                    older.beyond().map(passed.get()::before).or(() -> passed)));
                });
    }

    private CompletableFuture<Choice> judge(Plan preview, PlanRequest request, Keep keep, String by) {
        Optional<Plan> stored = stored(preview);
        if (stored.isPresent()) {
            return CompletableFuture.completedFuture(choice(stored.get(), describe(stored.get())));
        }
        Choice choice = choice(preview, "release " + preview.to());
        boolean stores = switch (keep) {
            case NONE -> false;
            case AWAITED -> awaited(choice);
            case CHOSEN -> awaited(choice) || choice.plan().isPresent();
            case NEWEST -> true;
        };
        return stores
                ? plan(request, by).thenApply(plan -> choice(plan, describe(plan)))
                : CompletableFuture.completedFuture(choice);
    }

    private static boolean awaited(Choice choice) {
        return choice.beyond()
                .filter(why -> RefusalCode.APPROVAL_REQUIRED.matches(why.code())
                        || RefusalCode.REHEARSAL_REQUIRED.matches(why.code()))
                .isPresent();
    }

    private Choice choice(Plan plan, String subject) {
        Optional<PassedOver> why = PassedOver.of(subject, plan, admission.of(plan));
        return new Choice(Optional.of(plan).filter(any -> why.isEmpty()), why);
    }

    private static CompletableFuture<Choice> refused(Version release, Throwable failure) {
        Optional<PassedOver> why = Futures.cause(failure) instanceof Refusal no
                ? PassedOver.of("release " + release, no)
                : Optional.empty();
        return why.isPresent()
                ? CompletableFuture.completedFuture(new Choice(Optional.empty(), why))
                : CompletableFuture.failedFuture(failure);
    }

    public CompletableFuture<Plan> plan(PlanRequest request, String by) {
        return new DefaultsPlanner(plans, config.defaults(request.cluster())).plan("", request, by);
    }

    /** An earlier plan for the same upgrade that can still be applied. It may have been approved. */
    private Optional<Plan> stored(Plan preview) {
        return open(preview.cluster(), preview.createdBy()).stream()
                .filter(plan -> plan.to().equals(preview.to()) && sameOptions(plan.options(), preview.options()))
                .filter(plan -> DroppedFixes.of(plan).equals(DroppedFixes.of(preview)))
                .filter(plan -> admission.of(plan).stream().noneMatch(PlanRequirement::needsNewPlan))
                .reduce((older, newer) -> newer);
    }

    /** The stored upgrades of one author that have been neither applied nor discarded, oldest first. */
    List<Plan> open(String cluster, String by) {
        CoordinatorState s = state.get();
        Set<String> applied =
                s.rollouts().values().stream().map(r -> r.plan().id()).collect(Collectors.toSet());
        return s.planOrder().stream()
                .filter(id -> !applied.contains(id) && !latest.discarded(id))
                .flatMap(id -> Stream.ofNullable(s.plans().get(id)))
                .filter(plan ->
                        plan.cluster().equals(cluster) && plan.createdBy().equals(by))
                .filter(plan -> plan.operation() instanceof Operation.Upgrade)
                .toList();
    }

    /** The time that a plan reserves in its window follows the measured durations, so it may differ. */
    private static boolean sameOptions(RolloutOptions one, RolloutOptions other) {
        return one.unbound().equals(other.unbound())
                && one.binding()
                        .map(WindowBinding::window)
                        .equals(other.binding().map(WindowBinding::window))
                && one.binding()
                        .map(WindowBinding::atClose)
                        .equals(other.binding().map(WindowBinding::atClose));
    }

    static String describe(Plan plan) {
        return "plan " + plan.shortId() + " (to " + plan.to() + ", "
                + plan.mode().label() + ")";
    }
}
