package dev.rota.cli;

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
import dev.rota.wire.operator.v1.GetRecoveryRequest;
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
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Recovery;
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
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/** A coordinator that answers with samples. */
public final class FakeOperator extends RecordingOperator {
    private final Queue<NodeList> nodeLists = new ArrayDeque<>();
    private final Queue<Consumer<StreamObserver<Rollout>>> watches = new ArrayDeque<>();
    private final Queue<Recovery> recoveries = new ArrayDeque<>();
    private Rollout rollout = Samples.started();
    private Optional<Rollout> controlled = Optional.empty();
    private Status status = Samples.status();
    private RolloutList rollouts = Samples.rollouts();
    private Plan plan = PlanSamples.softPlan();
    private Explanation explanation = Samples.explanation();
    private Calendar calendar = CalendarSamples.calendar();
    private CalendarImport calendarImport = CalendarImport.getDefaultInstance();
    private Window removed = CalendarSamples.sunday();
    private NodeModuleList modules = ModuleSamples.modules();
    private CoordinatorList coordinators = Samples.coordinators();
    private CoordinatorList afterStepDown =
            Samples.coordinators().toBuilder().setLeaderName("c2").setTerm(8).build();
    private final Queue<Consumer<StreamObserver<Run>>> runWatches = new ArrayDeque<>();
    private ScriptAnswer scriptAnswer =
            RunSamples.checked().toBuilder().setRun(RunSamples.upgrading()).build();
    private Run run = RunSamples.upgrading();
    private Optional<RuntimeException> importFailure = Optional.empty();
    private Optional<RuntimeException> listFailure = Optional.empty();
    private Optional<RuntimeException> uploadFailure = Optional.empty();
    private Optional<Release> release = Optional.of(Samples.release());
    private NotesImport imported = Samples.notesImport();

    /** The next subscription gets these rollouts, then the leadership is lost. */
    public void watchMoves(String leader, Rollout... rollouts) {
        watches.add(observer -> {
            List.of(rollouts).forEach(observer::onNext);
            observer.onError(notLeader(leader));
        });
    }

    /** From now on nobody takes over from a leader that steps down. */
    public void nobodyTakesOver() {
        afterStepDown = Samples.coordinators().toBuilder()
                .setLeaderName("")
                .setMayBeOld(true)
                .build();
    }

    /** What {@code GetRollout} and {@code ApplyPlan} answer. */
    public void rollout(Rollout now) {
        rollout = now;
    }

    public Rollout rollout() {
        return rollout;
    }

    /** What {@code ControlRollout} answers instead. */
    public void controlled(Rollout after) {
        controlled = Optional.of(after);
    }

    /** The next subscription gets these rollouts and then ends. */
    public void watchEnds(Rollout... rollouts) {
        watches.add(observer -> {
            List.of(rollouts).forEach(observer::onNext);
            observer.onCompleted();
        });
    }

    /** The next subscription gets these rollouts and then breaks off. */
    public void watchBreaks(Rollout... rollouts) {
        watches.add(observer -> {
            List.of(rollouts).forEach(observer::onNext);
            observer.onError(
                    io.grpc.Status.UNAVAILABLE.withDescription("going down").asRuntimeException());
        });
    }

    /** The next subscription gets these rollouts and then nothing. */
    public void watchStays(Rollout... rollouts) {
        watches.add(observer -> List.of(rollouts).forEach(observer::onNext));
    }

    /** What {@code ListCoordinators} answers. */
    public void coordinators(CoordinatorList now) {
        coordinators = now;
    }

    /** What {@code GetStatus} answers. */
    public void status(Status now) {
        status = now;
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<Status> observer) {
        answer(request, status, observer);
    }

    @Override
    public void listCoordinators(ListCoordinatorsRequest request, StreamObserver<CoordinatorList> observer) {
        // Commands ask this before they plan, so it is not among their requests.
        if (failure().isPresent()) {
            observer.onError(failure().get());
        } else {
            observer.onNext(coordinators);
            observer.onCompleted();
        }
    }

    @Override
    public void addCoordinator(ChangeCoordinatorRequest request, StreamObserver<CoordinatorList> observer) {
        answer(request, Samples.coordinators(), observer);
    }

    @Override
    public void removeCoordinator(ChangeCoordinatorRequest request, StreamObserver<CoordinatorList> observer) {
        answer(request, Samples.coordinators(), observer);
    }

    @Override
    public void stepDown(StepDownRequest request, StreamObserver<CoordinatorList> observer) {
        coordinators = afterStepDown;
        answer(request, coordinators, observer);
    }

    /** What {@code GetRecovery} answers, in turn. The last answer is repeated. */
    public void recoveries(Recovery... answers) {
        recoveries.clear();
        recoveries.addAll(List.of(answers));
    }

