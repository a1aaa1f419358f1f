package dev.rota.coordinator.service.audit;

import com.google.common.collect.Streams;
import com.google.protobuf.Message;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.security.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the clusters, the plan and the subject of any request or response, by the names of its fields. */
final class AuditTargets {
    private static final int MAX_CLUSTERS = 20;
    private static final int MAX_NAME = 100;

    /** Lists can be long, and a script's operations lie at the third level. */
    private static final int MAX_ELEMENTS = 200;

    private static final int MAX_DEPTH = 3;

    private final StateReader state;

    AuditTargets(StateReader state) {
        this.state = state;
    }

    /** Resolves the references in a request, so that a denied one has its plan's hash too. */
    AuditEvent.Target ofRequest(String method, Message request) {
        CoordinatorState now = state.get();
        Optional<RolloutState> rollout =
                text(request, "rollout").flatMap(ref -> Futures.found(() -> state.rollout(ref)));
        Optional<Plan> plan = rollout.map(RolloutState::plan)
                .or(() -> text(request, "plan_id").flatMap(ref -> Futures.found(() -> state.plan(ref))));
        Optional<Run> run = text(request, "run").flatMap(now.runs()::named);
        Stream<String> named = Stream.concat(
                texts(request, Set.of("cluster", "clusters"), MAX_DEPTH),
                texts(request, Set.of("subject", "node", "nodes", "restore_node"), 0)
                        .flatMap(name ->
                                now
                                        .inventory()
                                        .cluster(name)
                                        .or(() -> now.inventory().clusterOf(name))
                                        .stream())
                        .map(Inventory.Cluster::name));
        Stream<String> resolved = Streams.concat(
                plan.map(Plan::cluster).stream(),
                run.stream().flatMap(r -> r.script().clusters().stream()),
                text(request, "name").flatMap(name -> scopeOf(method, name, now)).stream()
                        .flatMap(Set::stream));
        return new AuditEvent.Target(
                clusters(Stream.concat(resolved, named)),
                plan.map(Plan::id).orElse(""),
                rollout.map(RolloutState::id).or(() -> run.map(Run::id)).orElse(""));
    }

    /** The clusters of the window, freeze or standing script that a request only names. */
    private static Optional<Set<String>> scopeOf(String method, String name, CoordinatorState now) {
        return switch (method) {
            case "RemoveWindow" ->
                Optional.ofNullable(now.calendar().windows().get(name))
                        .map(window -> window.scope().clusters());
            case "RemoveFreeze" ->
                Optional.ofNullable(now.calendar().freezes().get(name))
                        .map(freeze -> freeze.scope().clusters());
            case "ControlStandingScript" ->
                Optional.ofNullable(now.runs().standing().get(name))
                        .map(standing -> standing.script().clusters());
            default -> Optional.empty();
        };
    }

    /** Adds what a response says was created. */
    static AuditEvent.Target withResponse(AuditEvent.Target known, Message response) {
        if (response instanceof dev.rota.wire.operator.v1.Plan plan) {
            return new AuditEvent.Target(List.of(plan.getCluster()), plan.getId(), "");
        }
        // The result is the response itself, or a single message in it, such as a repair's rollout.
        List<Message> parts = new ArrayList<>(List.of(response));
        response.getAllFields().values().stream()
                .filter(Message.class::isInstance)
                .forEach(part -> parts.add((Message) part));
        return new AuditEvent.Target(
                clusters(Stream.concat(known.clusters().stream(), first(parts, "cluster").stream())),
                first(parts, "plan_id").orElse(known.planId()),
                first(parts, "id").or(() -> text(response, "name")).orElse(known.subject()));
    }

    /** The id in a request, or in the header of an upload. */
    static String requestId(Message request) {
        return RequestSummary.clean(
                texts(request, Set.of("request_id"), 1).findFirst().orElse(""), MAX_NAME);
    }

    private static List<String> clusters(Stream<String> names) {
        return names.filter(Names::valid)
                .map(name -> RequestSummary.clean(name, MAX_NAME))
                .distinct()
                .limit(MAX_CLUSTERS)
                .toList();
    }

    private static Optional<String> first(List<Message> parts, String name) {
        return parts.stream().flatMap(part -> text(part, name).stream()).findFirst();
    }

    private static Optional<String> text(Message message, String name) {
        return texts(message, Set.of(name), 0).findFirst();
    }

    private static Stream<String> texts(Message message, Set<String> names, int depth) {
        return message.getAllFields().entrySet().stream().flatMap(field -> {
            Stream<?> values = field.getValue() instanceof List<?> list
                    ? list.stream().limit(MAX_ELEMENTS)
                    : Stream.of(field.getValue());
            return values.flatMap(value -> {
                if (value instanceof String text
                        && names.contains(field.getKey().getName())) {
                    return Stream.of(text);
                }
                return value instanceof Message nested && depth > 0 ? texts(nested, names, depth - 1) : Stream.empty();
            });
        });
    }
}
