package dev.rota.coordinator.codec.domain;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.wire.journal.v1.FailurePolicyRecord;
import dev.rota.wire.journal.v1.PlaceRecord;
import dev.rota.wire.journal.v1.PlanRecord;
import dev.rota.wire.journal.v1.PlanRequestRecord;
import dev.rota.wire.journal.v1.PolicyRecord;
import dev.rota.wire.journal.v1.TurnsRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Rollout options to and from the journal. Plans and script steps both store a {@link PolicyRecord}, which is where a new option goes.
 * Defaults are omitted, so that a new option changes no plan id or script digest.
 */
final class OptionsCodec {
    private OptionsCodec() {}

    /** Writes the options and turns of a plan. */
    static void write(Plan plan, PlanRecord.Builder to) {
        to.setMaxUnavailable(plan.maxUnavailable()).setMinServing(plan.minServing());
        PolicyRecord.Builder policy = policy(plan.options());
        TurnsRecord turns = encode(plan.turns(), plan.options());
        if (turns.getSerializedSize() > 0) {
            policy.setTurns(turns);
        }
        if (policy.build().getSerializedSize() > 0) {
            to.setPolicy(policy);
        }
        to.setRequested(plannerInput(plan.options()));
    }

    /** The options of a script step. */
    static PlanRequestRecord.Builder encode(RolloutOptions o) {
        CountOrPercent max = o.maxUnavailable();
        CountOrPercent min = o.minServing();
        return plannerInput(o)
                .setPolicy(policy(o))
                .setMaxUnavailable(max.percent() ? 1 : max.value())
                .setMaxUnavailablePercent(max.percent() ? max.value() : 0)
                .setMinServing(min.percent() ? 1 : min.value())
                .setMinServingPercent(min.percent() ? min.value() : 0);
    }

    private static TurnsRecord encode(Turns t, RolloutOptions o) {
        TurnsRecord.Builder b = TurnsRecord.newBuilder()
                .addAllPausesBefore(t.pausesBefore())
                .setMaxUnavailableAsked(o.maxUnavailable().percentText())
                .setMinServingAsked(o.minServing().percentText());
        t.order()
                .forEach(p -> b.addOrder(PlaceRecord.newBuilder()
                        .setBatch(p.batch())
                        .setNode(p.node())
                        .setWhy(p.why().label())
                        .setSentence(p.sentence())));
        return b.build();
    }

    private static PlanRequestRecord.Builder plannerInput(RolloutOptions o) {
        PlanRequestRecord.Builder b = PlanRequestRecord.newBuilder()
                .setMode(o.mode().map(Mode::label).orElse(""))
                .setCanaryCount(o.canaries().count())
                .addAllCanaries(o.canaries().nodes())
                .setPauseAfterCanary(o.canaries().pauseAfter());
        o.gate().initial().ifPresent(d -> b.setGateWaitMs(d.toMillis()));
        o.gate().stable().ifPresent(d -> b.setGateStableMs(d.toMillis()));
        o.gate().retry().ifPresent(d -> b.setGateRetryMs(d.toMillis()));
        o.gate().every().ifPresent(d -> b.setGateEveryMs(d.toMillis()));
        return b;
    }

    private static PolicyRecord.Builder policy(RolloutOptions p) {
        PolicyRecord.Builder b = PolicyRecord.newBuilder();
        PlainOptions.writeChanged(p, b);
        if (!p.failure().equals(FailurePolicy.DEFAULT)) {
            b.setFailure(FailurePolicyRecord.newBuilder()
                    .setRetries(p.failure().retries())
                    .setBackoffMs(p.failure().backoff().toMillis())
                    .setThen(p.failure().then().label()));
        }
        if (!p.monitoring().equals(MonitoringPolicy.none())) {
            b.setOversight(MonitoringPolicyCodec.encode(p.monitoring()));
        }
        p.binding().ifPresent(w -> b.setBinding(CalendarCodec.encode(w)));
        return b.addAllOnlyNodes(p.selection().only())
                .addAllExcludedNodes(p.selection().excluded())
                .setBeforeTurn(p.commands().name(Phase.BEFORE_TURN))
                .setWhileStopped(p.commands().name(Phase.WHILE_STOPPED))
                .setAfterTurn(p.commands().name(Phase.AFTER_TURN))
                .setRestorePolicy(p.restores().guarded() ? p.restores().name() : "");
    }