    @Override
    public void getRecovery(GetRecoveryRequest request, StreamObserver<Recovery> observer) {
        answer(request, recoveries.size() > 1 ? recoveries.remove() : recoveries.element(), observer);
    }

    @Override
    public void diagnose(DiagnoseRequest request, StreamObserver<Diagnosis> observer) {
        answer(request, DoctorSamples.diagnosis(), observer);
    }

    @Override
    public void listNotifications(ListNotificationsRequest request, StreamObserver<NotificationList> observer) {
        answer(request, NotificationSamples.list(), observer);
    }

    @Override
    public void testNotification(TestNotificationRequest request, StreamObserver<Notification> observer) {
        answer(
                request,
                request.getTarget().equals("chat") ? NotificationSamples.arrived() : NotificationSamples.failed(),
                observer);
    }

    @Override
    public void repair(RepairRequest request, StreamObserver<RepairResult> observer) {
        answer(request, DoctorSamples.repaired(), observer);
    }

    @Override
    public void acceptNodes(AcceptNodesRequest request, StreamObserver<NodeList> observer) {
        answer(request, Samples.nodes(), observer);
    }

    @Override
    public void listNodes(ListNodesRequest request, StreamObserver<NodeList> observer) {
        answer(request, nodeLists.isEmpty() ? Samples.nodes() : nodeLists.remove(), observer);
    }

    @Override
    public void listBackups(ListBackupsRequest request, StreamObserver<BackupList> observer) {
        answer(request, Samples.backups(), observer);
    }

    @Override
    public void listModules(ListModulesRequest request, StreamObserver<NodeModuleList> observer) {
        answer(request, modules, observer);
    }

    @Override
    public StreamObserver<UploadModulesRequest> uploadModules(StreamObserver<UploadedModules> observer) {
        return upload(
                failure(),
                () -> UploadedModules.newBuilder()
                        .setSha256(request(ModulesHeader.class).getSha256())
                        .setSizeBytes(received())
                        .build(),
                observer);
    }

    /** Fails uploads of releases only. */
    public void failingUploads(io.grpc.Status status, String rotaCode) {
        uploadFailure = Optional.of(refusal(status, rotaCode));
    }

    /** What {@code GetRelease} answers; empty: the release is not in the catalogue. */
    public void release(Optional<Release> now) {
        release = now;
    }

    @Override
    public StreamObserver<AddReleaseRequest> addRelease(StreamObserver<Release> observer) {
        return upload(uploadFailure.or(this::failure), Samples::release, observer);
    }

    @Override
    public void listReleases(ListReleasesRequest request, StreamObserver<ReleaseList> observer) {
        answer(request, Samples.releases(), observer);
    }

    @Override
    public void getRelease(GetReleaseRequest request, StreamObserver<Release> observer) {
        release.ifPresentOrElse(
                found -> answer(request, found, observer),
                () -> observer.onError(
                        refusal(io.grpc.Status.NOT_FOUND.withDescription("no such release"), "NO_RELEASE")));
    }

    @Override
    public void withdrawRelease(WithdrawReleaseRequest request, StreamObserver<Release> observer) {
        answer(request, Samples.withdrawnRelease(), observer);
    }

    @Override
    public void removeRelease(RemoveReleaseRequest request, StreamObserver<RemovedRelease> observer) {
        answer(request, Samples.removedRelease(), observer);
    }

    /** What {@code ListModules} answers. */
    public void modules(NodeModuleList now) {
        modules = now;
    }

    /** What {@code ImportNotes} answers. */
    public void imports(NotesImport now) {
        imported = now;
    }

    /** Fails imports of notes only. */
    public void failingImports(io.grpc.Status status) {
        importFailure = Optional.of(status.asRuntimeException());
    }

    @Override
    public StreamObserver<ImportNotesRequest> importNotes(StreamObserver<NotesImport> observer) {
        return upload(importFailure.or(this::failure), () -> imported, observer);
    }

    /** What {@code CreatePlan} answers. */
    public void plan(Plan now) {
        plan = now;
    }

    @Override
    public void createPlan(CreatePlanRequest request, StreamObserver<Plan> observer) {
        answer(request, plan, observer);
    }

    @Override
    public void getPlan(GetPlanRequest request, StreamObserver<Plan> observer) {
        answer(request, PlanSamples.softPlan(), observer);
    }

    @Override
    public void applyPlan(ApplyPlanRequest request, StreamObserver<Rollout> observer) {
        answer(request, rollout, observer);
    }

    /** What the next {@code ListNodes} answers. */
    public void nodesOnce(NodeList list) {
        nodeLists.add(list);
    }

    /** What {@code ListRollouts} answers. */
    public void rollouts(Rollout... all) {
        rollouts = RolloutList.newBuilder().addAllRollouts(List.of(all)).build();
    }

    /** Fails lists of rollouts only. */
    public void failingLists(io.grpc.Status status) {
        listFailure = Optional.of(status.asRuntimeException());
    }

