package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives what one transition of a rollout proves or disproves about its hop. Time-outs and silent agents prove nothing. */
final class FailureEvidence {
    private static final int MAX_FAILURES = 200;
    private static final int MAX_NODES = 10;
    private static final int MAX_CAUSE = 200;

    private final CoordinatorState all;
    private final RolloutState rollout;
    private final Event event;
    private final StepRecord ended;
    private final HopFailure.Key hop;
    private final Map<String, NodeObservation> view;

    /** {@code rollout} is the state before the event, which has {@code ended} a step or a gate. */
    FailureEvidence(CoordinatorState all, RolloutState rollout, Event event, StepRecord ended) {
        this.all = all;
        this.rollout = rollout;
        this.event = event;
        this.ended = ended;
        this.hop = rollout.hop().key(rollout.plan().product());
        this.view = event instanceof Event.GateObserved e ? e.view() : Map.of();
    }

    /** All evidence after the transition, newest first. */
    List<HopFailure> updated() {
        List<HopFailure> failures = new ArrayList<>(all.registry().hopFailures());
        failures.removeIf(this::disproved);
        // A node that has left cannot have broken the tests of its peers.
        boolean peersFailAlone = ended.phase() == Phase.JOIN && SmokeEvaluation.hasFailures(ended);
        if (ended.outcome() == Outcome.FAILED
                && !peersFailAlone
                && !hop.from().equals(hop.to())
                && rollout.plan().operation().operatesProduct()) {
            (rollout.hop().downgrade() || ended.back() ? onNewerData() : besideNewNode()).ifPresent(found -> {
                failures.removeIf(
                        f -> f.rollout().equals(found.rollout()) && f.hop().equals(hop) && f.kind() == found.kind());
                failures.add(0, found);
            });
        }
        return failures.stream().limit(MAX_FAILURES).toList();
    }

    /** The same nodes work in the same situation, so the failure had another cause. */
    private boolean disproved(HopFailure f) {
        return f.cluster().equals(rollout.plan().cluster())
                && f.nodes().entrySet().stream()
                        .allMatch(failed -> Optional.ofNullable(view.get(failed.getKey()))
                                .filter(o -> serves(o, f.hop().from()))
                                .filter(o -> failed.getValue().isEmpty()
                                        || o.smoke()
                                                .filter(report -> report.passes(failed.getValue()))
                                                .isPresent())
                                .isPresent())
                && (f.rollout().equals(rollout.id()) || repairs(f.rollout()))
                && (f.kind() == HopFailure.Kind.DATA
                        || view.values().stream()
                                .anyMatch(o -> serves(o, f.hop().to())
                                        && rollout.facts().member(o.node())));
    }

    /** Whether no rollout since that one, this one included, has changed releases or data. */
    private boolean repairs(String earlier) {
        return all.rollout(earlier).isPresent()
                && all.inOrder().stream()
                        .dropWhile(r -> !r.id().equals(earlier))
                        .skip(1)
                        .filter(r -> r.plan().cluster().equals(rollout.plan().cluster()))
                        .allMatch(r -> r.plan().operation().keepsReleaseAndData());
    }

    private Optional<HopFailure> besideNewNode() {
        List<NodeObservation> upgraded = view.values().stream()
                .filter(o -> serves(o, hop.to()) && rollout.begun(o.node(), Phase.START))
                .toList();
        if (rollout.hop().mode() != Mode.SOFT || !rollout.rollbacks().isEmpty() || upgraded.isEmpty()) {
            return Optional.empty();
        }
        List<String> old = rollout.nodes().keySet().stream()
                .filter(n -> !rollout.changed(n)
                        && rollout.versionBefore(n).equals(hop.from())
                        && !rollout.monitoring().known(n, HoldCode.NODE_UNHEALTHY))
                .toList();
        List<BaselineProblem> problems = observed(old)
                .flatMap(o -> failedTest(o).or(() -> outage(o).filter(p -> !rollout.passedOver(o.node()))).stream())
                .toList();
        List<String> failing = problems.stream().map(BaselineProblem::node).toList();
        Predicate<BaselineProblem> wholeGroup =
                p -> failing.containsAll(rollout.plan().groupOf(p.node()).among(old));
        // One node can be down for many reasons.
        List<BaselineProblem> telling = problems.stream()
                .filter(p -> !p.test().isEmpty() || wholeGroup.test(p))
                .toList();
        boolean onlyNewNodesWork = upgraded.stream()
                        .anyMatch(o -> failedTests(o).findAny().isEmpty())
                && telling.stream()
                        .anyMatch(p -> observed(old)
                                .filter(o -> rollout.plan().groupOf(p.node()).has(o.node()))
                                .noneMatch(o -> o.healthy() && !failing.contains(o.node())));
        return failure(HopFailure.Kind.MIXED, telling).map(f -> onlyNewNodesWork ? f : f.waived(rollout.id()));
    }

