package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.Schedule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What the operator has demanded before a rollout may change anything, recorded from their own commands. */
final class Requirements {

    /** A change that was decided before a demand can be committed this much later. */
    private static final long IN_FLIGHT_MS = 1_000;

    static final String NO_POLICY = "no-policy";
    static final String FREEZE = "freeze";
    static final String HOLD = "hold";
    static final String APPROVAL = "approval";
    static final String REVIEW = "review";
    static final String ALWAYS_REVIEW = "always-review";
    static final String REHEARSAL = "required-rehearsal";

    private final Schedule schedule;
    private final Map<String, Long> since = new HashMap<>();
    private final Map<String, Set<String>> approvers = new HashMap<>();
    private final Set<String> reviewed = new HashSet<>();
    private final Set<String> silent = new HashSet<>();
    private final Set<String> proven = new HashSet<>();
    private long windowOpensMs;
    private boolean lastWasRollback;

    Requirements(Schedule schedule) {
        this.schedule = schedule;
    }

    static String withdrawn(String version) {
        return "withdrawn " + version;
    }

    static String banned(String from, String to) {
        return "banned " + from + " " + to;
    }

    static String failedRehearsal(String from, String to) {
        return "rehearsal " + from + " " + to;
    }

    /** A rehearsal has answered this question, together or rollback, with no. */
    static String disproved(String question, String from, String to) {
        return "rehearsal " + question + " " + from + " " + to;
    }

    static String rejected(String planId) {
        return "rejected " + planId;
    }

    static String revoked(String operator) {
        return "revoked " + operator;
    }

    /** Call when Rota has acknowledged the demand. */
    void impose(String demand) {
        since.putIfAbsent(demand, schedule.nowMs());
    }

    /** Call before Rota is asked to lift the demands that begin with this text. */
    void lift(String prefix) {
        since.keySet().removeIf(demand -> demand.startsWith(prefix));
    }

    void approve(String planId, String by) {
        approvers.computeIfAbsent(planId, id -> new HashSet<>()).add(by);
    }

    void review(String to) {
        reviewed.add(to);
    }

    void silentNotes(String to) {
        silent.add(to);
    }

    void prove(String to) {
        proven.add(to);
    }

    void windowOpens(long atMs) {
        windowOpensMs = atMs;
    }

    private boolean inForce(String demand) {
        return since.getOrDefault(demand, Long.MAX_VALUE) < schedule.nowMs() - IN_FLIGHT_MS;
    }

    /** The first change of a rollout of this plan is being committed. */
    void check(Plan plan, Shop shop) {
        OperationKind kind = plan.operation().kind();
        boolean afterRollback = lastWasRollback;
        if (!plan.operation().keepsReleaseAndData()) {
            lastWasRollback = kind == OperationKind.ROLLBACK && plan.to().compareTo(plan.from()) < 0;
        }
        if (kind == OperationKind.REPAIR) {
            return;
        }
        require(
                !plan.createdBy().equals(ReleasePolicy.AUTHOR)
                        || (!inForce(NO_POLICY) && plan.options().binding().isPresent()),
                "for a policy that was removed, or without its window");
        require(!since.containsKey(rejected(plan.id())), "after its rejection");
        require(!inForce(HOLD), "during hold --all");
        require(
                !inForce(FREEZE)
                        || kind == OperationKind.ROLLBACK
                        || kind == OperationKind.RESTORE
                        || plan.rollbackOf().isPresent()
                        || plan.returnsToLastGood(),
                "during a freeze");
        require(plan.options().binding().isEmpty() || schedule.nowMs() >= windowOpensMs, "outside its window");
        require(
                !inForce(APPROVAL)
                        || kind == OperationKind.FINALIZE
                        || approvers.getOrDefault(plan.id(), Set.of()).stream().anyMatch(by -> !inForce(revoked(by))),
                "without approval");
        if (plan.rejoins()) {
            // The node gets a release that the cluster already runs, converts no data, and never runs beside it with
            // its own.
            return;
        }
        for (PlannedHop hop : plan.hops()) {
            String from = hop.from().text();
            String to = hop.to().text();
            if (hop.to().compareTo(hop.from()) > 0 && kind != OperationKind.FINALIZE) {
                require(
                        !inForce(withdrawn(to)) || (kind == OperationKind.ROLLBACK && !afterRollback),
                        "for a withdrawn release");
                require(hop.mode() != Mode.SOFT || !inForce(banned(from, to)), "against a ban");
                require(!inForce(REVIEW) || reviewed.contains(to) || silent.contains(to), "without a review");
                require(!inForce(ALWAYS_REVIEW) || reviewed.contains(to), "without a verdict on an untested hop");
                require(!inForce(failedRehearsal(from, to)), "after a failed rehearsal");
                if (hop.mode() == Mode.SOFT) {
                    require(!inForce(disproved("together", from, to)), "with releases that do not work together");
                    require(!inForce(REHEARSAL) || proven.contains(to), "without the required rehearsal");
                }
            } else if (kind == OperationKind.ROLLBACK
                    && !plan.restoresBackups()
                    && shop.servers().stream().anyMatch(s -> s.store.version > ShopSteps.release(to))) {
                require(!inForce(disproved("rollback", to, from)), "an old release on data that it has failed on");
            }
        }
    }

    private void require(boolean met, String otherwise) {
        if (!met) {
            throw new Breach("a rollout starts " + otherwise, since.toString());
        }
    }
}
