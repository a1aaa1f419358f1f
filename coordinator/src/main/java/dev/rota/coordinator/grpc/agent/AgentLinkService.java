package dev.rota.coordinator.grpc.agent;

import dev.rota.coordinator.grpc.transport.ArtifactSender;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.IgnoringObserver;
import dev.rota.coordinator.grpc.transport.LeaderRedirect;
import dev.rota.coordinator.port.AgentEvents;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.Leadership;
import dev.rota.coordinator.runtime.RuntimeTimeouts;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.ArtifactChunk;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.CoordinatorName;
import dev.rota.wire.agent.v1.FetchArtifactRequest;
import dev.rota.wire.agent.v1.IdentifyRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The gRPC service for agents. Each agent may act only for its own node. Followers redirect agents to the leader. */
public final class AgentLinkService extends AgentLinkGrpc.AgentLinkImplBase implements AutoCloseable {

    private final AgentConnections connections;
    private final AgentEvents events;
    private final Leadership leadership;
    private final ArtifactStore artifacts;
    private final Predicate<String> expected;
    private final AgentLinkSettings settings;
    private final Set<AgentStream> streams = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watcher;

    /** Starts watching for silent agents. {@code expected} tests by digest whether a missing artifact is still to arrive. */
    public AgentLinkService(
            AgentConnections connections,
            AgentEvents events,
            Leadership leadership,
            ArtifactStore artifacts,
            Predicate<String> expected,
            AgentLinkSettings settings) {
        this.connections = connections;
        this.events = events;
        this.leadership = leadership;
        this.artifacts = artifacts;
        this.expected = expected;
        this.settings = settings;
        this.watcher = watcher();
        long everyMs = settings.heartbeat().toMillis();
        ScheduledFuture<?> unused =
                watcher.scheduleWithFixedDelay(this::endSilentStreams, everyMs, everyMs, TimeUnit.MILLISECONDS);
        unused = watcher.scheduleWithFixedDelay(
                () -> streams.forEach(AgentStream::announceCoordinators), 1, 1, TimeUnit.SECONDS);
    }

    private static ScheduledExecutorService watcher() {
        // After the service is closed, the end of a stream needs no reporting, so late tasks are discarded.
        return new ScheduledThreadPoolExecutor(
                1, DaemonThreads.factory("agent-watcher"), new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public StreamObserver<AgentMessage> connect(StreamObserver<CoordinatorMessage> out) {
        try {
            String node = Callers.requireAgent();
            if (!leadership.leads()) {
                throw LeaderRedirect.toLeader(leadership);
            }
            AgentStream stream = new AgentStream(
                    node, connections.slot(node), events, leadership, settings, watcher, (ServerCallStreamObserver<
                                    CoordinatorMessage>)
                            out);
            streams.add(stream);
            return stream;
        } catch (StatusRuntimeException refused) {
            out.onError(refused);
            return new IgnoringObserver<>();
        }
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<CoordinatorName> out) {
        try {
            var unused = Callers.requireAgent();
            out.onNext(CoordinatorName.newBuilder().setName(leadership.own()).build());
            out.onCompleted();
        } catch (StatusRuntimeException refused) {
            out.onError(refused);
        }
    }

    @Override
    public void fetchArtifact(FetchArtifactRequest request, StreamObserver<ArtifactChunk> out) {
        boolean agent = false;
        try {
            agent = Callers.requireAgentOrCoordinator();
            if (agent && !events.inInventory(Callers.requireAgent())) {
                throw Status.FAILED_PRECONDITION
                        .withDescription("node '" + Callers.requireAgent() + "' is not in any cluster")
                        .asRuntimeException();
            }
            send(request, (ServerCallStreamObserver<ArtifactChunk>) out);
        } catch (StatusRuntimeException refused) {
            out.onError(refused);
        } catch (NoSuchFileException e) {
            out.onError(missing(request.getSha256(), agent));
        } catch (IOException e) {
            out.onError(Status.INTERNAL
                    .withDescription("artifact " + request.getSha256() + " cannot be opened")
                    .withCause(e)
                    .asRuntimeException());
        }
    }

    /** A new leader may not have received everything yet: an agent waits for it, a coordinator asks another one. */
    private StatusRuntimeException missing(String sha256, boolean agent) {
        return agent && expected.test(sha256)
                ? Status.UNAVAILABLE
                        .withDescription(
                                "artifact " + sha256 + " is still being copied from another coordinator; try again")
                        .asRuntimeException()
                : Status.NOT_FOUND
                        .withDescription("no artifact has the digest '" + sha256 + "'")
                        .asRuntimeException();
    }

    private void send(FetchArtifactRequest request, ServerCallStreamObserver<ArtifactChunk> out) throws IOException {
        ArtifactStore.Content content = artifacts.open(request.getSha256());
        long offset = request.getOffset();
        if (offset < 0 || offset > content.sizeBytes()) {
            content.close();
            throw Status.OUT_OF_RANGE
                    .withDescription("offset " + Long.toUnsignedString(offset) + " is beyond the end of artifact "
                            + request.getSha256() + " (" + content.sizeBytes() + " bytes)")
                    .asRuntimeException();
        }
        new ArtifactSender(request.getSha256(), content, offset, out);
    }

    private void endSilentStreams() {
        Duration limit = RuntimeTimeouts.agentSilence(settings.heartbeat());
        streams.removeIf(stream -> !stream.open());
        if (!leadership.leads()) {
            redirectAll();
        }
        streams.forEach(stream -> stream.endIfSilent(limit));
    }

    /** Redirects all agents to the leader after the loss of leadership. Does not block. */
    public void leadershipLost() {
        watcher.execute(this::redirectAll);
    }

    private void redirectAll() {
        StatusRuntimeException redirect = LeaderRedirect.toLeader(leadership);
        streams.forEach(stream -> stream.end(redirect));
    }

    /** Ends all streams. The agents reconnect automatically. */
    @Override
    public void close() {
        streams.forEach(stream -> stream.end(Status.UNAVAILABLE.withDescription("the coordinator is stopping")));
        watcher.shutdown();
    }
}
