package dev.rota.bench;

import com.google.protobuf.ByteString;
import dev.rota.bench.fleet.Identities;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.security.Credentials;
import dev.rota.demo.Until;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.ImportNotesRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.NoteFile;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.NotesImport;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** What an operator asks of one coordinator. */
final class Operator implements AutoCloseable {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(20);
    private static final long LOOK_EVERY_MS = 400;
    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final String SUCCEEDED = "succeeded";
    private static final String RUNNING = "running";

    private final ManagedChannel channel;

    Operator(String address, Credentials own, Path ca) throws IOException {
        this.channel = NettyChannelBuilder.forTarget("dns:///" + address)
                .sslContext(Identities.context(own, ca))
                .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                .build();
    }

    private OperatorGrpc.OperatorBlockingStub stub() {
        return OperatorGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(ANSWER_WITHIN);
    }

    /** Who leads, as soon as that many coordinators are connected to the one that is asked. */
    Optional<String> leader(int coordinators) {
        try {
            CoordinatorList list = stub().listCoordinators(ListCoordinatorsRequest.getDefaultInstance());
            boolean all = list.getCoordinatorsList().stream()
                            .filter(c -> c.getConnected() || c.getName().equals(list.getCoordinator()))
                            .count()
                    == coordinators;
            return all ? Optional.of(list.getLeaderName()).filter(n -> !n.isEmpty()) : Optional.empty();
        } catch (StatusRuntimeException notYet) {
            return Optional.empty();
        }
    }

    /** Adds a small release that may be reached softly. */
    void addRelease(String product, String version) throws ExecutionException, InterruptedException, TimeoutException {
        byte[] bytes = (product + " " + version + "\n").getBytes(StandardCharsets.UTF_8);
        CompletableFuture<Release> added = new CompletableFuture<>();
        StreamObserver<AddReleaseRequest> to = OperatorGrpc.newStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(ANSWER_WITHIN)
                .addRelease(new Into<>(added));
        to.onNext(AddReleaseRequest.newBuilder()
                .setHeader(ReleaseHeader.newBuilder()
                        .setRequestId(requestId())
                        .setProduct(product)
                        .setVersion(version)
                        .setFileName(product + "-" + version)
                        .setSizeBytes(bytes.length)
                        .setSha256(Digest.sha256(bytes))
                        .setSoft(true)
                        .setReason("nothing changes"))
                .build());
        to.onNext(AddReleaseRequest.newBuilder()
                .setData(ByteString.copyFrom(bytes))
                .build());
        to.onCompleted();
        added.get(ANSWER_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Imports the Markdown files below a directory. */
    void importNotes(String product, Path directory) throws IOException {
        CompletableFuture<NotesImport> done = new CompletableFuture<>();
        var to = OperatorGrpc.newStub(channel).withDeadlineAfter(ANSWER_WITHIN).importNotes(new Into<>(done));
        var message = ImportNotesRequest.newBuilder();
        to.onNext(message.setHeader(
                        NotesHeader.newBuilder().setRequestId(requestId()).setProduct(product))
                .build());
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".md")).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                to.onNext(message.setNote(NoteFile.newBuilder()
                                .setPath(directory.relativize(file).toString())
                                .setSizeBytes(bytes.length)
                                .setSha256(Digest.sha256(bytes)))
                        .build());
                to.onNext(message.setData(ByteString.copyFrom(bytes)).build());
            }
        }
        to.onCompleted();
        done.join();
    }

    /** Plans and applies a soft upgrade with the request's options, and fails unless it succeeds in time. */
    Rollout upgrade(CreatePlanRequest.Builder request, Duration timeout) throws IOException, InterruptedException {
        return awaitSuccess(apply(plan(request)), timeout);
    }

    /** Plans an upgrade, soft unless the request has a mode, and returns the plan's id. */
    String plan(CreatePlanRequest.Builder request) {
        return stub().createPlan(request.setRequestId(requestId())
                        .setMode(request.getMode().isEmpty() ? "soft" : request.getMode())
                        .build())
                .getId();
    }

    /** Returns the rollout's id. */
    String apply(String plan) {
        return stub().applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId(requestId())
                        .setPlanId(plan)
                        .build())
                .getId();
    }

    /** Fails unless the rollout succeeds in time. */
    Rollout awaitSuccess(String id, Duration timeout) throws IOException, InterruptedException {
        Until.holds("rollout " + id + " ends", timeout, () -> {
            // Each look costs the coordinators a round; few of them, so that they are not what is measured.
            TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
            return !rollout(id).getState().equals(RUNNING);
        });
        Rollout rollout = rollout(id);
        if (!rollout.getState().equals(SUCCEEDED)) {
            throw new IOException("rollout " + id + " is " + rollout.getState() + ": "
                    + rollout.getHold().getSentence());
        }
        return rollout;
    }

    /** A link that signs a browser in to the console. */
    String consoleLink() {
        String token = requestId();
        return console()
                        .createConsoleLink(CreateConsoleLinkRequest.newBuilder()
                                .setRequestId(requestId())
                                .setTokenSha256(Digest.sha256(token))
                                .build())
                        .getUrl()
                + token;
    }

    /** The page that {@code rota rollouts report --html} writes. */
    byte[] report(String id) throws IOException {
        ByteString gzip = console()
                .getHtmlReport(GetRolloutRequest.newBuilder().setRollout(id).build())
                .getHtmlGzip();
        try (InputStream in = new GZIPInputStream(gzip.newInput())) {
            return in.readAllBytes();
        }
    }

    private WebConsoleGrpc.WebConsoleBlockingStub console() {
        return WebConsoleGrpc.newBlockingStub(channel).withDeadlineAfter(ANSWER_WITHIN);
    }

    private Rollout rollout(String id) {
        return stub().getRollout(GetRolloutRequest.newBuilder().setRollout(id).build());
    }

    private static String requestId() {
        return UUID.randomUUID().toString();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** Keeps the only answer. */
    private record Into<T>(CompletableFuture<T> answer) implements StreamObserver<T> {
        @Override
        public void onNext(T value) {
            answer.complete(value);
        }

        @Override
        public void onError(Throwable t) {
            answer.completeExceptionally(t);
        }

        @Override
        public void onCompleted() {
            answer.completeExceptionally(new IOException("no answer came"));
        }
    }
}
