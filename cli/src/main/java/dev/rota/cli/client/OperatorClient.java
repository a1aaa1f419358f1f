package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.internal.Predecessor;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.Diagnosis;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.OperatorGrpc.OperatorBlockingStub;
import dev.rota.wire.operator.v1.OperatorGrpc.OperatorStub;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.ReplacedDataChange;
import dev.rota.wire.operator.v1.ReplacedDataRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The coordinator API used by commands. Calls fail over to the next coordinator; mutating requests carry an id that
 * makes this safe. Every call has a time limit and reports errors as {@code CommandFailure}.
 */
public final class OperatorClient implements AutoCloseable {
    /** How long a call may take that downloads a release. */
    public static final Duration FETCH_LIMIT = Duration.ofHours(2);

    /**
     * Extra time for calls in which the coordinator waits for unresponsive agents: first for modules or packages, then for observations.
     */
    private static final Duration AGENTS_ASKED = Duration.ofSeconds(20);

    /** The coordinator gives the doctor's checks the whole minutes that the deadline leaves after its survey. */
    private static final Duration CHECKS_RUN = AGENTS_ASKED.plusMinutes(2);

    private static final Duration REPLACED_DATA_CHANGED = ReplacedFacts.MERGE_LIMIT.plusMinutes(1);

    private final Endpoints endpoints;
    private final Duration timeout;
    private final Runnable afterClose;

    /** Creates a client. {@code afterClose} releases the channels' event loop. */
    OperatorClient(Endpoints endpoints, Duration timeout, Runnable afterClose) {
        this.endpoints = endpoints;
        this.timeout = timeout;
        this.afterClose = afterClose;
    }

    /** Calls a unary method of any coordinator service. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return call(method, request, Duration.ZERO);
    }

    /** Calls a unary method, adding {@code longer} to the usual timeout. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration longer) {
        return call(
                timeout.plus(longer),
                stub -> ClientCalls.blockingUnaryCall(stub.getChannel(), method, stub.getCallOptions(), request));
    }

    public Status status() {
        return call(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
    }

    /** The rollout with this id or id prefix, or a cluster's active or newest one. */
    public Rollout rollout(String reference) {
        GetRolloutRequest request =
                GetRolloutRequest.newBuilder().setRollout(reference).build();
        return call(stub -> stub.getRollout(request));
    }

    public Calendar calendar() {
        return call(stub -> stub.getCalendar(GetCalendarRequest.getDefaultInstance()));
    }

