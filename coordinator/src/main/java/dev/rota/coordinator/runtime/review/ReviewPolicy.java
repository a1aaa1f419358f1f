package dev.rota.coordinator.runtime.review;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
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
        return RehearsalRules.upgrades(plan) && config.checks(plan.cluster()).review() != ReviewRule.OPTIONAL;
    }

    /** The hops without a verdict that have passages, or that need one under {@code review: always}. */
    public List<PlannedReview> unreviewed(Plan plan) {
        NotesReviews reviews = state.get().registry().reviews();
        return upgrade(plan).stream()
                .flatMap(upgrade -> upgrade.evidence().review().stream()
                        .filter(list -> (list.count() > 0 && !excused(plan, list)) || needsVerdict(upgrade, list)))
                .filter(list ->
                        reviews.current(plan.product(), list, facts(plan)).isEmpty())
                .toList();
    }

    /** Whether a hop has nothing to read, and its cluster asks for no verdict on that. */
    public boolean excused(Plan plan, PlannedReview list) {
        return list.onlyMissing() && config.checks(plan.cluster()).review() == ReviewRule.PASSAGES;
    }

    private boolean needsVerdict(Plan plan, PlannedReview list) {
        return config.checks(plan.cluster()).review() == ReviewRule.ALWAYS
                && list.to().compareTo(list.from()) > 0
                && !new PlanEvidence(
                                plan,
                                config.recipes().find(plan.product()),
                                state.get().registry().rehearsals())
                        .tested(list.from(), list.to());
    }

    private ReviewFacts facts(Plan plan) {
        return upgrade(plan).orElse(plan).evidence().reviewFacts();
    }

    /** The command that shows a list as the plan has it. */
    public String command(Plan plan, PlannedReview list) {
        return list.command(plan.product(), facts(plan));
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
                                && reviews.effect(plan.product(), list, facts(plan)) != list.effect())
                        .map(list -> "the review that allowed that for " + list.to() + " was replaced")
                        .findFirst());
    }

    /** A verdict that was recorded after planning and would change the choice of the mode. */
    public Optional<String> staleness(Plan plan) {
        NotesReviews reviews = state.get().registry().reviews();
        Stream<Version> changed = plan.evidence().review().stream()
                .filter(list ->
                        !list.digest().isEmpty() && reviews.effect(plan.product(), list, facts(plan)) != list.effect())
                .map(PlannedReview::to);
        Stream<Version> banned = plan.hops().stream()
                .filter(hop -> plan.operation() instanceof Operation.Upgrade && hop.mode() == Mode.SOFT)
                .filter(hop -> reviews.ban(plan.product(), hop.from(), hop.to()).isPresent())
                .map(PlannedHop::to);
        return Stream.concat(changed, banned)
                .findFirst()
                .map(to -> "a review of the notes for " + to + " has changed what they allow");
    }

    /** Refuses a plan without a verdict that its cluster requires, and a soft repetition of an upgrade against a ban. */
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
            throw refusal(plan, "this plan was made by a release of Rota without reviews; make a new plan");
        }
        List<PlannedReview> open = unreviewed(plan);
        if (!open.isEmpty()) {
            throw refusal(plan, open.stream().map(list -> sentence(plan, list)).collect(Collectors.joining("; ")));
        }
    }

    /** What is unreviewed in a hop, with the command that shows it. */
    public String sentence(Plan plan, PlannedReview list) {
        String what;
        if (list.count() == 0) {
            what = "the untested upgrade from " + list.from() + " to " + list.to() + " has no verdict: run";
        } else if (list.onlyMissing()) {
            what = list.passages().get(0).quote() + ": import them, or run";
        } else {
            what = list.count() + (list.count() == 1 ? " passage" : " passages") + " of the notes for " + list.to()
                    + (list.count() == 1 ? " is" : " are") + " unreviewed: run";
        }
        boolean outdated = state.get()
                .registry()
                .reviews()
                .latest(plan.product(), list, facts(plan))
                .filter(review -> review.at().isAfter(plan.createdAt()))
                .isPresent();
        return outdated
                ? "the verdict for " + list.to() + " is about other passages than this plan has: make a new plan"
                : what + " '" + command(plan, list) + "'";
    }

    private static Refusal refusal(Plan plan, String why) {
        return new Refusal(
                Refusal.Kind.REFUSED,
                RefusalCode.REVIEW_REQUIRED,
                "cluster " + plan.cluster() + " requires a review of release notes, and " + why);
    }
}
