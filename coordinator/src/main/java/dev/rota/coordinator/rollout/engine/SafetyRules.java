package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.FailureDomains;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.cluster.QuorumRules;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Skip;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.FinalBackup;
import dev.rota.coordinator.rollout.turn.OldRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the safety invariants on a transition. The engine accepts no transition that violates one. */
public final class SafetyRules {
    private static final List<Rule> RULES = List.of(
            SafetyRules::slots,
            ReloadRules::oneAtATime,
            SafetyRules::lastServing,
            SafetyRules::quorumKept,
            SafetyRules::oneRoleAtATime,
            SafetyRules::finalizedOnce,
            SafetyRules::leavePermitted,
            SafetyRules::oneLeavesOrJoins,
            SafetyRules::helperStays,
            SafetyRules::joinPermitted,
            SafetyRules::backOnlyWhenVerified,
            CalendarGate::rule,
            SafetyRules::attemptsGrow,
            SafetyRules::recordedBefore,
            SafetyRules::dischargedByItsUndo,
            SafetyRules::noAccidentalDowngrade,
            SafetyRules::backOnlyWhereAsked,
            SafetyRules::twoVersions,
            SafetyRules::slotHeldUntilServing,
            SafetyRules::onlyForward);

    private SafetyRules() {}

    /** A rule that a transition would break, identified by its number. */
    public record Violation(int number, String node, Phase phase, String sentence) {}

    private interface Rule {
        Optional<Violation> check(RolloutState before, RolloutState after);
    }

    /** The first rule the transition would break. */
    public static Optional<Violation> check(RolloutState before, RolloutState after) {
        for (Rule rule : RULES) {
            Optional<Violation> broken = rule.check(before, after);
            if (broken.isPresent()) {
                return broken;
            }
        }
        return Optional.empty();
    }

    private static Optional<Violation> slots(RolloutState before, RolloutState after) {
        Plan plan = after.plan();
        if (after.hop().mode() != Mode.SOFT) {
            return Optional.empty();
        }
        var out = after.facts().outOfService();
        for (NodeGroup group : out.size() > plan.maxUnavailable()
                ? plan.groups()
                : plan.safeguards().groups()) {
            int count = group.among(out).size();
            if (count > group.maxUnavailable()) {
                return broken(
                        1,
                        after,
                        count + " nodes would be out of service" + group.id().where() + ", the limit is "
                                + group.maxUnavailable());
            }
            if (count > 0 && group.nodes().size() - count < group.minServing()) {
                return broken(
                        1,
                        after,
                        "fewer than " + group.minServing() + " nodes would serve"
                                + group.id().where());
            }
        }
        if (!out.isEmpty() && plan.members().size() - out.size() < plan.minServing()) {
            return broken(1, after, "fewer than " + plan.minServing() + " nodes would serve");
        }
        if (out.size() < 2) {
            return Optional.empty();
        }
        SortedSet<String> domains = FailureDomains.among(plan, out);
        return domains.size() > 1
                ? broken(1, after, "nodes of " + String.join(" and ", domains) + " would be out of service at once")
                : Optional.empty();
    }

    /** In soft mode, no two nodes leave or join at once, because neither would know the current members. */
    private static Optional<Violation> oneLeavesOrJoins(RolloutState before, RolloutState after) {
        List<String> changing = after.nodes().entrySet().stream()
                .filter(e -> e.getValue() instanceof Working w && (w.phase() == Phase.LEAVE || w.phase() == Phase.JOIN))
                .map(Map.Entry::getKey)
                .toList();
        return after.hop().mode() == Mode.SOFT && changing.size() > 1
                ? broken(3, after, changing + " would leave or join at the same time")
                : Optional.empty();
    }

    /** In soft mode, a node is not taken out while it assists another. */
    private static Optional<Violation> helperStays(RolloutState before, RolloutState after) {
        if (after.hop().mode() != Mode.SOFT
                || before.facts().outOfService().equals(after.facts().outOfService())) {
            return Optional.empty();
        }
        return after.facts().outOfService().stream()
                .filter(n -> !before.facts().outOfService().contains(n))
                .flatMap(n -> after.nodes().entrySet().stream()
                        .filter(e -> e.getValue() instanceof Working w
                                && !e.getKey().equals(n)
                                && (w.executor().equals(n) || w.peer().equals(Optional.of(n))))
                        .map(e -> new Violation(
                                4,
                                n,
                                Phase.DRAIN,
                                "rule 4: " + n + " would be taken out of service while it helps " + e.getKey())))
                .findFirst();
    }

