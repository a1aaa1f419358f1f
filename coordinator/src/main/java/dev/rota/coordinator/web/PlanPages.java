package dev.rota.coordinator.web;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.web.view.Action;
import dev.rota.coordinator.web.view.Excerpts;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.PlanActions;
import dev.rota.coordinator.web.view.PlanDecision;
import dev.rota.coordinator.web.view.RemedyActions;
import dev.rota.option.InvalidOption;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpStatus;

/** Creates, shows, approves, rejects, rehearses and applies plans. */
final class PlanPages {
    private final ConsoleServices services;
    private final OperatorApi api;

    PlanPages(ConsoleServices services) {
        this.services = services;
        this.api = services.api();
    }

    Reply create(Visit visit) throws Refusal {
        return create(visit, CreatePlanRequest.newBuilder());
    }

    Reply createRestart(Visit visit) throws Refusal {
        return create(visit, PlanKind.RESTART.request());
    }

    Reply createReconfiguration(Visit visit) throws Refusal {
        return create(visit, PlanKind.RECONFIGURE.request());
    }

    Reply createBackup(Visit visit) throws Refusal {
        return create(visit, PlanKind.BACKUP.request());
    }

    Reply createReload(Visit visit) throws Refusal {
        // The plan's page shows what would be loaded before anyone applies it.
        return create(
                visit,
                CreatePlanRequest.newBuilder()
                        .setReload(ModuleChoice.newBuilder().setAttended(true)));
    }

    /** Adds an available release to the catalogue, and plans the upgrade to it. */
    Reply fetchAndCreate(Visit visit) throws Refusal {
        FetchReleaseRequest q = FetchReleaseRequest.newBuilder()
                .setCluster(visit.segment(1))
                .setVersion(visit.field("to"))
                .build();
        var unused = visit.change("FetchRelease", services.sources()::fetch, q);
        return create(visit);
    }

    /** The fields of the form are named like the options. */
    private Reply create(Visit visit, CreatePlanRequest.Builder q) throws Refusal {
        q.setRequestId(Visit.requestId()).setCluster(visit.segment(1));
        try {
            for (PlanOption option : PlanOption.values()) {
                option.set(q, option.syntax().fromForm(visit.field(option.key())));
            }
        } catch (InvalidOption invalid) {
            throw Requests.usage(invalid.inFile());
        }
        try {
            return Reply.redirect(Links.plan(
                    visit.change("CreatePlan", api.plans()::create, q.build()).getId()));
        } catch (Refusal no) {
            List<Action> offers =
                    List.of(RemedyActions.offer(q.getCluster(), no.remedy().orElseThrow(() -> no)));
            return visit.page("refusal", Map.of("refusal", no, "posted", true, "offers", offers))
                    .withStatus(HttpStatus.CONFLICT_409);
        }
    }

    Reply show(Visit visit) throws Refusal {
        Plan plan = plan(visit);
        boolean unchanged = visit.read(services.queries()::notesUnchanged, plan);
        Set<String> files =
                unchanged ? PlanDecision.citations(plan).map(Citation::getFile).collect(Collectors.toSet()) : Set.of();
        Excerpts notes = new Excerpts(
                plan.getProduct(), visit.read(caller -> services.queries().notes(caller, plan.getProduct(), files)));
        Explanation why = visit.read(
                api.status()::explainAtOnce,
                ExplainRequest.newBuilder().setSubject(plan.getId()).build());
        boolean rehearsable = visit.read(services.queries()::rehearsable, plan);
        PlanActions next =
                new PlanActions(plan, why, rehearsable, visit.operator().name(), visit.isAdmin());
        return visit.page(
                "plan",
                Map.of(
                        "plan", plan,
                        "why", why,
                        "next", next,
                        "notes", notes,
                        "notesChanged",
                                !unchanged
                                        && PlanDecision.citations(plan)
                                                .findAny()
                                                .isPresent()));
    }

    Reply confirmApply(Visit visit) throws Refusal {
        Plan plan = plan(visit);
        return confirm(visit, plan, PlanActions.apply(plan), false);
    }

    Reply apply(Visit visit) throws Refusal {
        ApplyPlanRequest q = ApplyPlanRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setPlanId(visit.segment(1))
                .build();
        return Reply.redirect(Links.rollout(
                visit.change("ApplyPlan", api.rollouts()::apply, q).getId()));
    }

    Reply approve(Visit visit) throws Refusal {
        ApprovePlanRequest q = ApprovePlanRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setPlanId(visit.segment(1))
                .build();
        return Reply.redirect(Links.plan(
                visit.change("ApprovePlan", services.approvals()::approve, q).getId()));
    }

    Reply confirmReject(Visit visit) throws Refusal {
        Plan plan = plan(visit);
        return confirm(visit, plan, PlanActions.reject(plan), true);
    }

    private static Reply confirm(Visit visit, Plan plan, Action action, boolean needsReason) throws Refusal {
        return PlanSummary.rejection(plan).isPresent()
                ? Reply.redirect(Links.plan(plan.getId()))
                : visit.page("confirmPlan", Map.of("plan", plan, "action", action, "needsReason", needsReason));
    }

    Reply reject(Visit visit) throws Refusal {
        RejectPlanRequest q = RejectPlanRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setPlanId(visit.segment(1))
                .setReason(visit.field("reason"))
                .build();
        return Reply.redirect(Links.plan(
                visit.change("RejectPlan", services.approvals()::reject, q).getId()));
    }

    Reply rehearse(Visit visit) throws Refusal {
        StartRehearsalRequest q = StartRehearsalRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setPlanId(visit.segment(1))
                .build();
        var unused = visit.change("StartRehearsal", services.rehearsals()::start, q);
        return Reply.redirect(Links.plan(q.getPlanId()));
    }

    private Plan plan(Visit visit) throws Refusal {
        return visit.read(
                api.plans()::get,
                GetPlanRequest.newBuilder().setPlanId(visit.segment(1)).build());
    }
}
