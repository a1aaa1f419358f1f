package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.ServiceTable;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.InventoryService;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.coordinator.service.access.EnrollmentService;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.access.TokenService;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.audit.AuditService;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.coordinator.service.remedy.RemedyService;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.wire.enrollment.v1.EnrollmentGrpc;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.HtmlReport;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import dev.rota.wire.operator.v1.RehearsalsGrpc;
import dev.rota.wire.operator.v1.ReleaseSourcesGrpc;
import dev.rota.wire.operator.v1.RemediesGrpc;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import io.grpc.BindableService;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Exposes the service layer over gRPC. */
public final class OperatorServices {
    private OperatorServices() {}

    public static BindableService operator(OperatorApi api) {
        return new ServiceTable(OperatorGrpc.getServiceDescriptor())
                        .unary(OperatorGrpc.getGetStatusMethod(), api.status()::getStatus)
                        .unary(OperatorGrpc.getListNodesMethod(), api.status()::listNodes)
                        .upload(OperatorGrpc.getAddReleaseMethod(), api.releases()::add)
                        .unary(OperatorGrpc.getListReleasesMethod(), api.releases()::list)
                        .unary(OperatorGrpc.getGetReleaseMethod(), api.releases()::get)
                        .unary(OperatorGrpc.getWithdrawReleaseMethod(), api.releases()::withdraw)
                        .unary(OperatorGrpc.getRemoveReleaseMethod(), api.releases()::remove)
                        .upload(OperatorGrpc.getImportNotesMethod(), api.releases()::importNotes)
                        .unary(OperatorGrpc.getCreatePlanMethod(), api.plans()::create)
                        .unary(OperatorGrpc.getGetPlanMethod(), api.plans()::get)
                        .unary(OperatorGrpc.getApplyPlanMethod(), api.rollouts()::apply)
                        .unary(OperatorGrpc.getListRolloutsMethod(), api.rollouts()::list)
                        .unary(OperatorGrpc.getGetRolloutMethod(), api.rollouts()::get)
                        .stream(OperatorGrpc.getWatchRolloutMethod(), api.streams()::watch)
                        .unary(OperatorGrpc.getControlRolloutMethod(), api.rollouts()::control)
                        .unary(OperatorGrpc.getFinalizeRolloutMethod(), api.rollouts()::finalizeUpgrade)
                        .unary(OperatorGrpc.getAdoptRecipeMethod(), api.rollouts()::adoptRecipe)
                        .unary(OperatorGrpc.getExplainMethod(), api.status()::explain)
                        .stream(OperatorGrpc.getReadLogsMethod(), api.streams()::logs)
                        .unary(OperatorGrpc.getListBackupsMethod(), api.backups()::list)
                        .unary(OperatorGrpc.getAcceptDataMethod(), api.data()::accept)
                        .unary(OperatorGrpc.getMergeReplacedDataMethod(), api.replacedData()::merge)
                        .unary(OperatorGrpc.getDiscardReplacedDataMethod(), api.replacedData()::discard)
                        .upload(OperatorGrpc.getUploadModulesMethod(), api.modules()::upload)
                        .unary(OperatorGrpc.getListModulesMethod(), api.modules()::list)
                        .unary(OperatorGrpc.getRunScriptMethod(), api.scripts()::run)
                        .unary(OperatorGrpc.getListRunsMethod(), api.scripts()::list)
                        .unary(OperatorGrpc.getGetRunMethod(), api.scripts()::get)
                        .stream(OperatorGrpc.getWatchRunMethod(), api.scripts()::watch)
                        .unary(OperatorGrpc.getControlRunMethod(), api.scripts()::control)
                        .unary(OperatorGrpc.getControlStandingScriptMethod(), api.scripts()::controlStanding)
                        .unary(OperatorGrpc.getListCoordinatorsMethod(), api.coordinators()::list)
                        .unary(OperatorGrpc.getAddCoordinatorMethod(), api.coordinators()::add)
                        .unary(OperatorGrpc.getRemoveCoordinatorMethod(), api.coordinators()::remove)
                        .unary(OperatorGrpc.getStepDownMethod(), api.coordinators()::stepDown)
                        .unary(OperatorGrpc.getAddWindowMethod(), api.calendar()::addWindow)
                        .unary(OperatorGrpc.getRemoveWindowMethod(), api.calendar()::removeWindow)
                        .unary(OperatorGrpc.getGetCalendarMethod(), api.calendar()::calendar)
                        .unary(OperatorGrpc.getPreviewWindowsMethod(), api.calendar()::preview)
                        .unary(OperatorGrpc.getAddFreezeMethod(), api.calendar()::addFreeze)
                        .unary(OperatorGrpc.getRemoveFreezeMethod(), api.calendar()::removeFreeze)
                        .unary(OperatorGrpc.getImportCalendarMethod(), api.imports()::run)
                        .unary(OperatorGrpc.getHoldAllMethod(), api.calendar()::holdAll)
                        .unary(OperatorGrpc.getReleaseAllMethod(), api.calendar()::releaseAll)
                        .unary(OperatorGrpc.getListNotificationsMethod(), api.notifications()::list)
                        .unary(OperatorGrpc.getTestNotificationMethod(), api.notifications()::test)
                        .unary(
                                OperatorGrpc.getDiagnoseMethod(),
                                (by, q) -> api.doctor().diagnose(by, q, Callers.timeLeft()))
                        .unary(
                                OperatorGrpc.getRepairMethod(),
                                (by, q) -> api.doctor().repair(by, q, Callers.timeLeft()))
                        .unary(OperatorGrpc.getGetRecoveryMethod(), api.recovery()::get)
                        .unary(OperatorGrpc.getAcceptNodesMethod(), api.doctor()::accept);
    }