    private Optional<HopFailure> onNewerData() {
        if (ended.gate().equals(Optional.of(GatePurpose.SMOKE))) {
            return failure(
                    HopFailure.Kind.DATA,
                    view.values().stream()
                            .filter(o -> keptData(o.node()))
                            .flatMap(o -> failedTest(o).stream())
                            .toList());
        }
        String node = ended.node();
        boolean workedElsewhere = rollout.facts().verified().stream()
                .anyMatch(n -> !n.equals(node)
                        && keptData(n)
                        && rollout.plan().groupOf(node).has(n));
        if (!keptData(node) || workedElsewhere) {
            return Optional.empty();
        } else if (event instanceof Event.StepReported e && ended.phase() == Phase.START) {
            // A wait for the start ends with the same code whether the product is slow or has died.
            boolean died = e.report()
                    .cause()
                    .filter(code -> code == StepCode.EXIT_STATUS
                            || code == StepCode.UNEXPECTED_OUTPUT
                            || (code == StepCode.NOT_PROVEN && ended.message().contains("the process exited")))
                    .isPresent();
            return failure(
                    HopFailure.Kind.DATA,
                    died
                            ? List.of(new BaselineProblem(
                                    node, BaselineProblem.NODE_UNHEALTHY, node + " does not start: " + ended.message()))
                            : List.of());
        }
        return failure(
                HopFailure.Kind.DATA,
                observed(List.of(node))
                        .filter(o -> ended.gate().equals(Optional.of(GatePurpose.VERIFY))
                                && (o.exited() || othersServe(node)))
                        .flatMap(o -> outage(o).stream())
                        .toList());
    }

    /** A node may be unhealthy only because it misses the others. */
    private boolean othersServe(String node) {
        return !rollout.plan().safeguards().quorum()
                || rollout.nodes().keySet().stream()
                        .filter(n -> !n.equals(node))
                        .allMatch(n -> observed(List.of(n)).anyMatch(NodeObservation::answers));
    }

    /** Whether the node is returning to the old release with data that the new one has worked on. */
    private boolean keptData(String node) {
        if (!rollout.nodes().containsKey(node)
                || !rollout.begun(node, Phase.START)
                || rollout.plan().restoresBackups()) {
            return false;
        } else if (!rollout.hop().downgrade()) {
            return rollout.rollbacks().containsKey(node)
                    && ranNewRelease(rollout)
                    && rollout.lane(node).stream().noneMatch(step -> step.phase() == Phase.RESTORE);
        }
        return !rollout.rollbacks().containsKey(node)
                && rollout.plan()
                        .rollbackOf()
                        .flatMap(all::rollout)
                        .map(this::ranNewRelease)
                        .orElse(true);
    }

    private boolean ranNewRelease(RolloutState upgrade) {
        return upgrade.history().stream()
                .anyMatch(r -> (r.phase() == Phase.START || r.phase() == Phase.MIGRATE)
                        && r.gate().isEmpty()
                        && !r.back()
                        && r.outcome() == Outcome.DONE
                        && upgrade.plan().hopOf(r.batch()).to().equals(hop.to()));
    }

    private Stream<NodeObservation> observed(List<String> nodes) {
        return nodes.stream().flatMap(node -> Stream.ofNullable(view.get(node)));
    }

    private static boolean serves(NodeObservation o, Version release) {
        return o.healthy() && o.version().equals(Optional.of(release));
    }

    private Stream<BaselineProblem> failedTests(NodeObservation o) {
        return BaselineProblem.smoke(o).stream()
                .filter(p -> o.smoke().isPresent()
                        && !SmokeReport.inconclusive(p.test())
                        && !SmokeEvaluation.tolerated(rollout).test(p));
    }

    /** A test that the old release fails. */
    private Optional<BaselineProblem> failedTest(NodeObservation o) {
        return failedTests(o)
                .filter(p -> o.version().equals(Optional.of(hop.from())))
                .findFirst();
    }

    /** The old release answers and is unhealthy, or is proven to have stopped. */
    private Optional<BaselineProblem> outage(NodeObservation o) {
        boolean proven = o.exited()
                || NodeStatus.of(o.node(), view) == NodeStatus.STOPPED
                || (o.version().equals(Optional.of(hop.from()))
                        && !o.unhealthyReason().contains("timed out"));
        return Optional.of(new BaselineProblem(
                        o.node(), BaselineProblem.NODE_UNHEALTHY, o.node() + " is not serving: " + o.unhealthyReason()))
                .filter(p -> proven && !o.healthy());
    }

    private Optional<HopFailure> failure(HopFailure.Kind kind, List<BaselineProblem> problems) {
        SortedMap<String, String> nodes = new TreeMap<>();
        problems.stream().limit(MAX_NODES).forEach(p -> nodes.put(p.node(), p.test()));
        return problems.stream()
                .flatMap(p -> p.sentence().lines())
                .findFirst()
                .map(line -> line.codePointCount(0, line.length()) > MAX_CAUSE
                        ? line.substring(0, line.offsetByCodePoints(0, MAX_CAUSE)) + "..."
                        : line)
                .map(cause ->
                        new HopFailure(hop, kind, rollout.plan().cluster(), rollout.id(), nodes, cause, List.of()));
    }
}
