package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.HostExclusion;
import dev.rota.coordinator.ledger.Withdrawals;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.data.DataRules;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.calendar.WindowBindings;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.PlanRequirement.Kind;
import dev.rota.coordinator.runtime.planning.PlanRequirement.State;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.coordinator.runtime.review.ReviewPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Evaluates a plan's requirements. Stateless and thread-safe. */
public final class PlanRequirements {
    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final PlanPreconditions preconditions;
    private final Forecasts forecasts;
    private final PolicyConditions policies;
    private final PlanStaleness staleness;
    private final ApprovalPolicy approvals;
    private final ReviewPolicy reviews;

    public PlanRequirements(
            StateReader state,
            ClusterConfig config,
            AgentRegistry agents,
            PlanPreconditions preconditions,
            Forecasts forecasts,
            PolicyConditions policies) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.preconditions = preconditions;
        this.forecasts = forecasts;
        this.policies = policies;
        this.staleness = new PlanStaleness(state, config);
        this.approvals = new ApprovalPolicy(state, config);
        this.reviews = new ReviewPolicy(state, config);
    }

    /**
     * Evaluates the requirements against the latest reports of the connected agents.
     *
     * @param rollout the plan's rollout, once it is applied. It occupies the cluster, so what only other rollouts can change is not
     *     checked.
     * @param survey if empty, the nodes' facts and modules are not compared
     */
    List<PlanRequirement> of(
            Plan plan, Optional<RolloutState> rollout, Optional<PlanSurvey> survey, CalendarAdmission calendar) {
        return new Evaluation(plan, rollout, survey).all(calendar);
    }

    /** The nodes whose agents must answer. Once a rollout skips a node, its gates decide whether the node may be down. */
    static List<String> awaited(Plan plan, Optional<RolloutState> rollout) {
        Stream<String> nodes = plan.operation().operatesProduct()
                ? plan.members().stream().map(Plan.Member::node)
                : plan.turns().order().stream().map(Turns.Place::node);
        return nodes.filter(node -> rollout.filter(
                                r -> r.leftOut(node) || (r.passedOver(node) && plan.mode() == Mode.SOFT))
                        .isEmpty())
                .toList();
    }

    private interface Check {
        void run() throws Refusal;
    }

    private final class Evaluation {
        private final Plan plan;
        private final Optional<RolloutState> rollout;
        private final Optional<PlanSurvey> survey;

        Evaluation(Plan plan, Optional<RolloutState> rollout, Optional<PlanSurvey> survey) {
            this.plan = plan;
            this.rollout = rollout;
            this.survey = survey;
        }

        List<PlanRequirement> all(CalendarAdmission calendar) {
            if (approvals.rejection(plan).isPresent()) {
                // Nothing else is worth resolving.
                return List.of(evaluate(Kind.APPROVAL, () -> approvals.check(plan, false)));
            }
            List<PlanRequirement> all = new ArrayList<>();
            if (rollout.isEmpty()) {
                all.add(evaluate(Kind.CLUSTER, this::cluster));
            }
            Map<String, List<String>> beside = config.inventory().neighbours();
            if (!plan.operation().spansAllClusters()
                    && (!plan.safeguards().neighbours().isEmpty()
                            || plan.members().stream().anyMatch(m -> beside.containsKey(m.node())))) {
                all.add(evaluate(Kind.HOSTS, () -> hosts(beside)));
            }
            all.add(evaluate(Kind.INPUTS, this::inputs));
            all.add(evaluate(Kind.NODES, this::nodes));
            DataAcceptance.of(state.get(), plan, survey).ifPresent(all::add);
            if (rollout.isEmpty() && plan.options().binding().isPresent()) {
                all.add(evaluate(Kind.WINDOW, this::window));
            }
            boolean automatic = plan.createdBy().equals(ReleasePolicy.AUTHOR);
            if (automatic) {
                all.add(evaluate(Kind.POLICY, () -> policies.require(plan)));
            }
            if (RehearsalRules.upgrades(plan)) {
                all.add(evaluate(Kind.REHEARSAL, this::rehearsal));
                all.add(evaluate(Kind.REVIEW, this::review));
            }
            if (approvals.required(plan)) {
                all.add(evaluate(Kind.APPROVAL, () -> approvals.check(plan, rollout.isPresent() || automatic)));
            }
            State open = calendar.code().isEmpty() ? State.MET : State.UNMET;
            all.add(new PlanRequirement(
                    Kind.CALENDAR, open, calendar.code(), calendar.sentence(), answers(calendar.code())));
            return List.copyOf(all);
        }

        private PlanRequirement evaluate(Kind kind, Check check) {
            try {
                check.run();
                return new PlanRequirement(kind, State.MET, "", "", List.of());
            } catch (Refusal no) {
                String abort = rollout.filter(r -> needsNewPlan(no.code()))
                        .map(r -> "; end this rollout first: 'rota rollouts abort " + r.id() + "'")
                        .orElse("");
                return new PlanRequirement(
                        kind,
                        RefusalCode.NOT_CHECKED.matches(no.code()) ? State.NOT_CHECKED : State.UNMET,
                        no.code(),
                        no.obstacle(),
                        no.getMessage() + abort,
                        answers(no.code()));
            }
        }

        private void cluster() throws Refusal {
            preconditions.notApplied(plan);
            SelfUpgradePlans.requireNoConflict(state.get(), plan);
            preconditions.nothingLeftOver(plan);
            requireFresh(staleness.history(plan));
            if (plan.operation() instanceof Operation.Finalize
                    && Finalization.pending(state.get(), plan.cluster())
                            .filter(upgrade -> upgrade.hop().to().equals(plan.to()))
                            .isEmpty()) {
                throw PlanPreconditions.stale(plan, "the upgrade to " + plan.to() + " no longer awaits finalization");
            }
            Optional<PlanResult.Refused> unfit = config.recipes()
                    .find(plan.product(), plan.recipeDigest())
                    .flatMap(recipe -> DataRules.refusal(plan, recipe, ClusterQueue.data(state.get(), plan.cluster())));
            requireFresh(unfit.filter(refused -> plan.operation().operatesProduct())
                    .map(refused -> "the cluster's data has changed since planning (" + refused.cause() + ")"));
        }

        private void hosts(Map<String, List<String>> beside) throws Refusal {
            Optional<String> busy = HostExclusion.conflict(state.get(), config.inventory(), plan);
            if (busy.isPresent()) {
                throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.CLUSTER_BUSY, busy.get());
            }
            requireFresh(staleness.neighbours(plan, rollout.isPresent(), beside, agents));
            for (Neighbour n : plan.mode() == Mode.FULL_STOP ? plan.safeguards().neighbours() : List.<Neighbour>of()) {
                // A full stop has no gate that would check them.
                for (String node : n.group().nodes()) {
                    LiveNode live = agents.node(node);
                    if (!live.connected()
                            || live.observation()
                                    .filter(NodeObservation::healthy)
                                    .isEmpty()) {
                        throw new Refusal(
                                Refusal.Kind.REFUSED,
                                RefusalCode.NODE_UNKNOWN,
                                "cluster " + n.cluster() + " shares the hosts, and " + node
                                        + " is not seen serving; repair it");
                    }
                }
            }
        }

        private void inputs() throws Refusal {
            requireFresh(staleness.releases(plan));
            if (rollout.map(FirstChange::ahead).orElse(true)) {
                PlanPreconditions.notReplaced(state.get(), plan);
            }
            if (!plan.operation().keepsReleaseAndData() && !Withdrawals.ignoredBy(state.get(), plan)) {
                for (PlannedHop hop : plan.hops()) {
                    var release = state.get().release(plan.product(), hop.to());
                    if (release.isPresent() && (!hop.usesLocalRelease() || RehearsalRules.upgrades(plan))) {
                        PlanPreconditions.notWithdrawn(release.get());
                    }
                }
            }
            preconditions.recipesMatch(preconditions.cluster(plan), plan.recipeDigest());
            preconditions.hasCommands(plan);
            if (plan.operation().operatesProduct()) {
                requireFresh(staleness.basis(plan).or(() -> staleness.configured(plan)));
            }
            if (!plan.safeguards().quorum() && config.checks(plan.cluster()).quorum()) {
                throw PlanPreconditions.stale(plan, "cluster " + plan.cluster() + " now has a quorum");
            }
        }

        private void nodes() throws Refusal {
            List<String> awaited = awaited(plan, rollout);
            if (!plan.operation().operatesProduct()) {
                List<String> connected =
                        awaited.stream().filter(n -> agents.node(n).connected()).toList();
                requireFresh(SelfUpgradePlans.staleness(plan, connected, agents));
                requireAnswers(awaited.stream().filter(n -> !connected.contains(n)));
                return;
            }
            Map<String, NodeObservation> view = view();
            // Whether a node has stopped also depends on what its peers say, so a partial view proves no change.
            requireAnswers(awaited.stream().filter(n -> !view.containsKey(n)));
            requireFresh(staleness.nodes(plan, awaited, view, rollout.isPresent()));
            requireFresh(survey.flatMap(s -> staleness.surveyed(plan, awaited, s, rollout.isPresent())));
            requireOneCluster(awaited, view);
            Optional<String> lock = survey.flatMap(s -> rollout.flatMap(s::packageLock));
            if (lock.isPresent()) {
                // With this code the survey is repeated.
                throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_CHECKED, lock.get());
            }
            if (rollout.isEmpty() && !plan.overridesDrift()) {
                // The nodes are recorded only when a rollout ends, so its own changes would look like drift.
                if (ClusterQueue.obstacle(state.get(), plan).isPresent()) {
                    throw new Refusal(
                            Refusal.Kind.REFUSED,
                            RefusalCode.NOT_CHECKED,
                            "the nodes cannot be checked for drift during a rollout");
                }
                preconditions.noDrift(preconditions.cluster(plan), view);
            }
        }

        /** A full stop has no gate that would notice a partition since planning, and could keep the data of the wrong side. */
        private void requireOneCluster(List<String> nodes, Map<String, NodeObservation> view) throws Refusal {
            boolean ungated = plan.operation() instanceof Operation.Upgrade && plan.mode() == Mode.FULL_STOP;
            if (ungated && !MembershipCheck.disagreements(nodes, view).isEmpty()) {
                requireFresh(MembershipCheck.partition(preconditions.cluster(plan), view));
            }
        }

        /** The latest reports, without the nodes that have left the survey unanswered. */
        private Map<String, NodeObservation> view() {
            if (rollout.isEmpty() && survey.isPresent()) {
                return survey.get().report().nodes();
            }
            Map<String, NodeObservation> view = new TreeMap<>();
            Stream.concat(plan.members().stream().map(Plan.Member::node), plan.safeguards().absent().stream())
                    .filter(n ->
                            survey.map(s -> s.report().nodes().containsKey(n)).orElse(true)
                                    || plan.safeguards().absent().contains(n))
                    .forEach(n -> {
                        LiveNode live = agents.node(n);
                        live.observation().filter(o -> live.connected()).ifPresent(o -> view.put(n, o));
                    });
            return view;
        }

        private void requireAnswers(Stream<String> silent) throws Refusal {
            Optional<String> node = silent.findFirst();
            if (node.isPresent()) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NOT_CHECKED,
                        "the agent of node " + node.get() + " does not respond, so plan " + plan.shortId()
                                + " cannot be checked; make sure that rota-agent runs there");
            }
        }

        private void window() throws Refusal {
            WindowBindings.usable(state.get().calendar(), plan);
            forecasts.fits(plan);
        }

        private void rehearsal() throws Refusal {
            var all = state.get().registry().rehearsals();
            Optional<PlanResult.Refused> obstacle = RehearsalRules.obstacle(all, plan);
            if (obstacle.isEmpty() && config.checks(plan.cluster()).rehearsal()) {
                obstacle = evidence().unrehearsed();
            }
            if (obstacle.isPresent()) {
                throw Refusal.of(obstacle.get());
            }
        }

        private PlanEvidence evidence() {
            return new PlanEvidence(
                    plan,
                    config.recipes().find(plan.product(), plan.recipeDigest()),
                    state.get().registry().rehearsals());
        }

        private void review() throws Refusal {
            requireFresh(reviews.staleness(plan));
            reviews.check(plan);
        }

        private void requireFresh(Optional<String> change) throws Refusal {
            if (change.isPresent()) {
                throw PlanPreconditions.stale(plan, change.get());
            }
        }

        private List<Answer> answers(String code) {
            Optional<RefusalCode> known = RefusalCode.of(code);
            if (known.isEmpty()) {
                return List.of();
            }
            return switch (known.get()) {
                case CLUSTER_BUSY ->
                    ClusterQueue.obstacle(state.get(), plan).filter(r -> rollout.isEmpty()).stream()
                            .map(r -> new Answer(
                                    "why", "show why the cluster is busy", "rota why " + r.id(), Optional.of(r.id())))
                            .toList();
                case STALE_PLAN, POLICY_BLOCKED, PLAN_REJECTED -> replan(plan);
                case SOFT_FORBIDDEN -> replan(fullStop());
                case REVIEW_REQUIRED ->
                    reviews.unreviewed(plan).stream()
                            .map(list -> new Answer(
                                    "review",
                                    "review the release notes for " + list.to(),
                                    reviews.command(plan, list),
                                    Optional.of(list.to().text())))
                            .toList();
                case APPROVAL_REQUIRED ->
                    List.of(new Answer(
                            "approve",
                            "approve the plan, as an operator other than " + plan.createdBy(),
                            "rota plan approve " + plan.shortId()));
                case REHEARSAL_REQUIRED ->
                    plan.hops().stream()
                                    .anyMatch(hop -> evidence().obstacle(hop).isPresent())
                            ? replan(fullStop())
                            : List.of(new Answer(
                                    "rehearse", "try the upgrade on a copy", "rota rehearse " + plan.shortId()));
                case REHEARSAL_RUNNING, REHEARSAL_FAILED ->
                    RehearsalRules.deciding(state.get().registry().rehearsals(), plan).stream()
                            .map(r -> new Answer("rehearsal", "show the rehearsal", "rota rehearse show " + r.id()))
                            .toList();
                case NOT_CHECKED, DRIFT, LEFT_OVER ->
                    List.of(new Answer(
                            "doctor",
                            "list the problems of the nodes",
                            plan.operation().spansAllClusters() ? "rota doctor" : "rota doctor " + plan.cluster()));
                default -> List.of();
            };
        }

        /** A cluster cannot be planned for while its rollout exists. */
        private List<Answer> replan(Plan model) {
            return List.of(rollout.map(r -> new Answer(
                            "abort",
                            "end the rollout, so that a new plan can be made",
                            ControlCommand.ABORT.line(r.id())))
                    .orElseGet(() -> new Answer(
                            "plan",
                            "make a new plan from the current state",
                            Steps.replan(model, config.defaults(plan.cluster())).getCommand())));
        }

        /** A full stop has no canaries. */
        private Plan fullStop() {
            return plan.with(
                    plan.options().withMode(Optional.of(Mode.FULL_STOP)).withCanaries(Canaries.NONE));
        }
    }

    static boolean needsNewPlan(String code) {
        return RefusalCode.STALE_PLAN.matches(code)
                || RefusalCode.SOFT_FORBIDDEN.matches(code)
                || RefusalCode.RELEASE_WITHDRAWN.matches(code)
                || RefusalCode.RELEASE_REPLACED.matches(code);
    }
}
