package dev.rota.coordinator.grpc.operator;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.artifact.DirectoryArtifactStore;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.grpc.agent.AgentConnections;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.logs.DirectoryStepLogs;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ModulesHeader;
import dev.rota.wire.operator.v1.NoteFile;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.UploadModulesRequest;
import dev.rota.wire.operator.v1.UploadedModules;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.internal.testing.StreamRecorder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operators' service inside the test, with a journal in memory and artifacts in a directory. */
public final class OperatorHarness implements AutoCloseable {
    private static final int PIECE = 100_000;

    private final MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
    private final Path artifacts;
    private final Coordinator coordinator;
    private final Catalogue catalogue;
    private final Server server;
    private final ManagedChannel channel;
    private volatile Identity caller = new Identity.Operator("ada", Role.OPERATOR);

    public OperatorHarness(Path directory) throws Exception {
        this(directory, new Inventory(List.of()), Recipes.load(null), coordinator -> {});
    }

    /** {@code first} is done to the coordinator before it starts. */
    public OperatorHarness(Path directory, Consumer<Coordinator> first) throws Exception {
        this(directory, new Inventory(List.of()), Recipes.load(null), first);
    }

    /** With this cluster and its recipe in the configuration; its agents never connect. */
    public OperatorHarness(Path directory, Situation cluster) throws Exception {
        this(directory, cluster.inventory(), cluster.recipes(), coordinator -> {});
    }

    private OperatorHarness(Path directory, Inventory inventory, Recipes recipes, Consumer<Coordinator> first)
            throws Exception {
        artifacts = directory.resolve("artifacts");
        DirectoryArtifactStore store = DirectoryArtifactStore.open(artifacts);
        coordinator = new Coordinator(
                journal,
                new AgentConnections(),
                inventory,
                new CoordinatorAddresses(
                        "c1", new TreeMap<>(Map.of("c1", "c1.example.org:7443", "c2", "c2.example.org:7443"))),
                recipes,
                new DirectoryStepLogs(directory.resolve("logs")),
                () -> Instant.EPOCH,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        first.accept(coordinator);
        coordinator.start();
        catalogue = coordinator.newCatalogue(store, ArtifactReplication.ALONE);
        BindableService service = OperatorServices.operator(OperatorWiring.create(
                coordinator,
                coordinator.newOperations(store, product -> NoteSource.NONE, Runnable::run),
                catalogue,
                store,
                Runnable::run,
                Duration.ofSeconds(5),
                "1"));
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .addService(service)
                .intercept(new AsCaller())
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
        // What it declares on taking the lead comes first, or it would take a test's clusters away again.
        settle();
    }

    private final class AsCaller implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return Contexts.interceptCall(Context.current().withValue(Callers.IDENTITY, caller), call, headers, next);
        }
    }

    /** From now on calls come from this one. */
    public void caller(Identity identity) {
        caller = identity;
    }

    public MemoryJournal journal() {
        return journal;
    }

    public Coordinator coordinator() {
        return coordinator;
    }

    /** Where the committed state says the coordinators are. */
    Map<String, String> coordinators() {
        return coordinator.state().coordinators();
    }

    public Catalogue catalogue() {
        return catalogue;
    }

    public OperatorGrpc.OperatorBlockingStub stub() {
        return OperatorGrpc.newBlockingStub(channel);
    }

    OperatorGrpc.OperatorStub streams() {
        return OperatorGrpc.newStub(channel);
    }

    /** Waits until all that was posted to the loop is done. */
    public void settle() {
        catalogue.forget(List.of()).join();
    }

    /** The digests in the store. */
    public List<String> stored() {
        try (Stream<Path> files = Files.walk(artifacts.resolve("sha256"))) {
            return files.filter(Files::isRegularFile)
                    .map(f -> Optional.ofNullable(f.getFileName()).orElseThrow().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes something else where these bytes are stored. */
    public void damage(String sha256) throws IOException {
        Files.writeString(
                artifacts.resolve("sha256").resolve(sha256.substring(0, 2)).resolve(sha256), "?");
    }

    public Release add(ReleaseHeader header, byte[] artifact) {
        return send(
                to -> OperatorGrpc.newStub(channel).addRelease(to),
                Stream.of(
                        AddReleaseRequest.newBuilder().setHeader(header).build(),
                        AddReleaseRequest.newBuilder()
                                .setData(ByteString.copyFrom(artifact))
                                .build()));
    }

    public UploadedModules uploadModules(String cluster, byte[] archive) {
        return send(
                to -> OperatorGrpc.newStub(channel).uploadModules(to),
                Stream.of(
                        UploadModulesRequest.newBuilder()
                                .setHeader(ModulesHeader.newBuilder()
                                        .setCluster(cluster)
                                        .setSizeBytes(archive.length)
                                        .setSha256(Digest.sha256(archive)))
                                .build(),
                        UploadModulesRequest.newBuilder()
                                .setData(ByteString.copyFrom(archive))
                                .build()));
    }

    public NotesImport importNotes(String requestId, String product, boolean prune, Map<String, byte[]> notes) {
        NotesHeader header = NotesHeader.newBuilder()
                .setRequestId(requestId)
                .setProduct(product)
                .setPrune(prune)
                .build();
        Stream<ImportNotesRequest> messages = notes.entrySet().stream()
                .flatMap(note -> Stream.concat(
                        Stream.of(ImportNotesRequest.newBuilder()
                                .setNote(NoteFile.newBuilder()
                                        .setPath(note.getKey())
                                        .setSizeBytes(note.getValue().length)
                                        .setSha256(Digest.sha256(note.getValue())))
                                .build()),
                        pieces(note.getValue())));
        return send(header, messages);
    }

    /** Sends one note under a description that need not be true. */
    public NotesImport importNote(NoteFile claimed, byte[] bytes) {
        return send(
                NotesHeader.newBuilder()
                        .setRequestId("claimed")
                        .setProduct("sample")
                        .build(),
                Stream.concat(
                        Stream.of(
                                ImportNotesRequest.newBuilder().setNote(claimed).build()),
                        pieces(bytes)));
    }

    private NotesImport send(NotesHeader header, Stream<ImportNotesRequest> messages) {
        return send(
                to -> OperatorGrpc.newStub(channel).importNotes(to),
                Stream.concat(
                        Stream.of(ImportNotesRequest.newBuilder()
                                .setHeader(header)
                                .build()),
                        messages));
    }

    private static Stream<ImportNotesRequest> pieces(byte[] bytes) {
        return Stream.iterate(0, at -> at < bytes.length, at -> at + PIECE)
                .map(at -> ImportNotesRequest.newBuilder()
                        .setData(ByteString.copyFrom(bytes, at, Math.min(PIECE, bytes.length - at)))
                        .build());
    }

    private static <Q, A> A send(Function<StreamObserver<A>, StreamObserver<Q>> call, Stream<Q> messages) {
        StreamRecorder<A> answer = StreamRecorder.create();
        StreamObserver<Q> to = call.apply(answer);
        messages.forEach(to::onNext);
        to.onCompleted();
        assertThatCode(answer::awaitCompletion).doesNotThrowAnyException();
        if (answer.getError() instanceof RuntimeException refused) {
            throw refused;
        }
        return answer.getValues().get(0);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        coordinator.close();
    }
}