    private static Optional<Violation> lastServing(RolloutState before, RolloutState after) {
        boolean soft = after.hop().mode() == Mode.SOFT;
        int out = after.facts().outOfService().size();
        return soft && out >= after.plan().members().size()
                ? broken(2, after, "the last serving node would be taken out of service")
                : Optional.empty();
    }

    private static Optional<Violation> quorumKept(RolloutState before, RolloutState after) {
        return QuorumRules.violation(before, after)
                .flatMap(why -> broken(16, after, why))
                .or(() -> begun(before, after, Phase.STOP)
                        .filter(n -> QuorumRules.apply(after, n)
                                && before.facts().member(n)
                                && !(before.node(n) instanceof Gating))
                        .map(n -> new Violation(
                                16, n, Phase.STOP, "rule 16: " + n + " would stop without a check of the quorum"))
                        .findFirst());
    }

    private static Optional<Violation> oneRoleAtATime(RolloutState before, RolloutState after) {
        Set<String> out = after.facts().outOfService();
        List<String> roles = after.plan().safeguards().groups().stream()
                .filter(group ->
                        after.hop().mode() == Mode.SOFT && !group.among(out).isEmpty())
                .map(group -> group.id().role())
                .distinct()
                .toList();
        return roles.size() > 1
                ? broken(26, after, "the roles " + String.join(" and ", roles) + " would take turns at once")
                : Optional.empty();
    }

    private static Optional<Violation> finalizedOnce(RolloutState before, RolloutState after) {
        return begun(before, after, Phase.FINALIZE)
                .flatMap(n -> FinalizeRules.violation(before, n)
                        .map(why -> new Violation(18, n, Phase.FINALIZE, "rule 18: " + n + " would finalize " + why))
                        .stream())
                .findFirst();
    }

    private static Optional<Violation> leavePermitted(RolloutState before, RolloutState after) {
        return begun(before, after, Phase.LEAVE)
                .flatMap(n -> leaveForbidden(before, n).stream())
                .findFirst();
    }

