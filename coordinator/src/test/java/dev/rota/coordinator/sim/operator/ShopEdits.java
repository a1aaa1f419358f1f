package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.sim.Breach;
import dev.rota.coordinator.sim.operator.NodeFiles.Content;
import dev.rota.coordinator.sim.operator.NodeFiles.Quality;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Edits of the {@link Shop}'s configuration, and the rules for their activation. */
final class ShopEdits {
    private final OperatorWorld world;

    /** The nodes that were edited during their turn, each as ROLLOUT/NODE. No gate can see that in time. */
    private final Set<String> raced = new HashSet<>();

    /** The harmful edits that an operator has accepted, or that no gate could notice. */
    private final Set<Content> excused = new HashSet<>();

    private int edits;

    ShopEdits(OperatorWorld world) {
        this.world = world;
    }

    /** Runs {@code edit NODE|all QUALITY ACTIVATION}. */
    void edit(Arguments a) {
        Content content = new Content(
                ++edits,
                Quality.valueOf(a.at(2).toUpperCase(Locale.ROOT)),
                Activation.of(a.at(3)).orElseThrow());
        world.shop()
                .server(a.at(1))
                .map(List::of)
                .orElseGet(world.shop()::servers)
                .forEach(s -> write(s, content));
    }

    void write(Server s, Content content) {
        s.files.disk = content;
        world.active()
                .filter(r -> r.nodes().containsKey(s.name)
                        && (r.plan().mode() == Mode.FULL_STOP
                                || r.changed(s.name)
                                || r.node(s.name) instanceof NodeState.Gating))
                .ifPresent(r -> raced.add(r.id() + "/" + s.name));
    }

    void planned(dev.rota.wire.operator.v1.Plan plan) {
        for (Server s : world.shop().servers()) {
            if (plan.getMode().equals("soft")
                    && !s.files.changed()
                    && plan.getRollbackOf().isEmpty()
                    && plan.getConfigurationList().stream()
                            .anyMatch(c -> c.getNode().equals(s.name))) {
                throw new Breach("a node without a change takes a turn", s.name);
            }
        }
    }

    void committed(RolloutState r) {
        boolean skipped = r.history().stream().anyMatch(step -> step.facts().containsKey("skipped"));
        boolean reconfigures = r.plan().reconfiguration().isPresent();
        for (Server s : world.shop().servers()) {
            if (skipped || (reconfigures && r.monitoring().known(s.name, HoldCode.SMOKE_FAILED))) {
                excused.add(s.files.loaded);
            }
        }
        List<Server> felled = world.shop().servers().stream()
                .filter(s -> !s.files.loaded.starts()
                        && r.attempts(s.name, Phase.START) + r.attempts(s.name, Phase.RELOAD) > 0
                        && !r.monitoring().known(s.name, HoldCode.NODE_UNHEALTHY))
                .toList();
        if (reconfigures
                && r.plan().mode() == Mode.SOFT
                && felled.size() > r.plan().maxUnavailable()) {
            throw new Breach("an edit takes down more nodes than the limit", r.id());
        }
    }

    void observed(Server s) {
        if (s.files.good.quality() != Quality.GOOD && !excused.contains(s.files.good)) {
            throw new Breach("a bad edit becomes the last good copy", s.name);
        }
    }

    void ended(RolloutState r) {
        for (ConfigurationHistory.Outcome o : ConfigurationHistory.outcomes(r)) {
            Server server = world.shop().server(o.node()).orElseThrow();
            NodeFiles files = server.files;
            Content good = files.good(server.installed);
            Optional<Reconfiguration> change = r.plan().reconfiguration();
            if (change.isEmpty() || raced.contains(r.id() + "/" + o.node())) {
                continue;
            }
            String wanted = change.get().lastGood()
                    ? files.before(change.get().rollbackOf().orElse(""), server.installed)
                            .orElse(good)
                            .toString()
                    : Objects.requireNonNull(change.get().nodes().get(o.node())).digest();
            boolean runs = files.loaded.toString().equals(wanted);
            boolean restored = files.restoredIn.equals(r.id());
            boolean correct = switch (o.state()) {
                case "active" -> runs && (files.loaded.quality() == Quality.GOOD || excused.contains(files.loaded));
                case "restored" -> restored;
                case "pending" -> !restored;
                default -> !(r.status() instanceof RolloutStatus.Succeeded);
            };
            if (r.status() instanceof RolloutStatus.Succeeded && !r.leftOut(o.node()) && !runs) {
                throw new Breach("a reconfiguration succeeds and its node does not run the planned files", o.node());
            } else if (!correct) {
                throw new Breach("a reconfiguration reports a false outcome", o.toString());
            } else if (r.status() instanceof RolloutStatus.RolledBack
                    && r.rollbacks().containsKey(o.node())
                    && !o.state().equals("pending")
                    && !files.loaded.equals(good)) {
                throw new Breach("a node is rolled back and does not run its last good files", o.node());
            }
        }
    }
}
