package dev.rota.coordinator.runtime.approval;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.domain.audit.Approval;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides what needs a second operator, and whose approvals count. Thread-safe. */
public final class ApprovalPolicy {
    private final StateReader state;
    private final ClusterConfig config;

    public ApprovalPolicy(StateReader state, ClusterConfig config) {
        this.state = state;
        this.config = config;
    }

    /**
     * A repair needs none: it only undoes the side effects of rollouts that were approved. A self-upgrade changes the hosts of all
     * clusters, so it needs one if any of them does; so does a patch for the clusters on its hosts.
     */
    public boolean required(Plan plan) {
        if (plan.operation().spansAllClusters()) {
            return config.inventory().clusters().stream().anyMatch(c -> config.requiresApproval(c.name()));
        }
        return plan.clusters().stream().anyMatch(config::requiresApproval)
                && !plan.operation().onlyCompensates();
    }

    /** All approvals of a plan, oldest first. */
    public List<Approval> approvals(Plan plan) {
        return state.get().registry().approvals().of(plan.id(), "");
    }

    /** An approval no longer counts once its operator has been revoked, even if the name is enrolled again. */
    public boolean counts(Approval approval) {
        return revocationOf(approval.by())
                .filter(revocation -> !revocation.at().isBefore(approval.at()))
                .isEmpty();
    }

    Optional<Revocation> revocationOf(String operator) {
        return state.get().registry().access().revocationOf(new Principal(Principal.Kind.OPERATOR, operator));
    }

    /** A rejection is final, even if its operator is revoked. */
    public Optional<Approval> rejection(Plan plan) {
        return state.get().registry().approvals().rejectionOf(plan.id());
    }

    public void requireNotRejected(Plan plan) throws Refusal {
        Optional<Approval> rejection = rejection(plan);
        if (rejection.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.PLAN_REJECTED,
                    "plan " + plan.shortId() + " was rejected by "
                            + rejection.get().by() + ": " + rejection.get().rejection());
        }
    }

    /** Refuses a plan that was rejected, or that needs an approval and has none that counts. */
    public void check(Plan plan, boolean applied) throws Refusal {
        requireNotRejected(plan);
        if (!required(plan) || approvals(plan).stream().anyMatch(this::counts)) {
            return;
        }
        String revoked = approvals(plan).stream().map(Approval::by).collect(Collectors.joining(", "));
        String cause = (plan.operation().spansAllClusters()
                        ? "a self-upgrade"
                        : "cluster "
                                + plan.clusters().stream()
                                        .filter(config::requiresApproval)
                                        .findFirst()
                                        .orElseThrow())
                + " requires approval"
                + (revoked.isEmpty() ? "" : ", and approver " + revoked + " has since been revoked");
        String advice = "an operator other than " + plan.createdBy() + " must run 'rota plan approve " + plan.shortId()
                + (applied ? "'" : "'; then run 'rota apply " + plan.shortId() + " --wait'");
        throw Refusal.of(new PlanResult.Refused(RefusalCode.APPROVAL_REQUIRED, cause, advice));
    }

    /** Refuses a script's operation, whose plan would be made and applied with no one to review it. */
    public void checkScript(String cluster, OperationKind operation) throws Refusal {
        if (config.requiresApproval(cluster)) {
            String command = switch (operation) {
                case UPGRADE -> "plan " + cluster + " --to VERSION";
                case RELOAD -> "reload " + cluster + " --modules NAMES";
                default -> operation.label() + " " + cluster;
            };
            throw refusal("cluster " + cluster + " requires approval, so a script cannot change it; run 'rota "
                    + command + "', have another operator run 'rota plan approve PLAN', then run 'rota apply PLAN'");
        }
    }

    /** Refuses a script's command on the nodes of such a cluster, because no second operator would see it. */
    public void checkCommand(String cluster) throws Refusal {
        if (config.requiresApproval(cluster)) {
            throw refusal(
                    "cluster " + cluster
                            + " requires approval, so a script cannot run commands on its nodes; add the command to an approved plan with --before-turn, --while-stopped or --after-turn");
        }
    }

    /** Describes the revocation of an operator since they submitted something. It counts even if the name is enrolled again. */
    public Optional<String> revokedSince(String operator, Instant submitted) {
        return revocationOf(operator)
                .filter(revocation -> !revocation.at().isBefore(submitted))
                .map(revocation -> "operator " + operator + " was revoked by " + revocation.by());
    }

    /** Says so if the identity provider has refused to renew an operator's rights. */
    public Optional<String> endedAtProvider(String operator) {
        return state.get()
                .registry()
                .access()
                .account(operator)
                .filter(Account::isEnded)
                .map(account -> "the identity provider no longer confirms the rights of " + operator);
    }

    /** Why the identity provider does not currently vouch for the submitter of a standing script, with the remedy. */
    public Optional<String> unconfirmed(String operator, Instant submitted, Instant now) {
        if (!ProviderNames.valid(operator) || !config.keepsAccounts()) {
            return Optional.empty();
        }
        Optional<Account> account = state.get()
                .registry()
                .access()
                .account(operator)
                .filter(known -> !known.since().isAfter(submitted));
        if (account.isEmpty()) {
            return Optional.of(
                    "an earlier version did not record which account " + operator + " is; submit the script again");
        }
        return account.filter(known -> !known.isConfirmed(now))
                .map(known -> "the identity provider has not renewed the rights of " + operator
                        + "; they must sign in to the console, or another operator must submit the script again");
    }

    static Refusal refusal(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.APPROVAL_REQUIRED, sentence);
    }
}
