package dev.rota.cli.client;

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
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.OperatorGrpc.OperatorBlockingStub;
import dev.rota.wire.operator.v1.OperatorGrpc.OperatorStub;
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
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Implements {@link OperatorClient} over gRPC, with a deadline on each call. */
final class GrpcOperatorClient implements OperatorClient {
    /**
     * Extra time for calls in which the coordinator waits for unresponsive agents: first for modules or packages, then for observations.
     */
    private static final Duration AGENTS_ASKED = Duration.ofSeconds(20);

    private final Endpoints endpoints;
    private final Duration timeout;
    private final Runnable afterClose;

    /** Creates a client. {@code afterClose} releases the channels' event loop. */
    GrpcOperatorClient(Endpoints endpoints, Duration timeout, Runnable afterClose) {
        this.endpoints = endpoints;
        this.timeout = timeout;
        this.afterClose = afterClose;
    }

    @Override
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, Duration.ZERO);
    }

    @Override
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration longer) {
        return call(
                timeout.plus(longer),
                stub -> ClientCalls.blockingUnaryCall(stub.getChannel(), method, stub.getCallOptions(), request));
    }

    @Override
    public Status status() {
        return call(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
    }

    @Override
    public NodeList nodes(ListNodesRequest request) {
        return call(stub -> stub.listNodes(request));
    }

    @Override
    public BackupList backups(ListBackupsRequest request) {
        return call(stub -> stub.listBackups(request));
    }

    @Override
    public NodeModuleList modules(ListModulesRequest request) {
        return call(stub -> stub.listModules(request));
    }

    @Override
    public UploadedModules uploadModules(ModulesHeader header, Path archive, TransferListener listener)
            throws IOException, InterruptedException {
        return endpoints.<UploadedModules, IOException, InterruptedException>first(channel -> {
            Transfer<UploadModulesRequest, UploadedModules> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).uploadModules(transfer);
            return Upload.modules(transfer, header, archive, listener);
        });
    }

    @Override
    public Release addRelease(ReleaseHeader header, Path artifact, TransferListener listener)
            throws IOException, InterruptedException {
        return endpoints.<Release, IOException, InterruptedException>first(channel -> {
            Transfer<AddReleaseRequest, Release> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).addRelease(transfer);
            return Upload.release(transfer, header, artifact, listener);
        });
    }

    @Override
    public ReleaseList releases(ListReleasesRequest request) {
        return call(stub -> stub.listReleases(request));
    }

    @Override
    public Release release(GetReleaseRequest request) {
        return call(stub -> stub.getRelease(request));
    }

    @Override
    public Release withdraw(WithdrawReleaseRequest request) {
        return call(stub -> stub.withdrawRelease(request));
    }

    @Override
    public RemovedRelease remove(RemoveReleaseRequest request) {
        return call(stub -> stub.removeRelease(request));
    }

    @Override
    public NotesImport importNotes(NotesHeader header, List<LocalNote> notes) throws IOException, InterruptedException {
        return endpoints.<NotesImport, IOException, InterruptedException>first(channel -> {
            Transfer<ImportNotesRequest, NotesImport> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).importNotes(transfer);
            return Upload.notes(transfer, header, notes);
        });
    }

    @Override
    public Plan createPlan(CreatePlanRequest request) {
        if (request.getFromBackups()) {
            OptionSupport.requireDataRecord("--from-backups", coordinators());
        }
        return OptionSupport.require(request, call(timeout.plus(AGENTS_ASKED), stub -> stub.createPlan(request)));
    }

    @Override
    public Plan plan(GetPlanRequest request) {
        return call(stub -> stub.getPlan(request));
    }

    @Override
    public Rollout apply(ApplyPlanRequest request) {
        return call(stub -> stub.applyPlan(request));
    }

    @Override
    public RolloutList rollouts(ListRolloutsRequest request) {
        return call(stub -> stub.listRollouts(request));
    }

    @Override
    public Rollout rollout(GetRolloutRequest request) {
        return call(stub -> stub.getRollout(request));
    }

    @Override
    public Rollout control(ControlRolloutRequest request) {
        return call(stub -> stub.controlRollout(request));
    }

    @Override
    public Rollout finalizeRollout(FinalizeRolloutRequest request) {
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.finalizeRollout(request));
    }

    @Override
    public Rollout adoptRecipe(AdoptRecipeRequest request) {
        return call(stub -> stub.adoptRecipe(request));
    }

    @Override
    public Explanation explain(ExplainRequest request) {
        return call(stub -> stub.explain(request));
    }

    @Override
    public Diagnosis diagnose(DiagnoseRequest request) {
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.diagnose(request));
    }

    @Override
    public NotificationList notifications(ListNotificationsRequest request) {
        return call(stub -> stub.listNotifications(request));
    }

    @Override
    public Notification testNotification(TestNotificationRequest request) {
        return call(stub -> stub.testNotification(request));
    }

    @Override
    public RepairResult repair(RepairRequest request) {
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.repair(request));
    }

    @Override
    public NodeList acceptNodes(AcceptNodesRequest request) {
        if (request.getRestored()) {
            OptionSupport.requireDataRecord("--restored", coordinators());
        }
        return call(stub -> stub.acceptNodes(request));
    }

    @Override
    public Calendar calendar(GetCalendarRequest request) {
        return call(stub -> stub.getCalendar(request));
    }

    @Override
    public Window addWindow(AddWindowRequest request) {
        return call(stub -> stub.addWindow(request));
    }

    @Override
    public Window removeWindow(RemoveFromCalendarRequest request) {
        return call(stub -> stub.removeWindow(request));
    }

    @Override
    public WindowPreview previewWindows(PreviewWindowsRequest request) {
        return call(stub -> stub.previewWindows(request));
    }

    @Override
    public Freeze addFreeze(AddFreezeRequest request) {
        return call(stub -> stub.addFreeze(request));
    }

    @Override
    public Freeze removeFreeze(RemoveFromCalendarRequest request) {
        return call(stub -> stub.removeFreeze(request));
    }

    @Override
    public CalendarImport importCalendar(ImportCalendarRequest request) {
        return call(stub -> stub.importCalendar(request));
    }

    @Override
    public Calendar holdAll(HoldAllRequest request) {
        return call(stub -> stub.holdAll(request));
    }

    @Override
    public Calendar releaseAll(ReleaseAllRequest request) {
        return call(stub -> stub.releaseAll(request));
    }

    @Override
    public CoordinatorList coordinators() {
        return call(stub -> stub.listCoordinators(ListCoordinatorsRequest.getDefaultInstance()));
    }

    @Override
    public CoordinatorList addCoordinator(ChangeCoordinatorRequest request) {
        return call(stub -> stub.addCoordinator(request));
    }

    @Override
    public CoordinatorList removeCoordinator(ChangeCoordinatorRequest request) {
        return call(stub -> stub.removeCoordinator(request));
    }

    @Override
    public CoordinatorList stepDown(StepDownRequest request) {
        return call(stub -> stub.stepDown(request));
    }

    @Override
    public Subscription<Rollout> watch(GetRolloutRequest request) {
        return subscribe((stub, observer) -> stub.watchRollout(request, observer));
    }

    @Override
    public ScriptAnswer runScript(RunScriptRequest request) {
        OptionSupport.require(request.getScript(), this::coordinators);
        return call(stub -> stub.runScript(request));
    }

    @Override
    public RunList runs(ListRunsRequest request) {
        return call(stub -> stub.listRuns(request));
    }

    @Override
    public Run run(GetRunRequest request) {
        return call(stub -> stub.getRun(request));
    }

    @Override
    public Run control(ControlRunRequest request) {
        return call(stub -> stub.controlRun(request));
    }

    @Override
    public Subscription<Run> watch(GetRunRequest request) {
        return subscribe((stub, observer) -> stub.watchRun(request, observer));
    }

    @Override
    public Subscription<LogChunk> logs(ReadLogsRequest request) {
        return subscribe((stub, observer) -> stub.readLogs(request, observer));
    }

    @Override
    public void close() {
        endpoints.close();
        afterClose.run();
    }

    private <T> T call(Function<OperatorBlockingStub, T> rpc) {
        return call(timeout, rpc);
    }

    private <T> T call(Duration within, Function<OperatorBlockingStub, T> rpc) {
        return endpoints.<T, RuntimeException, RuntimeException>first(channel -> {
            try {
                return rpc.apply(OperatorGrpc.newBlockingStub(channel).withDeadlineAfter(within));
            } catch (StatusRuntimeException e) {
                throw CallFailures.of(e);
            }
        });
    }

    private <T> Subscription<T> subscribe(BiConsumer<OperatorStub, StreamObserver<T>> rpc) {
        StreamSubscription<Object, T> subscription = new StreamSubscription<>(endpoints::left);
        rpc.accept(OperatorGrpc.newStub(endpoints.channel()), subscription);
        return subscription;
    }
}
