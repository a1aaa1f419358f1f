package dev.rota.coordinator.grpc.agent;

import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.transport.LeaderRedirect;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.internal.testing.StreamRecorder;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The other end of a stream. */
public final class TestAgent {
    private final StreamRecorder<CoordinatorMessage> in = StreamRecorder.create();
    private final StreamObserver<AgentMessage> out;

    TestAgent(Channel channel) {
        this.out = AgentLinkGrpc.newStub(channel).connect(in);
    }

    public static TestAgent greeting(Channel channel, String node) {
        TestAgent agent = new TestAgent(channel);
        agent.send(hello(node));
        return agent;
    }

    static TestAgent greeting(Channel channel, String node, String instance) {
        TestAgent agent = new TestAgent(channel);
        AgentMessage.Builder message = hello(node).toBuilder();
        message.getHelloBuilder().setInstance(instance);
        agent.send(message.build());
        return agent;
    }

    static AgentMessage hello(String node) {
        return AgentMessage.newBuilder()
                .setHello(Hello.newBuilder().setNode(node).setRecipe("sample"))
                .build();
    }

    void send(AgentMessage message) {
        out.onNext(message);
    }

    void hangUp() {
        out.onCompleted();
    }

    public CoordinatorMessage awaitMessage(int number) {
        await().until(() -> received().size() >= number);
        return received().get(number - 1);
    }

    public Status awaitEnd() {
        await().until(() -> end().isPresent());
        return end().orElseThrow();
    }

    Optional<Status> end() {
        try {
            if (!in.awaitCompletion(0, TimeUnit.SECONDS)) {
                return Optional.empty();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return Optional.of(
                Optional.ofNullable(in.getError()).map(Status::fromThrowable).orElse(Status.OK));
    }

    /** Where the agent was sent when its stream ended. */
    Optional<String> leader() {
        return Optional.ofNullable(in.getError())
                .map(Status::trailersFromThrowable)
                .map(t -> t.get(LeaderRedirect.LEADER));
    }

    /** A snapshot of the messages so far. */
    List<CoordinatorMessage> received() {
        return List.copyOf(in.getValues());
    }
}
