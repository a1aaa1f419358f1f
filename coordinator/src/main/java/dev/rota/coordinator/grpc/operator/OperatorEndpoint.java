package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.BackupList;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.ChangeCoordinatorRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ListBackupsRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.ReleaseList;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.RemoveReleaseRequest;
import dev.rota.wire.operator.v1.RemovedRelease;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutList;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.StepDownRequest;
import dev.rota.wire.operator.v1.TestNotificationRequest;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import io.grpc.stub.StreamObserver;

/** Exposes {@link OperatorApi} over gRPC. */
public final class OperatorEndpoint extends OperatorGrpc.OperatorImplBase {
    private final OperatorApi api;

    public OperatorEndpoint(OperatorApi api) {
        this.api = api;
    }

    @Override
    public void getStatus(GetStatusRequest q, StreamObserver<Status> to) {
        GrpcCalls.unary(q, to, api.status()::getStatus);
    }

    @Override
    public void listNodes(ListNodesRequest q, StreamObserver<NodeList> to) {
        GrpcCalls.unary(q, to, api.status()::listNodes);
    }

    @Override
    public StreamObserver<AddReleaseRequest> addRelease(StreamObserver<Release> to) {
        return GrpcCalls.upload(to, api.releases()::add);
    }

    @Override
    public void listReleases(ListReleasesRequest q, StreamObserver<ReleaseList> to) {
        GrpcCalls.unary(q, to, api.releases()::list);
    }

    @Override
    public void getRelease(GetReleaseRequest q, StreamObserver<Release> to) {
        GrpcCalls.unary(q, to, api.releases()::get);
    }

    @Override
    public void withdrawRelease(WithdrawReleaseRequest q, StreamObserver<Release> to) {
        GrpcCalls.unary(q, to, api.releases()::withdraw);
    }

    @Override
    public void removeRelease(RemoveReleaseRequest q, StreamObserver<RemovedRelease> to) {
        GrpcCalls.unary(q, to, api.releases()::remove);
    }

    @Override
    public StreamObserver<ImportNotesRequest> importNotes(StreamObserver<NotesImport> to) {
        return GrpcCalls.upload(to, api.releases()::importNotes);
    }

    @Override
    public void createPlan(CreatePlanRequest q, StreamObserver<Plan> to) {
        GrpcCalls.unary(q, to, api.plans()::create);
    }

    @Override
    public void getPlan(GetPlanRequest q, StreamObserver<Plan> to) {
        GrpcCalls.unary(q, to, api.plans()::get);
    }

    @Override
    public void applyPlan(ApplyPlanRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.unary(q, to, api.rollouts()::apply);
    }

    @Override
    public void listRollouts(ListRolloutsRequest q, StreamObserver<RolloutList> to) {
        GrpcCalls.unary(q, to, api.rollouts()::list);
    }

    @Override
    public void getRollout(GetRolloutRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.unary(q, to, api.rollouts()::get);
    }

    @Override
    public void watchRollout(GetRolloutRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.stream(q, to, api.streams()::watch);
    }

    @Override
    public void controlRollout(ControlRolloutRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.unary(q, to, api.rollouts()::control);
    }

    @Override
    public void finalizeRollout(FinalizeRolloutRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.unary(q, to, api.rollouts()::finalizeUpgrade);
    }

    @Override
    public void adoptRecipe(AdoptRecipeRequest q, StreamObserver<Rollout> to) {
        GrpcCalls.unary(q, to, api.rollouts()::adoptRecipe);
    }

    @Override
    public void explain(ExplainRequest q, StreamObserver<Explanation> to) {
        GrpcCalls.unary(q, to, api.status()::explain);
    }

    @Override
    public void readLogs(ReadLogsRequest q, StreamObserver<LogChunk> to) {
        GrpcCalls.stream(q, to, api.streams()::logs);
    }

    @Override
    public void listBackups(ListBackupsRequest q, StreamObserver<BackupList> to) {
        GrpcCalls.unary(q, to, api.backups()::list);
    }

    @Override
    public StreamObserver<UploadModulesRequest> uploadModules(StreamObserver<UploadedModules> to) {
        return GrpcCalls.upload(to, api.modules()::upload);
    }

