package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.explain.BlockedNode;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.ledger.MixedVersions;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.doctor.Doctor;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.planning.RecipeAdoption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The conditions that need attention although they hold no rollout. They need no survey, and are part of a cluster's assessment. */
public record Alarms(
        StateReader state,
        AgentRegistry agents,
        Doctor doctor,
        SilentAgentMonitor silentAgents,
        RecipeAdoption recipes,
        LiveRolloutViews rollouts,
        AvailableReleaseViews releases,
        Forecasts forecasts,
        Clock clock) {

    /** The alarms of a cluster and of its active rollout. */
    public List<Finding> of(Inventory.Cluster c) {
        List<Finding> all = new ArrayList<>();
        state.get().active(c.name()).ifPresent(r -> all.addAll(of(r)));
        SmokeAlarmText.of(state.get(), c.name())
                .forEach(text -> all.add(new Finding(c.name(), HoldCode.SMOKE_FAILED, text.sentence(), "")));
        all.addAll(doctor.modules(c));
        all.addAll(releases.withdrawn(c));
        mixed(c).filter(m -> m.tooLong(clock.now()))
                .ifPresent(m ->
                        all.add(new Finding(c.name(), DiagnosticCode.MIXED_TOO_LONG, m.sentence(clock.now()), "")));
        return all;
    }

    List<Finding> of(RolloutState r) {
        List<Finding> all = new ArrayList<>();
        BiConsumer<Enum<?>, String> raise = (code, sentence) ->
                all.add(new Finding(r.plan().cluster(), code, sentence, "rota why " + r.id()).withRollout(r.id()));
        String outage = rollouts.causes(r).serviceDown();
        if (!outage.isEmpty()) {
            raise.accept(DiagnosticCode.SERVICE_DOWN, "the service is down: " + outage);
        }
        if (!recipes.status(r).available()) {
            raise.accept(StepCode.RECIPE_MISMATCH, "recipe " + r.plan().product() + " has changed since planning");
        }
        silentAgents.of(r.id()).forEach(why -> raise.accept(HoldCode.AGENT_SILENT, why));
        for (Stall stall : Stall.of(r, clock.now()).stream().toList()) {
            String cause = stall.cause(r, n -> agents.node(n).connected());
            raise.accept(
                    DiagnosticCode.STALLED,
                    stall.subject() + " should have ended by " + stall.since() + "; likely cause: " + cause);
        }
        String misfit = forecasts.of(r).alarm();
        if (!misfit.isEmpty()) {
            String advice = "extend the window (rota windows add NAME --replace), or abort: "
                    + ControlCommand.ABORT.line(r.id());
            all.add(new Finding(r.plan().cluster(), RefusalCode.NEVER_FITS, misfit, advice).withRollout(r.id()));
        }
        BlockedNode.of(r)
                .ifPresent(b -> raise.accept(
                        HoldCode.BLOCKED,
                        b.node() + " has been blocked since " + b.since() + "; the rollout will be held at " + b.until()
                                + " unless this clears: " + String.join("; ", b.said())));
        ProbeLog log = r.monitoring().probe();
        if (log.down()) {
            raise.accept(HoldCode.PROBE_FAILS, "the outside probe failed at " + log.watchedUntil() + ": " + log.said());
        }
        return all;
    }

    /** The recorded mix of versions, unless an operator has since moved all nodes to one version. */
    Optional<MixedVersions> mixed(Inventory.Cluster c) {
        long versions = agents.observations(c).values().stream()
                .flatMap(o -> o.version().stream())
                .distinct()
                .count();
        boolean now = versions > 1 || state.get().active(c.name()).isPresent();
        return MixedVersions.of(state.get(), c.name()).filter(m -> now);
    }
}
