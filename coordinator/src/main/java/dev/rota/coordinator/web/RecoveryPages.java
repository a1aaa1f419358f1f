package dev.rota.coordinator.web;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.RemedyActions;
import dev.rota.summary.RemedyResults;
import dev.rota.wire.operator.v1.FollowRemedyRequest;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows a cluster's checked remedies, and follows the chosen one. */
final class RecoveryPages {
    private final OperatorApi api;
    private final RemedyService remedies;
    private final ConsoleQueries queries;

    RecoveryPages(ConsoleServices services) {
        this.api = services.api();
        this.remedies = services.remedies();
        this.queries = services.queries();
    }

    Reply show(Visit visit) throws Refusal {
        Recovery advice = advice(visit);
        if (visit.field("choose").isEmpty()) {
            return visit.page("recover", Map.of("advice", advice));
        }
        Remedy remedy = chosen(visit, advice);
        Action action = RemedyActions.confirmation(advice.getCluster(), remedy);
        return visit.page("confirmRemedy", Map.of("advice", advice, "remedy", remedy, "action", action));
    }

    Reply perform(Visit visit) throws Refusal {
        Recovery advice = advice(visit);
        Remedy remedy = chosen(visit, advice);
        if (!RemedyActions.confirmation(advice.getCluster(), remedy).seen().equals(visit.field("seen"))) {
            throw refusal("the cluster has changed since this page was shown, so nothing was done");
        }
        RemedyProgress progress = visit.change(
                "TakeRemedy",
                remedies::take,
                TakeRemedyRequest.newBuilder()
                        .setRequestId(Visit.requestId())
                        .setCluster(advice.getCluster())
                        .setRemedy(remedy)
                        .setAcceptLoss(visit.field("accept-loss").equals("on"))
                        .setReason(visit.field("reason"))
                        .setAttended(true)
                        .build());
        Optional<String> onlyPage = progress.getResultsList().stream()
                .filter(any -> remedy.getStepsCount() == 1
                        && (!remedy.getPartial() || remedy.getSteps(0).hasPrepare()))
                .flatMap(result -> RemedyActions.page(result).stream())
                .findFirst();
        return Reply.redirect(
                onlyPage.orElse(Links.with(Links.cluster(advice.getCluster()) + "/remedy", "id", progress.getId())));
    }

    Reply follow(Visit visit) throws Refusal {
        String cluster = visit.segment(1);
        RemedyProgress progress = visit.read(
                remedies::follow,
                FollowRemedyRequest.newBuilder()
                        .setCluster(cluster)
                        .setId(visit.field("id"))
                        .build());
        List<String> started = progress.getResultsList().stream()
                .map(result -> RemedyResults.rollout(result).getId())
                .toList();
        List<Summary> rollouts = Lists.reverse(visit.read(queries::history)).stream()
                .filter(row -> started.contains(row.id()))
                .toList();
        return visit.page("remedy", Map.of("cluster", cluster, "progress", progress, "rollouts", rollouts));
    }

    private Recovery advice(Visit visit) throws Refusal {
        return visit.read(
                api.recovery()::get,
                GetRecoveryRequest.newBuilder().setCluster(visit.segment(1)).build());
    }

    private static Remedy chosen(Visit visit, Recovery advice) throws Refusal {
        String name = visit.field("choose");
        return RemedyActions.all(advice).stream()
                .filter(remedy -> remedy.getName().equals(name) && remedy.getStepsCount() > 0)
                .findFirst()
                .orElseThrow(() -> refusal("'" + name + "' is not among the choices now"));
    }

    private static Refusal refusal(String sentence) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, sentence);
    }
}