    @Override
    public void listModules(ListModulesRequest q, StreamObserver<NodeModuleList> to) {
        GrpcCalls.unary(q, to, api.modules()::list);
    }

    @Override
    public void runScript(RunScriptRequest q, StreamObserver<ScriptAnswer> to) {
        GrpcCalls.unary(q, to, api.scripts()::run);
    }

    @Override
    public void listRuns(ListRunsRequest q, StreamObserver<RunList> to) {
        GrpcCalls.unary(q, to, api.scripts()::list);
    }

    @Override
    public void getRun(GetRunRequest q, StreamObserver<Run> to) {
        GrpcCalls.unary(q, to, api.scripts()::get);
    }

    @Override
    public void watchRun(GetRunRequest q, StreamObserver<Run> to) {
        GrpcCalls.stream(q, to, api.scripts()::watch);
    }

    @Override
    public void controlRun(ControlRunRequest q, StreamObserver<Run> to) {
        GrpcCalls.unary(q, to, api.scripts()::control);
    }

    @Override
    public void listCoordinators(ListCoordinatorsRequest q, StreamObserver<CoordinatorList> to) {
        GrpcCalls.unary(q, to, api.coordinators()::list);
    }

    @Override
    public void addCoordinator(ChangeCoordinatorRequest q, StreamObserver<CoordinatorList> to) {
        GrpcCalls.unary(q, to, api.coordinators()::add);
    }

    @Override
    public void removeCoordinator(ChangeCoordinatorRequest q, StreamObserver<CoordinatorList> to) {
        GrpcCalls.unary(q, to, api.coordinators()::remove);
    }

    @Override
    public void stepDown(StepDownRequest q, StreamObserver<CoordinatorList> to) {
        GrpcCalls.unary(q, to, api.coordinators()::stepDown);
    }

    @Override
    public void addWindow(AddWindowRequest q, StreamObserver<Window> to) {
        GrpcCalls.unary(q, to, api.calendar()::addWindow);
    }

    @Override
    public void removeWindow(RemoveFromCalendarRequest q, StreamObserver<Window> to) {
        GrpcCalls.unary(q, to, api.calendar()::removeWindow);
    }

    @Override
    public void getCalendar(GetCalendarRequest q, StreamObserver<Calendar> to) {
        GrpcCalls.unary(q, to, api.calendar()::calendar);
    }

    @Override
    public void previewWindows(PreviewWindowsRequest q, StreamObserver<WindowPreview> to) {
        GrpcCalls.unary(q, to, api.calendar()::preview);
    }

    @Override
    public void addFreeze(AddFreezeRequest q, StreamObserver<Freeze> to) {
        GrpcCalls.unary(q, to, api.calendar()::addFreeze);
    }

    @Override
    public void removeFreeze(RemoveFromCalendarRequest q, StreamObserver<Freeze> to) {
        GrpcCalls.unary(q, to, api.calendar()::removeFreeze);
    }

    @Override
    public void importCalendar(ImportCalendarRequest q, StreamObserver<CalendarImport> to) {
        GrpcCalls.unary(q, to, api.imports()::run);
    }

    @Override
    public void holdAll(HoldAllRequest q, StreamObserver<Calendar> to) {
        GrpcCalls.unary(q, to, api.calendar()::holdAll);
    }

    @Override
    public void releaseAll(ReleaseAllRequest q, StreamObserver<Calendar> to) {
        GrpcCalls.unary(q, to, api.calendar()::releaseAll);
    }

    @Override
    public void listNotifications(ListNotificationsRequest q, StreamObserver<NotificationList> to) {
        GrpcCalls.unary(q, to, api.notifications()::list);
    }

    @Override
    public void testNotification(TestNotificationRequest q, StreamObserver<Notification> to) {
        GrpcCalls.unary(q, to, api.notifications()::test);
    }

    @Override
    public void diagnose(DiagnoseRequest q, StreamObserver<Diagnosis> to) {
        GrpcCalls.unary(q, to, api.doctor()::diagnose);
    }

    @Override
    public void repair(RepairRequest q, StreamObserver<RepairResult> to) {
        GrpcCalls.unary(q, to, api.doctor()::repair);
    }

    @Override
    public void acceptNodes(AcceptNodesRequest q, StreamObserver<NodeList> to) {
        GrpcCalls.unary(q, to, api.doctor()::accept);
    }
}