    static RolloutOptions decode(PlanRecord r) {
        TurnsRecord turns = r.getPolicy().getTurns();
        return decode(r.getRequested().toBuilder()
                .setPolicy(r.getPolicy())
                .setMaxUnavailable(r.getMaxUnavailable())
                .setMaxUnavailablePercent(percent(turns.getMaxUnavailableAsked()))
                .setMinServing(r.getMinServing())
                .setMinServingPercent(percent(turns.getMinServingAsked()))
                .build());
    }

    static RolloutOptions decode(PlanRequestRecord r) {
        PolicyRecord p = r.getPolicy();
        return PlainOptions.read(p)
                .withMode(r.getMode().isEmpty() ? Optional.empty() : Optional.of(HopCodec.mode(r.getMode())))
                .withGate(new RolloutOptions.GateOverrides(
                        gate(r.hasGateWaitMs(), r.getGateWaitMs()),
                        gate(r.hasGateStableMs(), r.getGateStableMs()),
                        gate(r.hasGateRetryMs(), r.getGateRetryMs()),
                        gate(r.hasGateEveryMs(), r.getGateEveryMs())))
                .withMaxUnavailable(CountOrPercent.of(r.getMaxUnavailable(), r.getMaxUnavailablePercent()))
                .withMinServing(CountOrPercent.of(r.getMinServing(), r.getMinServingPercent()))
                .withCanaries(new Canaries(r.getCanaryCount(), r.getCanariesList(), r.getPauseAfterCanary()))
                .withFailure(p.hasFailure() ? decode(p.getFailure()) : FailurePolicy.DEFAULT)
                .withMonitoring(
                        p.hasOversight() ? MonitoringPolicyCodec.decode(p.getOversight()) : MonitoringPolicy.none())
                .withBinding(p.hasBinding() ? Optional.of(CalendarCodec.decode(p.getBinding())) : Optional.empty())
                .withSelection(new NodeSelection(p.getOnlyNodesList(), p.getExcludedNodesList()))
                .withRestores(
                        p.getRestorePolicy().isEmpty()
                                ? RestorePolicy.UNGUARDED
                                : RestorePolicy.valueOf(p.getRestorePolicy()))
                .withCommands(TurnCommands.named(p.getBeforeTurn(), p.getWhileStopped(), p.getAfterTurn()));
    }

    static Turns decode(TurnsRecord r) {
        return new Turns(
                r.getOrderList().stream()
                        .map(p -> new Turns.Place(
                                p.getBatch(),
                                p.getNode(),
                                Turns.Why.of(p.getWhy())
                                        .orElseThrow(() -> PlanCodec.unknown("reason of a place", p.getWhy())),
                                p.getSentence()))
                        .toList(),
                r.getPausesBeforeList());
    }

    private static FailurePolicy decode(FailurePolicyRecord r) {
        return new FailurePolicy(
                r.getRetries(),
                Duration.ofMillis(r.getBackoffMs()),
                FailurePolicy.Then.of(r.getThen())
                        .orElseThrow(() -> PlanCodec.unknown("answer to a failure", r.getThen())));
    }

    private static Optional<Duration> gate(boolean given, long ms) {
        return given ? Optional.of(Duration.ofMillis(ms)) : Optional.empty();
    }

    private static int percent(String text) {
        return text.isEmpty() ? 0 : Integer.parseInt(text.replace("%", ""));
    }
}
