package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.history.RolloutNotices;
import dev.rota.coordinator.history.TimeBreakdown;
import dev.rota.coordinator.ledger.MixedVersions;
import dev.rota.coordinator.rollout.engine.CanaryPause;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.CensusResult;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ReplacedDataReports;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.ReplacedData;
import dev.rota.wire.operator.v1.Rollback;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.TransferProgress;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Builds the responses that describe rollouts. */
public final class RolloutViews {
    private RolloutViews() {}

    /** The rollout, with what its agents report now. */
    static Rollout rollout(RolloutState s, Instant now, AgentRegistry agents, Supplier<WaitExplanation> why) {
        Plan p = s.plan();
        TimeBreakdown time = TimeBreakdown.of(s, now);
        Rollout.Builder b = Rollout.newBuilder()
                .setId(s.id())
                .setPlanId(p.id())
                .setCluster(p.cluster())
                .setProduct(p.product())
                .setFrom(p.from().text())
                .setTo(p.to().text())
                .setMode(p.mode().label())
                .setReason(PlanViews.deciding(p))
                .setState(s.status().label())
                .setStartedAt(TimeCodec.timestamp(s.startedAt()))
                .setStartedBy(s.startedBy())
                .setStepsDone((int) doneSteps(s))
                .setStepsTotal(p.stepCount())
                .setProductMs(time.productMs())
                .setHeldMs(time.heldMs())
                .setOverheadMs(time.overheadMs())
                .setRevision(s.revision())
                .setOperation(p.operation().label())
                .setDescription(RolloutDescriptions.title(p))
                .setAbortedBy(s.status() instanceof RolloutStatus.Aborted aborted ? aborted.by() : "")
                .setRollbackOf(p.rollbackOf().orElse(""))
                .setRestores(RolloutDescriptions.restoredBackup(p))
                .setScope(PlanViews.scope(p))
                .addAllRemaining(PlanViews.remaining(p, s::leftOut))
                .addAllSkipped(RolloutDescriptions.skips(s))
                .setCensus(CensusResult.summary(s))
                .addAllNotices(RolloutNotices.of(s))
                .addAllAcceptedDifferences(CensusResult.accepted(s).values());
        ConfigurationHistory.outcomes(s)
                .forEach(o -> b.addConfigurationBuilder()
                        .setNode(o.node())
                        .setState(o.state())
                        .addAllRejected(o.rejected()));
        p.path().forEach(v -> b.addPath(v.text()));
        b.setHop(p.hops().indexOf(s.hop()) + 1);
        s.status().endedAt().ifPresent(t -> b.setEndedAt(TimeCodec.timestamp(t)));
        Stall.of(s, now)
                .ifPresent(stall -> b.setStalled(
                        stalled(stall, stall.cause(s, n -> agents.node(n).connected()))));
        MixedVersions.of(s)
                .ifPresent(m -> b.setMixedSince(TimeCodec.timestamp(m.since()))
                        .setMixedLimitMs((int) m.limit().toMillis())
                        .setMixedTooLong(m.tooLong(now)));
        hold(s, why).ifPresent(b::setHold);
        b.setPauseRequested(
                b.hasHold() && s.status().asked().filter(st -> !st.abort()).isPresent());
        MonitoringViews.report(s, now).ifPresent(b::setProbe);
        b.addAllAlreadyBroken(MonitoringViews.wire(s.monitoring().known()));
        rollback(s).ifPresent(b::setRollback);
        s.amendments()
                .forEach(a -> b.addAmendmentsBuilder()
                        .setKind(a.kind().name())
                        .setBy(a.by())
                        .setAt(TimeCodec.timestamp(a.at()))
                        .setSentence(a.sentence()));
        // Nodes that are judged together all show the state of the one that holds their gate.
        Optional<NodeState> gate = TurnGates.pending(s)
                .map(s::node)
                .filter(n -> TurnGates.holds(n) || (n instanceof NodeState.Retrying r && TurnGates.retries(r)));
        Set<String> judged = Set.copyOf(TurnGates.judged(s));
        p.members()
                .forEach(m -> b.addNodes(node(
                        s, m.node(), gate.filter(g -> judged.contains(m.node())).orElseGet(() -> s.node(m.node())))));
        Map<String, TransferProgress> transfers = TransferViews.of(s, agents);
        for (NodeProgress.Builder node : b.getNodesBuilderList()) {
            TransferProgress transfer = transfers.get(node.getNode());
            if (transfer != null) {
                node.setTransfer(transfer).setDetail(TransferViews.text(transfer));
            }
        }
        b.addAllReloads(ReloadViews.of(s));
        addReplaced(b, s);
        ScheduleViews.add(b, s);
        return b.build();
    }