    @Override
    public void listRollouts(ListRolloutsRequest request, StreamObserver<RolloutList> observer) {
        if (listFailure.isPresent()) {
            observer.onError(listFailure.get());
            return;
        }
        answer(request, rollouts, observer);
    }

    @Override
    public void getRollout(GetRolloutRequest request, StreamObserver<Rollout> observer) {
        answer(request, rollout, observer);
    }

    @Override
    public void watchRollout(GetRolloutRequest request, StreamObserver<Rollout> observer) {
        asked(request);
        Consumer<StreamObserver<Rollout>> next = watches.poll();
        if (next == null) {
            observer.onError(
                    io.grpc.Status.UNAVAILABLE.withDescription("not there").asRuntimeException());
        } else {
            next.accept(observer);
        }
    }

    @Override
    public void controlRollout(ControlRolloutRequest request, StreamObserver<Rollout> observer) {
        answer(request, controlled.orElse(rollout), observer);
    }

    @Override
    public void finalizeRollout(FinalizeRolloutRequest request, StreamObserver<Rollout> observer) {
        answer(request, Samples.started().toBuilder().setId("chat-8").build(), observer);
    }

    @Override
    public void adoptRecipe(AdoptRecipeRequest request, StreamObserver<Rollout> observer) {
        answer(request, rollout, observer);
    }

    /** What {@code GetCalendar} answers. */
    public void calendar(Calendar now) {
        calendar = now;
    }

    @Override
    public void getCalendar(GetCalendarRequest request, StreamObserver<Calendar> observer) {
        answer(request, calendar, observer);
    }

    @Override
    public void addWindow(AddWindowRequest request, StreamObserver<Window> observer) {
        answer(request, CalendarSamples.sunday(), observer);
    }

    /** What {@code RemoveWindow} answers. */
    public void removes(Window window) {
        removed = window;
    }

    @Override
    public void removeWindow(RemoveFromCalendarRequest request, StreamObserver<Window> observer) {
        answer(request, removed, observer);
    }

    @Override
    public void previewWindows(PreviewWindowsRequest request, StreamObserver<WindowPreview> observer) {
        answer(request, CalendarSamples.preview(), observer);
    }

    @Override
    public void addFreeze(AddFreezeRequest request, StreamObserver<Freeze> observer) {
        answer(request, CalendarSamples.endOfYear(), observer);
    }

    @Override
    public void removeFreeze(RemoveFromCalendarRequest request, StreamObserver<Freeze> observer) {
        answer(request, CalendarSamples.endOfYear(), observer);
    }

    /** From now on calendar files are answered with this. */
    public void imports(CalendarImport answer) {
        calendarImport = answer;
    }

    @Override
    public void importCalendar(ImportCalendarRequest request, StreamObserver<CalendarImport> observer) {
        answer(request, calendarImport, observer);
    }

    @Override
    public void holdAll(HoldAllRequest request, StreamObserver<Calendar> observer) {
        answer(request, CalendarSamples.held(), observer);
    }

    @Override
    public void releaseAll(ReleaseAllRequest request, StreamObserver<Calendar> observer) {
        answer(request, calendar, observer);
    }

    /** What {@code Explain} answers. */
    public void explanation(Explanation now) {
        explanation = now;
    }

    /** What {@code RunScript} answers. */
    public void scriptAnswer(ScriptAnswer now) {
        scriptAnswer = now;
    }

    /** What {@code GetRun} and {@code ControlRun} answer. */
    public void run(Run now) {
        run = now;
    }

    /** The next subscription to a run gets these states and then nothing. */
    public void watchRunStays(Run... states) {
        runWatches.add(observer -> List.of(states).forEach(observer::onNext));
    }

    @Override
    public void runScript(RunScriptRequest request, StreamObserver<ScriptAnswer> observer) {
        answer(request, request.getCheck() ? scriptAnswer.toBuilder().clearRun().build() : scriptAnswer, observer);
    }

    @Override
    public void listRuns(ListRunsRequest request, StreamObserver<RunList> observer) {
        answer(request, RunSamples.runs(), observer);
    }

    @Override
    public void getRun(GetRunRequest request, StreamObserver<Run> observer) {
        answer(request, run, observer);
    }

    @Override
    public void controlRun(ControlRunRequest request, StreamObserver<Run> observer) {
        answer(request, run, observer);
    }

    @Override
    public void watchRun(GetRunRequest request, StreamObserver<Run> observer) {
        asked(request);
        runWatches.remove().accept(observer);
    }

    @Override
    public void explain(ExplainRequest request, StreamObserver<Explanation> observer) {
        answer(request, explanation, observer);
    }

    @Override
    public void readLogs(ReadLogsRequest request, StreamObserver<LogChunk> observer) {
        answer(request, Samples.log(), observer);
    }
}
