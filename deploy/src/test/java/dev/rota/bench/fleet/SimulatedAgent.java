package dev.rota.bench.fleet;

import com.google.protobuf.Timestamp;
import dev.rota.agent.link.Backoff;
import dev.rota.agent.link.MemberListFilter;
import dev.rota.agent.link.SilenceTimeout;
import dev.rota.agent.link.TlsChannels;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.Welcome;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What an agent's link does: the same messages, times and pauses. What it is asked for, the node does at once. One thing at a time. */
final class SimulatedAgent {
    private static final Duration GOOD = Duration.ofSeconds(5);
    private static final int CONNECT_LIMIT_MS = 5_000;

    /** Sends the member list with every observation, which is the cost for a product whose list changes all the time. */
    private static final boolean FULL_LISTS = Boolean.getBoolean("bench.fullLists");

    /** Counts. */
    interface Listener {
        void welcomed();

        /** A connection that was welcomed is gone. */
        void lost();

        /** An attempt ended before a welcome. */
        void failed();
    }

    private final Identities.Identity identity;
    private final SimulatedNode node;
    private final String address;
    private final EventLoopGroup net;
    private final ScheduledExecutorService thread;
    private final Executor calls;
    private final Backoff backoff;
    private final SilenceTimeout patience = new SilenceTimeout(System::nanoTime);
    private final Listener listener;
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private @Nullable Stream current;
    private long term;

    /** {@code thread} is for what time brings, {@code calls} for what the coordinator sends. */
    SimulatedAgent(
            Identities.Identity identity,
            SimulatedNode node,
            String address,
            EventLoopGroup net,
            ScheduledExecutorService thread,
            Executor calls,
            RandomGenerator random,
            Listener listener) {
        this.identity = identity;
        this.node = node;
        this.address = address;
        this.net = net;
        this.thread = thread;
        this.calls = calls;
        this.backoff = new Backoff(random);
        this.listener = listener;
    }

    synchronized void connect() {
        Stream stream = new Stream(NettyChannelBuilder.forTarget("dns:///" + address)
                .eventLoopGroup(net)
                .channelType(EpollSocketChannel.class)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_LIMIT_MS)
                .sslContext(identity.context())
                .flowControlWindow(TlsChannels.FLOW_CONTROL_WINDOW)
                .executor(calls)
                .offloadExecutor(thread)
                .disableRetry()
                .disableServiceConfigLookUp()
                .build());
        current = stream;
        Object unused = AgentLinkGrpc.newStub(stream.channel).connect(stream);
        stream.send(AgentMessage.newBuilder()
                .setHello(Hello.newBuilder()
                        .setNode(identity.node())
                        .setAgentVersion("bench")
                        .setRecipe("sample")
                        .setRecipeDigest(node.recipeDigest())
                        .setHighestTerm(term)
                        .setInstance(identity.node()))
                .build());
        long limit = patience.welcomeLimit().toMillis();
        timers.add(thread.schedule(() -> alone(stream::unanswered), limit, TimeUnit.MILLISECONDS));
    }

    private synchronized void alone(Runnable task) {
        task.run();
    }

    private final class Stream implements ClientResponseObserver<AgentMessage, CoordinatorMessage> {
        private final ManagedChannel channel;
        private final long begun = System.nanoTime();
        private @Nullable ClientCallStreamObserver<AgentMessage> out;
        private MemberListFilter memberLists = new MemberListFilter(Welcome.getDefaultInstance());
        private boolean welcomed;
        private boolean ended;
        private long sequence;

        Stream(ManagedChannel channel) {
            this.channel = channel;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<AgentMessage> requests) {
            out = requests;
        }

        void send(AgentMessage message) {
            ClientCallStreamObserver<AgentMessage> to = out;
            if (to != null && !ended) {
                to.onNext(message);
            }
        }

        @Override
        public void onNext(CoordinatorMessage message) {
            alone(() -> received(message));
        }

        private void received(CoordinatorMessage message) {
            if (ended) {
                return;
            }
            switch (message.getBodyCase()) {
                case WELCOME -> welcome(message.getWelcome());
                case OBSERVE -> observe(message.getObserve());
                case RUN_STEP ->
                    send(AgentMessage.newBuilder()
                            .setResult(node.run(message.getRunStep()))
                            .build());
                case LIST_BACKUPS ->
                    send(AgentMessage.newBuilder()
                            .setBackups(BackupList.newBuilder()
                                    .setRequestId(message.getListBackups().getRequestId()))
                            .build());
                default -> {}
            }
        }

        private void welcome(Welcome welcome) {
            if (welcomed) {
                return;
            }
            welcomed = true;
            memberLists = new MemberListFilter(FULL_LISTS ? Welcome.getDefaultInstance() : welcome);
            term = welcome.getTerm();
            Duration spread = Duration.ofMillis(welcome.getReconnectSpreadMs());
            backoff.spread(spread);
            patience.spread(spread);
            cancelTimers();
            listener.welcomed();
            every(welcome.getHeartbeatMs(), this::heartbeat);
            every(welcome.getObserveMs(), () -> observe(Observe.getDefaultInstance()));
            observe(Observe.getDefaultInstance());
        }

        private void unanswered() {
            patience.gaveUp();
            backoff.overloaded();
            end();
        }

        private void every(long ms, Runnable task) {
            timers.add(thread.scheduleWithFixedDelay(() -> alone(task), ms, ms, TimeUnit.MILLISECONDS));
        }

        private void heartbeat() {
            sequence++;
            send(AgentMessage.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder().setSequence(sequence))
                    .build());
        }

        private void observe(Observe request) {
            List<String> voters = request.getVoters() ? node.voters() : List.of();
            Observation observation = node.look()
                    .setRequestId(request.getRequestId())
                    .setAt(Timestamp.newBuilder().setSeconds(System.currentTimeMillis() / 1000))
                    .setVotersKnown(!voters.isEmpty())
                    .addAllVoters(voters)
                    .build();
            send(AgentMessage.newBuilder()
                    .setObservation(memberLists.apply(observation))
                    .build());
        }

        @Override
        public void onError(Throwable t) {
            alone(this::end);
        }

        @Override
        public void onCompleted() {
            alone(this::end);
        }

        private void end() {
            if (ended) {
                return;
            }
            ended = true;
            channel.shutdownNow();
            cancelTimers();
            Duration took = Duration.ofNanos(System.nanoTime() - begun);
            if (welcomed) {
                if (took.compareTo(GOOD) > 0) {
                    backoff.reset();
                }
                listener.lost();
            } else {
                listener.failed();
            }
            if (equals(current)) {
                long pause = backoff.next(took).toMillis();
                timers.add(thread.schedule(SimulatedAgent.this::connect, pause, TimeUnit.MILLISECONDS));
            }
        }
    }

    private void cancelTimers() {
        timers.forEach(t -> t.cancel(false));
        timers.clear();
    }
}