    /** Empty unless it has stopped by itself, and waits for an answer. */
    private static Optional<Hold> hold(RolloutState s, Supplier<WaitExplanation> explanation) {
        Hold.Builder b = Hold.newBuilder();
        if (s.status() instanceof RolloutStatus.Held h) {
            b.addAllFaulty(h.faulty());
        } else if (s.status() instanceof RolloutStatus.Unconfirmed u) {
            b.addAllSteps(u.open()).addAllTask(task(s));
        } else if (CanaryPause.of(s).isEmpty() && !WaitExplanation.isPrepared(s)) {
            return Optional.empty();
        }
        WaitExplanation why = explanation.get();
        why.since().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
        why.node().ifPresent(b::setNode);
        why.phase().ifPresent(phase -> b.setPhase(phase.label()));
        return Optional.of(b.setCode(why.code())
                .setSentence(
                        s.status() instanceof RolloutStatus.Unconfirmed u
                                ? WaitExplanation.manual(u)
                                : why.awaited().text())
                .addAllEvidence(why.evidence())
                .addAllAnswers(answers(why.answers()))
                .build());
    }

    private static dev.rota.wire.operator.v1.Stall stalled(Stall stall, String cause) {
        return dev.rota.wire.operator.v1.Stall.newBuilder()
                .setSince(TimeCodec.timestamp(stall.since()))
                .setNode(stall.node().orElse(""))
                .setPhase(stall.phase().map(Phase::label).orElse(""))
                .setSubject(stall.subject())
                .setCause(cause)
                .build();
    }

    /** A phase counts once however many attempts it took; a phase that is only a gate counts by its gate. */
    private static long doneSteps(RolloutState s) {
        return s.history().stream()
                .filter(r -> !r.back())
                .filter(r -> r.outcome() == StepReport.Outcome.DONE)
                .filter(r -> r.gate().isEmpty() || r.gate().get() == GatePurpose.VERIFY)
                .map(r -> r.batch() + "/" + r.node() + "/" + r.phase())
                .distinct()
                .count();
    }

    /** The state label of an idle node. */
    static String resting(RolloutState s, String node) {
        if (s.rollbacks().containsKey(node)) {
            return "rolled back";
        }
        if (s.leftOut(node)) {
            return "skipped";
        }
        if (!s.plan().options().selection().includes(node)) {
            return "left out";
        }
        if (RolloutDescriptions.isBackup(s) && s.plan().operation().keepsNodesInService()) {
            return backupProgress(s, node);
        }
        boolean last = s.hop().equals(s.plan().hopOf(s.plan().batches().size()));
        if (last && s.facts().upgraded().contains(node)) {
            return "done";
        }
        if (s.plan().batches().stream().anyMatch(x -> x.lane(node).isPresent())) {
            return "waiting";
        }
        boolean keepsItsRelease = s.plan().operation() instanceof Operation.Rollback
                && !s.plan().member(node).version().equals(s.plan().to());
        return keepsItsRelease ? "left out" : "done";
    }

