package dev.rota.coordinator.runtime.approval;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.access.CertificateOwners.Relation;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.domain.audit.Approval;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Records approvals and rejections. Thread-safe. */
public final class ApprovalCommands {
    private final StateReader state;
    private final ClusterConfig config;
    private final ApprovalPolicy policy;
    private final Proposer proposer;
    private final Clock clock;

    public ApprovalCommands(StateReader state, ClusterConfig config, Proposer proposer, Clock clock) {
        this.state = state;
        this.config = config;
        this.policy = new ApprovalPolicy(state, config);
        this.proposer = proposer;
        this.clock = clock;
    }

    /** Approves a plan of another operator. Repeating it changes nothing. */
    public CompletableFuture<Plan> approve(String planRef, String by) {
        Optional<Revocation> known = policy.revocationOf(by);
        return proposer.submit(() -> {
            Plan plan = state.plan(planRef);
            String id = plan.shortId();
            policy.requireNotRejected(plan);
            Relation relation = config.settings().owners().compare(plan.createdBy(), by);
            if (relation == Relation.UNKNOWN) {
                throw new Refusal(
                        Refusal.Kind.DENIED,
                        RefusalCode.OWN_PLAN,
                        plan.createdBy() + " created plan " + id + ", and may be the same person as " + by
                                + "; an admin must name the owner of certificate "
                                + (ProviderNames.valid(by) ? plan.createdBy() : by)
                                + " under 'oidc.certificates' in the configuration");
            }
            if (relation == Relation.SAME) {
                throw new Refusal(
                        Refusal.Kind.DENIED,
                        RefusalCode.OWN_PLAN,
                        (by.equalsIgnoreCase(plan.createdBy()) ? by : by + ", as " + plan.createdBy() + ",")
                                + " created plan " + id + " and cannot approve it; another operator must run"
                                + " 'rota plan approve " + id + "'");
            }
            if (!policy.revocationOf(by).equals(known)) {
                throw new Refusal(Refusal.Kind.DENIED, "operator " + by + " was revoked during the request");
            }
            if (policy.approvals(plan).stream().noneMatch(a -> a.by().equals(by) && policy.counts(a))) {
                // A rollout that has changed nothing yet may need a new approval.
                requireNotApplied(plan, r -> !FirstChange.ahead(r), "");
                store(plan, "", by, "");
            }
            return plan;
        });
    }

    /** Rejects a plan, which may be the operator's own. Repeating it changes nothing. */
    public CompletableFuture<Plan> reject(String planRef, String by, String reason) {
        return proposer.submit(() -> {
            Plan plan = state.plan(planRef);
            if (policy.rejection(plan).isEmpty()) {
                requireNotApplied(plan, r -> true, "; to stop a rollout, use 'rota rollouts abort'");
                store(plan, "", by, reason);
            }
            return plan;
        });
    }

    private void requireNotApplied(Plan plan, Predicate<RolloutState> counts, String advice) throws Refusal {
        for (RolloutState r : state.get().rollouts().values()) {
            if (r.plan().id().equals(plan.id()) && counts.test(r)) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.PLAN_APPLIED,
                        "plan " + plan.shortId() + " was already applied as rollout " + r.id() + advice);
            }
        }
    }

    /**
     * Requires two admins to ask for the same recipe, which changes what an approved plan runs. Call it inside the transaction that
     * adopts the recipe. The first request is recorded and refused.
     *
     * @return the admin who asked first; empty if the rollout needs no approval
     */
    public Optional<String> seconded(RolloutState rollout, String recipeDigest, String by) throws Refusal {
        if (!policy.required(rollout.plan())) {
            return Optional.empty();
        }
        Optional<String> first = state
                .get()
                .registry()
                .approvals()
                .of(rollout.plan().id(), recipeDigest)
                .stream()
                .filter(policy::counts)
                .map(Approval::by)
                .filter(other -> config.settings().owners().compare(other, by) == Relation.DIFFERENT)
                .findFirst();
        if (first.isEmpty()) {
            store(rollout.plan(), recipeDigest, by, "");
            throw ApprovalPolicy.refusal("cluster " + rollout.plan().cluster()
                    + " requires approval: the request is recorded, and an admin other than " + by
                    + " must also run 'rota rollouts adopt-recipe " + rollout.id() + " --reason TEXT'");
        }
        return first;
    }

    private void store(Plan plan, String recipeDigest, String by, String rejection) throws Refusal {
        CoordinatorState now = state.get();
        Set<String> known = new HashSet<>(now.plans().keySet());
        now.rollouts().values().forEach(r -> known.add(r.plan().id()));
        Approval approval =
                new Approval(plan.id(), recipeDigest, by, clock.now().truncatedTo(ChronoUnit.MICROS), rejection);
        Registry registry = now.registry();
        if (!rejection.isEmpty()
                && plan.operation() instanceof Operation.Upgrade
                && plan.to().compareTo(plan.from()) > 0) {
            registry = registry.withReleases(registry.releases()
                    .with(new ReleaseVeto(
                            plan.product(),
                            plan.cluster(),
                            plan.to(),
                            ReleaseVeto.Cause.REJECTED,
                            rejection,
                            by,
                            approval.at())));
        }
        proposer.propose(new Entry.RegistryChanged(
                "", plan.id(), registry.withApprovals(registry.approvals().with(approval, known))));
    }
}