    public static BindableService inventory(InventoryService service) {
        return new ServiceTable(NodeInventoryGrpc.getServiceDescriptor())
                .unary(NodeInventoryGrpc.getAddNodeMethod(), service::add)
                .unary(NodeInventoryGrpc.getReplaceNodeMethod(), service::replace)
                .unary(NodeInventoryGrpc.getRemoveNodeMethod(), service::remove)
                .unary(NodeInventoryGrpc.getChangeTestAccountsMethod(), service::changeTestAccounts);
    }

    public static BindableService reviews(ReviewService service) {
        return new ServiceTable(NotesReviewsGrpc.getServiceDescriptor())
                .unary(NotesReviewsGrpc.getGetReviewMethod(), service::get)
                .unary(NotesReviewsGrpc.getRecordReviewMethod(), service::record);
    }

    public static BindableService rehearsals(RehearsalService service) {
        return new ServiceTable(RehearsalsGrpc.getServiceDescriptor())
                .unary(RehearsalsGrpc.getStartRehearsalMethod(), service::start)
                .unary(RehearsalsGrpc.getGetRehearsalMethod(), service::get)
                .unary(RehearsalsGrpc.getCancelRehearsalMethod(), service::cancel)
                .unary(RehearsalsGrpc.getOverrideRehearsalMethod(), service::override);
    }

    public static BindableService remedies(RemedyService service) {
        return new ServiceTable(RemediesGrpc.getServiceDescriptor())
                .unary(RemediesGrpc.getTakeRemedyMethod(), service::take)
                .unary(RemediesGrpc.getFollowRemedyMethod(), service::follow);
    }

    public static BindableService sources(ReleaseSourceService service) {
        return new ServiceTable(ReleaseSourcesGrpc.getServiceDescriptor())
                .unary(ReleaseSourcesGrpc.getCheckReleasesMethod(), service::check)
                .unary(ReleaseSourcesGrpc.getFetchReleaseMethod(), service::fetch);
    }

    public static BindableService audit(AuditService service) {
        return new ServiceTable(AuditGrpc.getServiceDescriptor())
                .unary(AuditGrpc.getListAuditEventsMethod(), service::list);
    }

    public static BindableService approvals(ApprovalService service) {
        return new ServiceTable(PlanApprovalsGrpc.getServiceDescriptor())
                .unary(PlanApprovalsGrpc.getApprovePlanMethod(), service::approve)
                .unary(PlanApprovalsGrpc.getRejectPlanMethod(), service::reject);
    }

    public static BindableService access(TokenService tokens, IdentityService identities) {
        return new ServiceTable(AccessControlGrpc.getServiceDescriptor())
                .unary(AccessControlGrpc.getCreateTokenMethod(), tokens::create)
                .unary(AccessControlGrpc.getListTokensMethod(), tokens::list)
                .unary(AccessControlGrpc.getDeleteTokenMethod(), tokens::delete)
                .unary(AccessControlGrpc.getListIdentitiesMethod(), identities::list)
                .unary(AccessControlGrpc.getRevokeIdentityMethod(), identities::revoke);
    }

    public static BindableService enrollment(EnrollmentService service) {
        return new ServiceTable(EnrollmentGrpc.getServiceDescriptor())
                .anonymous(
                        EnrollmentGrpc.getGetAuthorityMethod(),
                        q -> CompletableFuture.completedFuture(service.authority()))
                .anonymous(EnrollmentGrpc.getEnrollMethod(), service::enroll);
    }

    /** Renews the certificate that the caller presents. */
    public static BindableService renewal(EnrollmentService service) {
        return new ServiceTable(RenewalGrpc.getServiceDescriptor())
                .unary(
                        RenewalGrpc.getRenewCertificateMethod(),
                        (caller, q) ->
                                service.renew(caller, Callers.certificate().orElseThrow()));
    }

    /** Sign-in links and HTML reports. {@code fingerprint} is that of the console's certificate. */
    public static BindableService console(
            SessionService sessions,
            Supplier<String> fingerprint,
            BiFunction<Identity, GetRolloutRequest, CompletableFuture<HtmlReport>> reports) {
        return new ServiceTable(WebConsoleGrpc.getServiceDescriptor())
                .unary(
                        WebConsoleGrpc.getCreateConsoleLinkMethod(),
                        (caller, q) -> sessions.createLink(
                                        caller,
                                        caller.describe(Callers.certificate().orElseThrow()),
                                        q)
                                .thenApply(link -> link.toBuilder()
                                        .setCertificateSha256(fingerprint.get())
                                        .build()))
                .unary(WebConsoleGrpc.getGetHtmlReportMethod(), reports);
    }
}