    /** A backup of a serving node has no turn, so the node is done when its steps are. */
    private static String backupProgress(RolloutState s, String node) {
        Set<Phase> open = s.plan().batches().stream()
                .flatMap(batch -> batch.lane(node).stream())
                .flatMap(lane -> lane.steps().stream())
                .map(Plan.PlannedStep::phase)
                .collect(Collectors.toCollection(HashSet::new));
        if (open.isEmpty()) {
            return "left out";
        }
        s.historyOf(node).stream()
                .filter(step -> step.outcome() == StepReport.Outcome.DONE)
                .forEach(step -> open.remove(step.phase()));
        return open.isEmpty() || s.status() instanceof RolloutStatus.Succeeded ? "done" : "waiting";
    }

    private static Optional<Rollback> rollback(RolloutState s) {
        if (s.rollbacks().isEmpty()) {
            return Optional.empty();
        }
        NodeRollback first = s.rollbacks().values().iterator().next();
        return Optional.of(Rollback.newBuilder()
                .setBy(first.by())
                .setAt(TimeCodec.timestamp(first.at()))
                .setWhy(first.why())
                .setTo(s.hop().from().text())
                .addAllNodes(s.rollbacks().keySet())
                .setAll(s.rollbacks().values().stream().anyMatch(NodeRollback::all))
                .build());
    }

    private static NodeProgress node(RolloutState s, String node, NodeState state) {
        NodeProgress.Builder b = NodeProgress.newBuilder()
                .setNode(node)
                .setOutOfService(s.facts().outOfService().contains(node));
        s.historyOf(node).forEach(r -> {
            if (r.gate().isPresent()) {
                b.addGates(record(s, r).setMessage(r.gate().get().label()));
            } else {
                b.addSteps(record(s, r));
            }
        });
        state.match(new NodeState.Cases<NodeProgress.Builder>() {
            @Override
            public NodeProgress.Builder waiting(NodeState.Waiting w) {
                return b.setState(resting(s, node));
            }

            @Override
            public NodeProgress.Builder ready(NodeState.Ready r) {
                return b.setState("waiting")
                        .setDetail(
                                "waits for " + WaitExplanation.waitsFor(s, node).orElse("its next step"));
            }

            @Override
            public NodeProgress.Builder working(NodeState.Working w) {
                String title = PendingEffects.title(s, node, w);
                b.addSteps(dev.rota.wire.operator.v1.StepRecord.newBuilder()
                        .setPhase(title)
                        .setAttempt(s.tryOf(node, w.phase(), w.attempt()))
                        .setExecutor(w.executor())
                        .setOutcome("running")
                        .setStartedAt(TimeCodec.timestamp(w.since()))
                        .setBack(s.rollbacks().containsKey(node)));
                return b.setState(title)
                        .setAttempt(s.tryOf(node, w.phase(), w.attempt()))
                        .setSince(TimeCodec.timestamp(w.since()))
                        .setDetail(w.executor().equals(node) ? "" : "run by " + w.executor());
            }

            @Override
            public NodeProgress.Builder gating(NodeState.Gating g) {
                String idle = GateStrategy.of(g.purpose())
                        .progress(s, g)
                        .map(p -> ": " + p.text())
                        .orElse("");
                String why = g.evidence().isEmpty() ? idle : ": " + g.evidence().get(0);
                return b.setState("gate")
                        .putAllGateFacts(g.trace().facts())
                        .setAttempt(s.tryOf(node, g.phase(), g.attempt()))
                        .setSince(TimeCodec.timestamp(g.since()))
                        .setDetail(g.purpose().label() + " gate" + why);
            }

            @Override
            public NodeProgress.Builder retrying(NodeState.Retrying r) {
                return b.setState("retrying")
                        .setAttempt(s.tryOf(node, r.phase(), r.attempt()))
                        .setDetail((TurnGates.retries(r)
                                        ? "metrics gate"
                                        : r.phase().label()) + " again at " + r.until());
            }

            @Override
            public NodeProgress.Builder stuck(NodeState.Stuck st) {
                return b.setState("held")
                        .setAttempt(s.tryOf(node, st.phase(), st.attempt()))
                        .setDetail(
                                TurnGates.holds(st)
                                        ? st.gate().orElseThrow().label() + " gate"
                                        : st.phase().label());
            }
        });
        if (s.rollbacks().containsKey(node) && !(s.node(node) instanceof NodeState.Waiting)) {
            String doing = b.getDetail().isEmpty() ? b.getState() : b.getState() + ", " + b.getDetail();
            b.setState("rolling back").setDetail(doing);
        }
        return b.build();
    }

