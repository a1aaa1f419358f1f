package dev.rota.coordinator.runtime.review;

import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.Citation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether the reviews of release notes allow a plan to be applied. Thread-safe. */
public final class ReviewPolicy {
    private static final String UNREAD = "no upgrade in the history has read the current release notes";

    private final StateReader state;
    private final ClusterConfig config;

    public ReviewPolicy(StateReader state, ClusterConfig config) {
        this.state = state;
        this.config = config;
    }

    public boolean required(Plan plan) {
        return RehearsalRules.upgrades(plan) && config.checks(plan.cluster()).review();
    }

    /** The review of a hop's notes as the plan has them. */
    public Optional<NotesReview> review(Plan plan, PlannedReview list) {
        return state.get().registry().reviews().current(plan.product(), list);
    }

    /** The hops with passages that nobody has reviewed. */
    public List<PlannedReview> unreviewed(Plan plan) {
        return upgrade(plan).stream()
                .flatMap(upgrade -> upgrade.evidence().review().stream())
                .filter(list -> list.count() > 0 && review(plan, list).isEmpty())
                .toList();
    }

    /**
     * The plan that has read the notes for this one. A rollback reads none, so for one that upgrades again it is the upgrade at the
     * start of the chain. Empty if that has left the history or has read other notes.
     */
    private Optional<Plan> upgrade(Plan plan) {
        if (plan.rollbackOf().isEmpty()) {
            return Optional.of(plan);
        }
        Optional<Plan> first = Optional.of(plan).filter(RehearsalRules::upgrades);
        while (first.flatMap(Plan::rollbackOf).isPresent()) {
            first = first.flatMap(Plan::rollbackOf)
                    .flatMap(state.get()::rollout)
                    .map(RolloutState::plan);
        }
        return first.filter(
                p -> p.basis().containsValue(PlanBasis.notes(state.get().notes(plan.product()))));
    }

    /** What forbids the soft mode that a rollback has taken over from the upgrade that it repeats. */
    private Optional<String> softBan(Plan plan, PlannedHop hop) {
        NotesReviews reviews = state.get().registry().reviews();
        Optional<Plan> upgrade = upgrade(plan);
        return reviews.ban(plan.product(), hop.from(), hop.to())
                .map(ban -> "the review by " + ban.by() + " forbids that: " + ban.reason())
                .or(() -> state.get().releasesOf(plan.product()).stream()
                        .filter(r -> r.version().compareTo(hop.from()) > 0
                                && r.version().compareTo(hop.to()) <= 0
                                && r.soft().equals(Optional.of(false)))
                        .map(r -> "release " + r.version() + " forbids that: " + r.reason())
                        .findFirst())
                .or(() -> upgrade.isEmpty() ? Optional.of(UNREAD) : Optional.empty())
                .or(() -> upgrade.stream()
                        .flatMap(p -> p.evidence().review().stream())
                        .filter(list -> list.effect() == PlannedReview.Effect.CLEARED
                                && reviews.effect(plan.product(), list) != list.effect())
                        .map(list -> "the review that allowed that for " + list.to() + " was replaced")
                        .findFirst());
    }

    /** A verdict that was recorded after planning and would change the choice of the mode. */
    public Optional<String> staleness(Plan plan) {
        NotesReviews reviews = state.get().registry().reviews();
        Stream<Version> changed = plan.evidence().review().stream()
                .filter(list -> !list.digest().isEmpty() && reviews.effect(plan.product(), list) != list.effect())
                .map(PlannedReview::to);
        Stream<Version> banned = plan.hops().stream()
                .filter(hop -> plan.operation() instanceof Operation.Upgrade && hop.mode() == Mode.SOFT)
                .filter(hop -> reviews.ban(plan.product(), hop.from(), hop.to()).isPresent())
                .map(PlannedHop::to);
        return Stream.concat(changed, banned)
                .findFirst()
                .map(to -> "a review of the notes for " + to + " has changed what they allow");
    }

    /** Refuses unreviewed passages in a cluster with {@code review: required}, and a soft repetition of an upgrade against a ban. */
    public void check(Plan plan) throws Refusal {
        if (required(plan)) {
            requireReviews(plan);
        }
        Optional<String> ban = plan.hops().stream()
                .filter(hop ->
                        plan.rollbackOf().isPresent() && RehearsalRules.upgrades(plan) && hop.mode() == Mode.SOFT)
                .flatMap(hop -> softBan(plan, hop).stream())
                .findFirst();
        if (ban.isPresent()) {
            throw Refusal.of(RehearsalRules.softForbidden(plan, ban.get()));
        }
    }

    private void requireReviews(Plan plan) throws Refusal {
        if (plan.rollbackOf().isPresent()
                && upgrade(plan)
                        .filter(p -> p.to().compareTo(p.from()) > 0
                                && !p.evidence().review().isEmpty())
                        .isEmpty()) {
            throw refusal(
                    plan,
                    UNREAD + "; plan it as an upgrade: 'rota plan " + plan.cluster() + " --to " + plan.to()
                            + " --again REASON'");
        }
        if (plan.rollbackOf().isEmpty() && plan.evidence().review().isEmpty()) {
            throw refusal(
                    plan,
                    "this plan was made before every coordinator supported reviews; make a new plan once"
                            + " 'rota coordinators list' shows feature level " + FeatureLevel.OUTCOMES);
        }
        List<PlannedReview> open = unreviewed(plan);
        if (!open.isEmpty()) {
            throw refusal(plan, open.stream().map(list -> sentence(plan, list)).collect(Collectors.joining("; ")));
        }
    }

    /** What is unreviewed in a hop, with the command that shows it. */
    public static String sentence(Plan plan, PlannedReview list) {
        Citation first = list.passages().get(0);
        String what = list.count() == 1 && first.kind().equals(PlannedReview.MISSING)
                ? first.quote() + ": import them, or run"
                : list.count() + (list.count() == 1 ? " passage" : " passages") + " of the notes for " + list.to()
                        + (list.count() == 1 ? " is" : " are") + " unreviewed: run";
        return what + " '" + list.command(plan.product()) + "'";
    }

    private static Refusal refusal(Plan plan, String why) {
        return new Refusal(
                Refusal.Kind.REFUSED,
                RefusalCode.REVIEW_REQUIRED,
                "cluster " + plan.cluster() + " requires a review of release notes, and " + why);
    }
}
