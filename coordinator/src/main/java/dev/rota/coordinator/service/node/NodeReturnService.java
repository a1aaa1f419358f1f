package dev.rota.coordinator.service.node;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.plan.rollback.RejoinPlanner;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.wire.agent.v1.ReturnAnswer;
import dev.rota.wire.agent.v1.ReturnAnswer.State;
import dev.rota.wire.agent.v1.ReturnRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Brings a node's data to a replaced host, at the request of its agent. It chooses the way, and never stops another node or replaces
 * its data. Freezes, holds and approvals apply as to an operator.
 */
public final class NodeReturnService {
    private final RequestGate gate;
    private final OperatorApi api;
    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterObserver observer;
    private final Function<String, Optional<String>> instances;

    public NodeReturnService(
            RequestGate gate,
            OperatorApi api,
            StateReader state,
            ClusterConfig config,
            ClusterObserver observer,
            Function<String, Optional<String>> instances) {
        this.gate = gate;
        this.api = api;
        this.state = state;
        this.config = config;
        this.observer = observer;
        this.instances = instances;
    }

    public CompletableFuture<ReturnAnswer> bringBack(Identity caller, ReturnRequest q) {
        try {
            if (!(caller instanceof Identity.Agent agent)) {
                throw new Refusal(Refusal.Kind.DENIED, caller + " may not do this; only a node's agent may");
            }
            gate.requireLeader();
            Inventory.Cluster cluster = config.inventory()
                    .clusterOf(agent.node())
                    .orElseThrow(() -> new Refusal(
                            Refusal.Kind.NOT_FOUND, RefusalCode.NO_NODE, "there is no node '" + agent.node() + "'"));
            return new Call(agent.node(), cluster, q).advance();
        } catch (Refusal e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private final class Call {
        private static final int MAX_NAME = 63;

        private final String node;
        private final Inventory.Cluster cluster;
        private final ReturnRequest q;
        private final Identity.Operator actor;

        Call(String node, Inventory.Cluster cluster, ReturnRequest q) {
            this.node = node;
            this.cluster = cluster;
            this.q = q;
            this.actor = new Identity.Operator(
                    Text.prefix("restore-host." + node, MAX_NAME),
                    RoleGrant.of(Role.OPERATOR, List.of(cluster.name())));
        }

        CompletableFuture<ReturnAnswer> advance() {
            Optional<RolloutState> own = (q.getRollout().isEmpty()
                            ? state.get().active(cluster.name())
                            : state.get().rollout(q.getRollout()))
                    .filter(r -> r.startedBy().equals(actor.name()));
            if (own.isEmpty()) {
                return instances.apply(node).equals(Optional.of(q.getInstance()))
                        ? observer.observe(cluster.nodeNames()).thenCompose(this::start)
                        : awaitAgent();
            } else if (q.getRollout().isEmpty() && own.get().status() instanceof RolloutStatus.Held) {
                return started(api.rollouts()
                        .control(
                                actor,
                                ControlRolloutRequest.newBuilder()
                                        .setRequestId(UUID.randomUUID().toString())
                                        .setRollout(own.get().id())
                                        .setControl(RolloutControl.ROLLOUT_CONTROL_RETRY)
                                        .build()));
            }
            return report(own.get());
        }

        private CompletableFuture<ReturnAnswer> start(Map<String, NodeObservation> seen) {
            NodeObservation own = seen.get(node);
            if (own == null) {
                return awaitAgent();
            } else if (own.healthy()) {
                return answer(State.STATE_SERVING, "it serves already, so its data was not changed", "");
            }
            Optional<Recipe> recipe = config.recipes().find(cluster.recipe());
            CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                    .setRequestId(UUID.randomUUID().toString())
                    .setCluster(cluster.name());
            boolean alone = cluster.nodes().size() == 1;
            boolean startRestores = recipe.filter(
                            found -> found.installation().setup().startRestores())
                    .isPresent();
            String preview = (startRestores
                            ? "restore a backup with the product's own procedure"
                            : "'rota nodes restore " + node + " --dry-run' shows what a restore would replace")
                    + ". When the node serves, repeat this command to complete the host";
            if (alone && !q.getSurvived().isEmpty()) {
                return stopped("its copy was not restored, because data has survived: "
                        + Text.prefix(q.getSurvived(), 500) + ". Start the product on it; otherwise " + preview);
            } else if (alone && startRestores) {
                request.setRestart(true).addNodes(node).setMode(Mode.FULL_STOP.label());
            } else if (alone) {
                request.setRestoreNode(node).setRestoreBackup(q.getSnapshot()).setAcceptLoss(true);
            } else if (seen.values().stream().noneMatch(NodeObservation::healthy)) {
                return stopped("no other node of " + cluster.name()
                        + " serves, but they may have newer data than any copy. Start them, and"
                        + " repeat this command. If all their hosts were lost, run it on each; then " + preview);
            } else if (recipe.filter(RejoinPlanner::supports).isPresent()) {
                request.addRejoin(node).setAcceptLoss(true);
            } else if (startRestores
                    || recipe.filter(found -> found.clustering().dataShared()).isPresent()) {
                request.setRestart(true).addNodes(node);
            } else {
                return stopped("the recipe " + cluster.recipe()
                        + " cannot join a node to the others; use the product's own procedure");
            }
            Optional<GlobalPause> hold = state.get().calendar().globalPause();
            if (hold.isPresent()) {
                return stopped(hold.get().sentence() + "; run 'rota hold --release', and repeat this command");
            }
            return started(api.plans()
                    .create(actor, request.build())
                    .thenCompose(plan -> api.rollouts()
                            .apply(
                                    actor,
                                    ApplyPlanRequest.newBuilder()
                                            .setRequestId(UUID.randomUUID().toString())
                                            .setPlanId(plan.getId())
                                            .setJustPlanned(true)
                                            .build())));
        }

        private CompletableFuture<ReturnAnswer> awaitAgent() {
            return answer(State.STATE_PENDING, "waiting for its agent to connect", "");
        }

        private CompletableFuture<ReturnAnswer> started(CompletableFuture<Rollout> rollout) {
            return rollout.thenCompose(started ->
                            report(state.get().rollout(started.getId()).orElseThrow()))
                    .exceptionallyCompose(failure -> Futures.cause(failure) instanceof Refusal refusal
                                    && refusal.leader().isEmpty()
                            ? stopped(explained(refusal))
                            : CompletableFuture.failedFuture(failure));
        }

        private String explained(Refusal refusal) {
            return RefusalCode.VERSION_UNKNOWN.matches(refusal.code())
                    ? "no release of " + cluster.recipe()
                            + " was found; install the version of the copy at its former paths, do not start it, and repeat this command"
                    : refusal.getMessage() + "; then repeat this command";
        }

        private CompletableFuture<ReturnAnswer> report(RolloutState r) {
            String what = RolloutDescriptions.does(r.plan()) + " (rollout " + r.id() + ")";
            if (r.status() instanceof RolloutStatus.Succeeded) {
                return answer(State.STATE_SERVING, what + " succeeded", r.id());
            } else if (r.status() instanceof RolloutStatus.Held held) {
                return stopped(what + " is held: " + held.sentence()
                        + "; correct the cause and repeat this command, or see 'rota why " + r.id() + "'");
            } else if (r.status().ended() || r.status() instanceof RolloutStatus.Paused) {
                return stopped(what + " is " + r.status().label() + "; see 'rota why " + r.id() + "'");
            } else if (r.status() instanceof RolloutStatus.WaitingForCalendar waiting) {
                return answer(State.STATE_PENDING, what + " waits: " + waiting.sentence(), r.id());
            }
            return answer(State.STATE_PENDING, what + " is " + r.status().label(), r.id());
        }
    }

    private static CompletableFuture<ReturnAnswer> stopped(String sentence) {
        return answer(State.STATE_STOPPED, sentence, "");
    }

    private static CompletableFuture<ReturnAnswer> answer(State state, String sentence, String rollout) {
        return CompletableFuture.completedFuture(ReturnAnswer.newBuilder()
                .setState(state)
                .setSentence(sentence)
                .setRollout(rollout)
                .build());
    }
}
