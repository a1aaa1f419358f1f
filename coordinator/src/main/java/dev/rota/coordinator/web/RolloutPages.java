package dev.rota.coordinator.web;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.RolloutService;
import dev.rota.coordinator.service.console.ConsoleQueries.RolloutContext;
import dev.rota.coordinator.service.stream.Subscriber;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.LogTail;
import dev.rota.coordinator.web.view.RolloutAction;
import dev.rota.coordinator.web.view.Slice;
import dev.rota.coordinator.web.view.Timeline;
import dev.rota.coordinator.web.view.TurnOrder;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Shows a rollout, and executes the operator's actions on it. */
final class RolloutPages {
    private static final int MAX_LOG_CHARS = 4 << 20;

    private final ConsoleServices services;
    private final OperatorApi api;

    RolloutPages(ConsoleServices services) {
        this.services = services;
        this.api = services.api();
    }

    Reply show(Visit visit) throws Refusal {
        Rollout rollout = rollout(visit);
        if (!rollout.getId().equals(visit.segment(1))) {
            // A cluster's name would later stand for another rollout.
            return Reply.redirect(Links.rollout(rollout.getId()));
        }
        RolloutContext context = visit.read(services.queries()::context, rollout.getId());
        String node = visit.field("node");
        LogTail log = new LogTail();
        // A patch's log has the output of other clusters' nodes, which the operator may have no rights on.
        if (visit.read(services.queries()::mayReadLog, rollout.getId())) {
            readLog(visit, log::add);
        }
        Explanation why = why(visit);
        TurnOrder order = new TurnOrder(rollout, context.plan());
        Slice<NodeProgress> nodes = order.page(visit.number("page"), node);
        return visit.page(
                "rollout",
                Map.of(
                        "rollout", rollout,
                        "context", context,
                        "why", why,
                        "actions", RolloutAction.offered(rollout, why, visit.isAdmin()),
                        "all", order.nodes(),
                        "nodes", nodes,
                        "timeline",
                                new Timeline(
                                        rollout, nodes.items(), services.clock().now()),
                        "node", node,
                        "log", log));
    }

    Reply log(Visit visit) throws Refusal {
        StringBuilder text = new StringBuilder();
        readLog(visit, chunk -> {
            if (text.length() < MAX_LOG_CHARS) {
                LogTail.lines(chunk).forEach(line -> text.append(line.plain()).append('\n'));
            }
        });
        if (text.length() >= MAX_LOG_CHARS) {
            text.append("(cut here; 'rota logs' prints all of it)\n");
        }
        return Reply.download(visit.segment(1) + ".log", "text/plain", text.toString());
    }

    Reply report(Visit visit) throws Refusal {
        Rollout rollout = rollout(visit);
        return Reply.download(
                rollout.getId() + ".html", "text/html", visit.read(new ReportRenderer(services)::html, rollout));
    }

    Reply confirm(Visit visit, RolloutAction action) throws Refusal {
        Rollout rollout = rollout(visit);
        Explanation why = why(visit);
        Action offered = RolloutAction.offered(rollout, why, visit.isAdmin()).stream()
                .filter(a -> a.href().equals(action.href(rollout)))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        "rollout " + rollout.getId() + " is " + rollout.getState() + ", and '" + action.label()
                                + "' is not possible now"));
        return visit.page(
                "confirmAnswer", Map.of("rollout", rollout, "action", offered, "needsReason", action.needsReason()));
    }

    Reply perform(Visit visit, RolloutAction action) throws Refusal {
        String id = visit.segment(1);
        String request = Visit.requestId();
        String reason = visit.field("reason");
        RolloutService rollouts = api.rollouts();
        Rollout result = switch (action) {
            case FINALIZE ->
                visit.change(
                        "FinalizeRollout",
                        rollouts::finalizeUpgrade,
                        FinalizeRolloutRequest.newBuilder()
                                .setRequestId(request)
                                .setRollout(id)
                                .build());
            case ADOPT_RECIPE ->
                visit.change(
                        "AdoptRecipe",
                        ifSameHold(visit, rollouts::adoptRecipe),
                        AdoptRecipeRequest.newBuilder()
                                .setRequestId(request)
                                .setRollout(id)
                                .setReason(reason)
                                .build());
            default ->
                visit.change(
                        "ControlRollout",
                        ifSameHold(visit, rollouts::control),
                        ControlRolloutRequest.newBuilder()
                                .setRequestId(request)
                                .setRollout(id)
                                .setControl(RolloutControl.valueOf("ROLLOUT_CONTROL_" + action.name()))
                                .setReason(reason)
                                .build());
        };
        return Reply.redirect(Links.rollout(result.getId()));
    }

    /** A confirmation can stay open for hours. Its answer must not be applied to a later hold. */
    private <Q> BiFunction<Identity, Q, CompletableFuture<Rollout>> ifSameHold(
            Visit visit, BiFunction<Identity, Q, CompletableFuture<Rollout>> method) {
        return (caller, q) -> {
            try {
                var unused = RequestGate.requireRole(caller, Role.OPERATOR);
                if (!RolloutAction.holdId(rollout(visit)).equals(visit.field("seen"))) {
                    throw new Refusal(
                            Refusal.Kind.REFUSED,
                            "the rollout has changed since this page was shown, so nothing was done");
                }
                return method.apply(caller, q);
            } catch (Refusal e) {
                return CompletableFuture.failedFuture(e);
            }
        };
    }

    private Rollout rollout(Visit visit) throws Refusal {
        return visit.read(
                api.rollouts()::getAtOnce,
                GetRolloutRequest.newBuilder().setRollout(visit.segment(1)).build());
    }

    private Explanation why(Visit visit) throws Refusal {
        return visit.read(
                api.status()::explainAtOnce,
                ExplainRequest.newBuilder().setSubject(visit.segment(1)).build());
    }

    private void readLog(Visit visit, Subscriber<LogChunk> to) throws Refusal {
        ReadLogsRequest q = ReadLogsRequest.newBuilder()
                .setRollout(visit.segment(1))
                .setNode(visit.field("node"))
                .build();
        var unused = Exchange.await(api.streams().logs(visit.operator(), q, to).completion());
    }
}