    private static Optional<Violation> leaveForbidden(RolloutState before, String n) {
        String why = "";
        if (!(before.node(n) instanceof Gating g && g.purpose() == GatePurpose.LEAVE)) {
            why = "without passing its gate";
        } else if (!before.facts().backedUp().contains(n)
                && joinComes(before, n)
                && !before.hop().detached().contains(n)) {
            why = "without a verified backup, although it must rejoin";
        }
        return why.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation(3, n, Phase.LEAVE, "rule 3: " + n + " would leave " + why));
    }

    private static boolean joinComes(RolloutState s, String node) {
        return s.batch() >= 0
                && s.plan().batches().subList(s.batch(), s.plan().endOf(s.hop())).stream()
                        .flatMap(b -> b.lane(node).stream())
                        .flatMap(l -> l.steps().stream())
                        .anyMatch(p -> p.phase() == Phase.JOIN);
    }

    private static Optional<Violation> joinPermitted(RolloutState before, RolloutState after) {
        return begun(before, after, Phase.JOIN)
                .flatMap(n -> joinForbidden(before, after, n).stream())
                .findFirst();
    }

    private static Optional<Violation> joinForbidden(RolloutState before, RolloutState after, String n) {
        NodeFacts facts = before.facts();
        String peer = after.node(n) instanceof Working w ? w.peer().orElse("") : "";
        String why = "";
        if (!(before.node(n) instanceof Gating g && g.purpose() == GatePurpose.JOIN)) {
            why = "without passing its gate";
        } else if (!facts.left().contains(n)) {
            why = "although it did not leave in this rollout; its data would be wiped";
        } else if (!facts.backedUp().contains(n) && !before.hop().detached().contains(n)) {
            why = "without a verified backup of this rollout";
        } else if (peer.equals(n) || !facts.serving(peer)) {
            why = "through '" + peer + "', which is not another serving node";
        }
        return why.isEmpty()
                ? Optional.empty()
                : Optional.of(new Violation(4, n, Phase.JOIN, "rule 4: " + n + " would join " + why));
    }

    private static Optional<Violation> backOnlyWhenVerified(RolloutState before, RolloutState after) {
        return begun(before, after, Phase.UNDRAIN)
                .filter(n -> !after.facts().verified().contains(n))
                .map(n -> new Violation(
                        5, n, Phase.UNDRAIN, "rule 5: " + n + " would be back in service before its health gate"))
                .findFirst()
                .or(() -> provenForRollback(before, after));
    }

    /** Verification with the new release does not count for the old release after a rollback. */
    private static Optional<Violation> provenForRollback(RolloutState before, RolloutState after) {
        return newlyBack(before, after)
                .filter(n -> after.facts().verified().contains(n)
                        || after.facts().upgraded().contains(n))
                .map(n -> new Violation(
                        5, n, Phase.VERIFY, "rule 5: " + n + " would be rolled back and still count as verified"))
                .findFirst();
    }

    private static Stream<String> newlyBack(RolloutState before, RolloutState after) {
        return after.rollbacks().keySet().stream()
                .filter(n -> !before.rollbacks().containsKey(n));
    }

    /** A node rolls back only if it has no rollback obstacle, or if nothing was installed on any node. */
    private static Optional<Violation> backOnlyWhereAsked(RolloutState before, RolloutState after) {
        if (OldRelease.returning(after)) {
            return Optional.empty();
        }
        RolloutState asked = before;
        for (Map.Entry<String, NodeRollback> e : after.rollbacks().entrySet()) {
            asked = asked.turned(e.getKey(), e.getValue());
        }
        for (String n : newlyBack(before, after).toList()) {
            Optional<String> obstacle = NodeRollbackSteps.obstacle(asked, n);
            if (obstacle.isPresent()) {
                return Optional.of(new Violation(
                        10, n, Phase.INSTALL, "rule 10: " + n + " would be rolled back: " + obstacle.get()));
            }
        }
        return Optional.empty();
    }

    /** A skipped or rolled-back node leaves the cluster on two versions, and the next hop would add a third. */
    private static Optional<Violation> twoVersions(RolloutState before, RolloutState after) {
        boolean next = after.batch() != before.batch() && after.plan().beginsHop(after.batch());
        boolean behind = after.skipped().stream().anyMatch(Skip::turn)
                || !after.rollbacks().isEmpty();
        return next && behind
                ? broken(11, after, "the next hop would start before every node has finished this one")
                : Optional.empty();
    }

    private static Optional<Violation> attemptsGrow(RolloutState before, RolloutState after) {
        for (Map.Entry<String, NodeState> e : after.nodes().entrySet()) {
            boolean started = e.getValue() instanceof Working w
                    && !(before.node(e.getKey()) instanceof Working b
                            && b.phase() == w.phase()
                            && b.attempt() == w.attempt());
            if (started && e.getValue() instanceof Working w && w.attempt() <= before.attempts(e.getKey(), w.phase())) {
                return Optional.of(new Violation(
                        6,
                        e.getKey(),
                        w.phase(),
                        "rule 6: attempt " + w.attempt() + " of " + w.phase().label() + " would run twice"));
            }
        }
        return Optional.empty();
    }

    private static Optional<Violation> noAccidentalDowngrade(RolloutState before, RolloutState after) {
        PlannedHop hop = after.hop();
        return hop.to().compareTo(hop.from()) < 0 && !hop.downgrade()
                ? broken(
                        10,
                        after,
                        "going from " + hop.from() + " to " + hop.to() + " is a downgrade that was not requested")
                : Optional.empty();
    }

    private static Optional<Violation> slotHeldUntilServing(RolloutState before, RolloutState after) {
        return before.facts().outOfService().stream()
                .filter(n -> !after.facts().outOfService().contains(n))
                .filter(n -> !verified(before, after, n))
                .findFirst()
                .map(n -> new Violation(
                        13, n, Phase.VERIFY, "rule 13: the slot of " + n + " would be freed before it serves"));
    }

    /** Whether the node was verified since it was taken out. Also checks the history, because starting the next hop clears that fact. */
    private static boolean verified(RolloutState before, RolloutState after, String node) {
        return before.facts().verified().contains(node)
                || after.facts().verified().contains(node)
                || after.history().stream()
                        .skip(before.history().size())
                        .anyMatch(r -> r.node().equals(node)
                                && r.outcome() == StepReport.Outcome.DONE
                                && r.gate().equals(Optional.of(GatePurpose.VERIFY)));
    }

    /** A rollout only moves forward, except to repeat announcements and backups after a wait. */
    private static Optional<Violation> onlyForward(RolloutState before, RolloutState after) {
        boolean waited = before.status().waitsSince().isPresent() && !(before.status() instanceof RolloutStatus.Held);
        boolean back = IntStream.range(after.batch(), before.batch())
                .anyMatch(i -> !waited || !PlanSegment.leads(after.plan(), i));
        boolean repeatsFinalBackup = FinalBackup.of(after)
                .filter(backup -> backup.batch() == after.batch() && backup.canBeRepeated())
                .isPresent();
        if ((back && !repeatsFinalBackup)
                || after.history().size() < before.history().size()) {
            return broken(15, after, "the rollout would return to an earlier point");
        }
        for (Map.Entry<String, NodeRollback> e : before.rollbacks().entrySet()) {
            NodeRollback now = after.rollbacks().get(e.getKey());
            if (!e.getValue().equals(now) && !e.getValue().andAll().equals(now)) {
                return Optional.of(new Violation(
                        15, e.getKey(), Phase.VERIFY, "rule 15: " + e.getKey() + " would continue after its rollback"));
            }
        }
        boolean continues = after.currentBatch().filter(Plan.Batch::undoes).isEmpty();
        // An abort before the installation rolls the node back as soon as that batch is reached.
        boolean abortedOnArrival = before.rollbacks().isEmpty() && OldRelease.returning(after);
        if (after.batch() > before.batch() && !after.rollbacks().isEmpty() && continues && !abortedOnArrival) {
            return broken(15, after, "the rollout would continue although a node was rolled back");
        }
        boolean sameBatch = after.batch() == before.batch();
        for (Map.Entry<String, NodeState> e : after.nodes().entrySet()) {
            if (e.getValue() instanceof NodeState.Waiting) {
                // A waiting node counts as past its last step.
                continue;
            }
            String n = e.getKey();
            boolean turned =
                    after.rollbacks().containsKey(n) && !before.rollbacks().containsKey(n);
            boolean traded = after.amendments().size() > before.amendments().size()
                    && before.lane(n).isEmpty();
            boolean restarted = traded
                    || repeatsFinalBackup
                    || (waited && !before.facts().outOfService().contains(n));
            if (sameBatch
                    && !turned
                    && !restarted
                    && after.node(n).step() < before.node(n).step()) {
                return Optional.of(new Violation(
                        15, n, Phase.STAGE, "rule 15: " + n + " would return to an earlier step of its turn"));
            }
        }
        return Optional.empty();
    }

    /** The nodes on which the transition starts this phase. */
    private static Stream<String> begun(RolloutState before, RolloutState after, Phase phase) {
        List<String> begun = new ArrayList<>();
        after.nodes().forEach((node, s) -> {
            if (s instanceof Working w
                    && w.phase() == phase
                    && !before.node(node).equals(w)) {
                begun.add(node);
            }
        });
        return begun.stream();
    }

    private static Optional<Violation> broken(int number, RolloutState after, String sentence) {
        String node = after.facts().outOfService().isEmpty()
                ? after.plan().members().get(0).node()
                : after.facts().outOfService().last();
        return Optional.of(new Violation(number, node, Phase.DRAIN, "rule " + number + ": " + sentence));
    }

    /** Rule 12: a side effect is recorded before it is caused, and stays recorded until it is undone. */
    static Optional<Violation> recordedBefore(RolloutState before, RolloutState after) {
        for (Map.Entry<String, NodeState> e : after.nodes().entrySet()) {
            String node = e.getKey();
            if (e.getValue() instanceof Working w
                    && !e.getValue().equals(before.node(node))
                    && !PendingEffects.undoes(after, node, w.step())
                    && Compensations.undone(after, node, w.phase())
                    && !Compensations.open(after, node, w.phase())) {
                return Optional.of(new Violation(
                        12,
                        node,
                        w.phase(),
                        "rule 12: " + w.phase().label() + " of " + node + " would start without being recorded"));
            }
        }
        return Optional.empty();
    }

    static Optional<Violation> dischargedByItsUndo(RolloutState before, RolloutState after) {
        if (before.compensations().equals(after.compensations())) {
            return Optional.empty();
        }
        List<StepRecord> now =
                after.history().subList(before.history().size(), after.history().size());
        List<Compensation> gone = new ArrayList<>(before.compensations());
        gone.removeAll(after.compensations());
        return gone.stream()
                .filter(c -> now.stream().noneMatch(r -> undoes(r, c)))
                .findFirst()
                .map(c -> new Violation(
                        12, c.node(), c.phase(), "rule 12: " + c.id() + " would be forgotten without being undone"));
    }

    private static boolean undoes(StepRecord r, Compensation c) {
        boolean neverRan = r.outcome() == Outcome.REFUSED && r.phase() == Phase.BEFORE_TURN && r.phase() == c.phase();
        if (!r.node().equals(c.node()) || r.outcome() != Outcome.DONE) {
            return r.node().equals(c.node()) && neverRan;
        }
        return r.gate().isPresent()
                ? r.gate().get() == GatePurpose.VERIFY
                : r.undo() ? r.phase() == c.phase() : c.endsWith(r.phase());
    }
}
