package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.wire.operator.v1.NodeReload;
import dev.rota.wire.operator.v1.ReloadedModule;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Builds per-module reload results from step reports. */
final class ReloadViews {
    private static final Set<Phase> TURN = EnumSet.of(Phase.INSTALL, Phase.RELOAD, Phase.VERIFY);

    private final RolloutState state;
    private final String node;
    private final List<StepRecord> turn;

    private ReloadViews(RolloutState state, String node) {
        this.state = state;
        this.node = node;
        this.turn = state.history().stream()
                .filter(r -> r.node().equals(node) && TURN.contains(r.phase()))
                .toList();
    }

    /** The results of each node; empty unless the rollout is a reload. */
    static List<NodeReload> of(RolloutState s) {
        return s.plan()
                .reload()
                .map(r -> r.changes().entrySet().stream()
                        .map(e -> new ReloadViews(s, e.getKey()).view(e.getValue()))
                        .toList())
                .orElse(List.of());
    }

    private NodeReload view(List<Reload.Change> changes) {
        NodeReload.Builder b =
                NodeReload.newBuilder().setNode(node).setState(word()).setTookMs(tookMs());
        number("sessions.before", false).ifPresent(b::setSessionsBefore);
        number("sessions.after", true).ifPresent(b::setSessionsAfter);
        for (Reload.Change c : changes) {
            String of = "module." + c.name();
            ReloadedModule.Builder m = ReloadedModule.newBuilder()
                    .setName(c.name())
                    .setBefore(fact(of + ".before", false).orElse(c.before()))
                    .setAfter(fact(of + ".after", true).orElse(""))
                    .setWanted(c.after());
            number(of + ".load_ms", true).ifPresent(m::setLoadMs);
            b.addModules(m);
        }
        return b.build();
    }

    private String word() {
        boolean rests = state.node(node) instanceof NodeState.Waiting;
        if (state.rollbacks().containsKey(node)) {
            return rests ? "went back" : "under way";
        }
        if (state.facts().upgraded().contains(node)) {
            return "loaded";
        }
        if (state.node(node) instanceof NodeState.Stuck) {
            return "failed";
        }
        return turn.isEmpty() && !(state.node(node) instanceof NodeState.Working) ? "waiting" : "under way";
    }

    /** From the end of the gate before the first change to the end of the last health gate that passed. */
    private long tookMs() {
        Optional<StepRecord> first =
                turn.stream().filter(r -> r.gate().isEmpty()).findFirst();
        Optional<StepRecord> last = turn.stream()
                .filter(r -> r.gate().equals(Optional.of(GatePurpose.VERIFY)) && r.outcome() == StepReport.Outcome.DONE)
                .reduce((a, b) -> b);
        return first.isPresent() && last.isPresent()
                ? Math.max(
                        0,
                        Duration.between(first.get().startedAt(), last.get().finishedAt())
                                .toMillis())
                : 0;
    }

    /** The value of a fact from the first or the last step that reported it. */
    private Optional<String> fact(String name, boolean last) {
        return turn.stream()
                .flatMap(r -> Optional.ofNullable(r.facts().get(name)).stream())
                .reduce((a, b) -> last ? b : a);
    }

    /** Recipes may give fractions of a millisecond. */
    private OptionalLong number(String name, boolean last) {
        Optional<String> text = fact(name, last).filter(t -> t.matches("\\d{1,15}(\\.\\d{1,9})?"));
        return text.isPresent() ? OptionalLong.of(Math.round(Double.parseDouble(text.get()))) : OptionalLong.empty();
    }
}
