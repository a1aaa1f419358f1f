package dev.rota.cli.client;

import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.AddFreezeRequest;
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
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import dev.rota.wire.operator.v1.ListBackupsRequest;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.ReleaseHeader;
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
import dev.rota.wire.operator.v1.UploadedModules;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The coordinator API used by commands. Calls fail over to the next coordinator; mutating requests carry an id that
 * makes this safe. Every call has a time limit and reports errors as {@code CommandFailure}.
 */
public interface OperatorClient extends AutoCloseable {
    /** Calls a unary method of any coordinator service. */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request);

    /** Calls a unary method, adding {@code longer} to the usual timeout. */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration longer);

    Status status();

    NodeList nodes(ListNodesRequest request);

    BackupList backups(ListBackupsRequest request);

    NodeModuleList modules(ListModulesRequest request);

    /** Uploads a module archive. Returns when the coordinator has stored and verified it. */
    UploadedModules uploadModules(ModulesHeader header, Path archive, TransferListener listener)
            throws IOException, InterruptedException;

    /** Uploads a release and its artifact. Returns when the coordinator has stored, verified and recorded it. */
    Release addRelease(ReleaseHeader header, Path artifact, TransferListener listener)
            throws IOException, InterruptedException;

    ReleaseList releases(ListReleasesRequest request);

    Release release(GetReleaseRequest request);

    Release withdraw(WithdrawReleaseRequest request);

    RemovedRelease remove(RemoveReleaseRequest request);

    /** Uploads a product's notes. Returns when all are stored and recorded. */
    NotesImport importNotes(NotesHeader header, List<LocalNote> notes) throws IOException, InterruptedException;

    Plan createPlan(CreatePlanRequest request);

    Plan plan(GetPlanRequest request);

    Rollout apply(ApplyPlanRequest request);

    RolloutList rollouts(ListRolloutsRequest request);

    Rollout rollout(GetRolloutRequest request);

    Rollout control(ControlRolloutRequest request);

    /** Starts the finalize phase that an upgrade left pending; returns the new rollout. */
    Rollout finalizeRollout(FinalizeRolloutRequest request);

    Rollout adoptRecipe(AdoptRecipeRequest request);

    Explanation explain(ExplainRequest request);

    /** Lists the problems that need an operator. */
    Diagnosis diagnose(DiagnoseRequest request);

    /** Lists the notification targets and recent deliveries. */
    NotificationList notifications(ListNotificationsRequest request);

    /** Sends a test notification to one target and returns the delivery result. */
    Notification testNotification(TestNotificationRequest request);

    /** Undoes the leftovers of ended rollouts. */
    RepairResult repair(RepairRequest request);

    /** Records the current state of nodes as their expected state. */
    NodeList acceptNodes(AcceptNodesRequest request);

    /** Returns the windows with their next openings, the freezes and the global pause. */
    Calendar calendar(GetCalendarRequest request);

    Window addWindow(AddWindowRequest request);

    Window removeWindow(RemoveFromCalendarRequest request);

    WindowPreview previewWindows(PreviewWindowsRequest request);

    Freeze addFreeze(AddFreezeRequest request);

    Freeze removeFreeze(RemoveFromCalendarRequest request);

    /** Imports a calendar file as windows or freezes. */
    CalendarImport importCalendar(ImportCalendarRequest request);

    /** Stops every rollout at its next safe point. */
    Calendar holdAll(HoldAllRequest request);

    Calendar releaseAll(ReleaseAllRequest request);

    CoordinatorList coordinators();

    CoordinatorList addCoordinator(ChangeCoordinatorRequest request);

    CoordinatorList removeCoordinator(ChangeCoordinatorRequest request);

    /** Returns when the leader has stepped down. Its successor may not be known yet. */
    CoordinatorList stepDown(StepDownRequest request);

    /** Streams the rollout's current state and every change from one coordinator. {@link ReconnectingFeed} resubscribes after a failure. */
    Subscription<Rollout> watch(GetRolloutRequest request);

    /** Checks a script and, unless only a check was requested, runs it. */
    ScriptAnswer runScript(RunScriptRequest request);

    /** Lists script runs, oldest first. */
    RunList runs(ListRunsRequest request);

    Run run(GetRunRequest request);

    Run control(ControlRunRequest request);

    /** Streams a script run, like {@link #watch(GetRolloutRequest)}. */
    Subscription<Run> watch(GetRunRequest request);

    /** Output of steps, oldest first, from one coordinator. */
    Subscription<LogChunk> logs(ReadLogsRequest request);

    @Override
    void close();
}