    private static dev.rota.wire.operator.v1.StepRecord.Builder record(RolloutState s, StepRecord r) {
        return dev.rota.wire.operator.v1.StepRecord.newBuilder()
                .setPhase(r.undo() ? "undo " + r.phase().label() : r.phase().label())
                .setAttempt(s.tryOf(r.node(), r.phase(), r.attempt()))
                .setExecutor(r.executor())
                .setOutcome(r.unknown() ? "unknown" : r.outcome().label())
                .setStartedAt(TimeCodec.timestamp(r.startedAt()))
                .setFinishedAt(TimeCodec.timestamp(r.finishedAt()))
                .setTookMs((int) r.tookMs())
                .setCommandMs((int) r.commandMs())
                .setWaitMs((int) r.waitMs())
                .setMessage(r.message())
                .putAllFacts(r.facts())
                .setBack(r.back());
    }

    /** What a rollout waits for, as the answer about {@code subject}. */
    public static Explanation explanation(String subject, RolloutState s, WaitExplanation why) {
        Explanation.Builder b = waitingFor(why.awaited()).toBuilder()
                .setSubject(subject)
                .setState(why.state())
                .addAllEvidence(why.evidence())
                .addAllAnswers(answers(why.answers()))
                .setCode(why.code());
        if (why.code().equals(DiagnosticCode.MANUAL_STEP.name())) {
            task(s).stream().skip(1).forEach(b::addTask);
        }
        why.since().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
        why.node().ifPresent(b::setNode);
        why.phase().ifPresent(p -> b.setPhase(p.label()));
        return b.build();
    }

    /** The fields of an explanation that say what is awaited. */
    static Explanation waitingFor(Awaited awaited) {
        return Explanation.newBuilder()
                .setWaitingFor(awaited.sentence())
                .setCause(awaited.kind() == Awaited.Kind.OPERATOR ? awaited.text() : "")
                .setOutcome(awaited.kind() == Awaited.Kind.NOTHING ? awaited.text() : "")
                .build();
    }

    private static List<String> task(RolloutState s) {
        return WaitExplanation.toDo(s).stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    static List<Answer> answers(List<WaitExplanation.Answer> answers) {
        return answers.stream()
                .map(a -> {
                    var b = Answer.newBuilder().setName(a.name()).setEffect(a.effect());
                    a.subject().ifPresent(b::setSubject);
                    return b.setCommand(a.command()).build();
                })
                .toList();
    }

    /** Adds where the restores have put the data that they replaced. A later attempt has the current size of a directory. */
    private static void addReplaced(Rollout.Builder view, RolloutState s) {
        Map<String, ReplacedData> kept = new LinkedHashMap<>();
        Set<String> notes = new LinkedHashSet<>();
        for (StepRecord step : s.history()) {
            if (step.facts().isEmpty() || step.gate().isPresent()) {
                continue;
            }
            ReplacedFacts facts = ReplacedFacts.of(step.facts());
            facts.notes().forEach(note -> notes.add(step.node() + ": " + note));
            facts.locations()
                    .forEach(location -> kept.put(
                            step.executor() + ":" + location.path(),
                            ReplacedDataReports.of(s.plan().cluster(), step.executor(), s.id(), location)));
        }
        s.skipped().stream()
                .filter(skip -> !skip.turn() && (skip.phase() == Phase.BACKUP || skip.phase() == Phase.RESTORE))
                .forEach(skip -> notes.add(skip.node() + ": " + skip.by() + " gave up "
                        + (skip.phase() == Phase.BACKUP ? "the backup of " : "") + "the replaced data (--no-backup)"));
        view.addAllReplaced(ReplacedDataReports.completeFirst(kept.values())).addAllRestoreNotes(notes);
    }
}