    /** Uploads a module archive. Returns when the coordinator has stored and verified it. */
    public UploadedModules uploadModules(ModulesHeader header, Path archive, TransferListener listener)
            throws IOException, InterruptedException {
        return endpoints.<UploadedModules, IOException, InterruptedException>first(channel -> {
            Transfer<UploadModulesRequest, UploadedModules> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).uploadModules(transfer);
            return Upload.modules(transfer, header, archive, listener);
        });
    }

    /** Uploads a release and its artifact. Returns when the coordinator has stored, verified and recorded it. */
    public Release addRelease(ReleaseHeader header, Path artifact, TransferListener listener)
            throws IOException, InterruptedException {
        return endpoints.<Release, IOException, InterruptedException>first(channel -> {
            Transfer<AddReleaseRequest, Release> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).addRelease(transfer);
            return Upload.release(transfer, header, artifact, listener);
        });
    }

    /** Uploads a product's notes. Returns when all are stored and recorded. */
    public NotesImport importNotes(NotesHeader header, List<LocalNote> notes) throws IOException, InterruptedException {
        return endpoints.<NotesImport, IOException, InterruptedException>first(channel -> {
            Transfer<ImportNotesRequest, NotesImport> transfer = new Transfer<>(timeout);
            OperatorGrpc.newStub(channel).importNotes(transfer);
            return Upload.notes(transfer, header, notes);
        });
    }

    public Plan createPlan(CreatePlanRequest request) {
        requireSupportedLeader();
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.createPlan(request));
    }

    /** Starts the finalize phase that an upgrade left pending; returns the new rollout. */
    public Rollout finalizeRollout(FinalizeRolloutRequest request) {
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.finalizeRollout(request));
    }

    /** Lists the problems that need an operator. */
    public Diagnosis diagnose(DiagnoseRequest request) {
        return call(timeout.plus(CHECKS_RUN), stub -> stub.diagnose(request));
    }

    /** Surveys a cluster, and returns its checked ways out. */
    public Recovery recovery(String cluster) {
        GetRecoveryRequest request =
                GetRecoveryRequest.newBuilder().setCluster(cluster).build();
        return call(timeout.plus(AGENTS_ASKED.multipliedBy(2)), stub -> stub.getRecovery(request));
    }

    /** Undoes the leftovers of ended rollouts. */
    public RepairResult repair(RepairRequest request) {
        return call(timeout.plus(CHECKS_RUN), stub -> stub.repair(request));
    }

    public ReplacedDataChange mergeReplacedData(ReplacedDataRequest request) {
        return call(timeout.plus(REPLACED_DATA_CHANGED), stub -> stub.mergeReplacedData(request));
    }

    public ReplacedDataChange discardReplacedData(ReplacedDataRequest request) {
        return call(timeout.plus(REPLACED_DATA_CHANGED), stub -> stub.discardReplacedData(request));
    }

    /** Records the current state of nodes as their expected state. */
    public NodeList acceptNodes(AcceptNodesRequest request) {
        requireSupportedLeader();
        return call(timeout.plus(AGENTS_ASKED), stub -> stub.acceptNodes(request));
    }

    /** The addresses of all coordinators, if a leader has sent them with a response. */
    public Optional<List<String>> announcedCoordinators() {
        return endpoints.announced();
    }

    /** Creates a join token. An older coordinator would take a coordinator's token for a node's. */
    public CreatedToken createToken(CreateTokenRequest request) {
        if (!request.getCoordinator().isEmpty()) {
            requireSupportedLeader();
        }
        return call(AccessControlGrpc.getCreateTokenMethod(), request);
    }

    /** An older coordinator would ignore the options that it does not know. */
    private void requireSupportedLeader() {
        CoordinatorList list = coordinators();
        boolean supported = list.getFeatureLevel() >= Predecessor.FEATURE_LEVEL
                || list.getCoordinatorsList().stream()
                        .anyMatch(member -> member.getSupportedFeatureLevel() > Predecessor.FEATURE_LEVEL);
        if (!supported) {
            throw CommandFailure.refused(RefusalCode.FEATURE_LEVEL.name(), Predecessor.refusal("the coordinator"));
        }
    }

    public CoordinatorList coordinators() {
        return call(stub -> stub.listCoordinators(ListCoordinatorsRequest.getDefaultInstance()));
    }

    /** Streams the rollout's current state and every change from one coordinator. {@link ReconnectingFeed} resubscribes after a failure. */
    public Subscription<Rollout> watch(GetRolloutRequest request) {
        return subscribe((stub, observer) -> stub.watchRollout(request, observer));
    }

    /** Checks a script and, unless only a check was requested, runs it. */
    public ScriptAnswer runScript(RunScriptRequest request) {
        requireSupportedLeader();
        boolean mayFetch = request.getScript().getStepsList().stream()
                .anyMatch(step -> step.getOperation().getTo().equals("latest"));
        return call(OperatorGrpc.getRunScriptMethod(), request, mayFetch ? FETCH_LIMIT : Duration.ZERO);
    }

    /** Streams a script run, like {@link #watch(GetRolloutRequest)}. */
    public Subscription<Run> watch(GetRunRequest request) {
        return subscribe((stub, observer) -> stub.watchRun(request, observer));
    }

    /** Output of steps, oldest first, from one coordinator. */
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
