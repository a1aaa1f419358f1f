package dev.rota.agent.link;

import com.google.protobuf.Timestamp;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.file.RememberedValue;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobListener;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.rehearsal.RehearsalManager;
import dev.rota.agent.job.replaced.ReplacedDataRequests;
import dev.rota.agent.job.store.RevokedNodes;
import dev.rota.agent.job.store.TermStore;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.KnownCoordinators;
import dev.rota.internal.Predecessor;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorAddresses;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.Welcome;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the connection to the leader, passes step requests to {@code JobManager} and sends reports. One thread
 * handles all messages; steps and observations run on other threads.
 */
public final class CoordinatorLink implements JobListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLink.class);
    private static final Duration RESEND_EVERY = Duration.ofSeconds(3);
    /** A connection that lasts this long counts as stable, and resets the backoff. */
    private static final Duration GOOD = Duration.ofSeconds(5);

    private static final int MAX_QUEUED_PROGRESS = 64;

    private final AgentIdentity identity;
    private final ChannelFactory channels;
    private final TermStore terms;
    private final ScheduledExecutorService thread;
    private final KnownCoordinators coordinators;
    private final CoordinatorSelector route;
    private final FailoverProbe failover;
    private final SilenceTimeout patience = new SilenceTimeout(System::nanoTime);
    private final RejectionLog refusals;
    private final CoordinatorArtifacts artifacts = new CoordinatorArtifacts();
    private final AtomicInteger queuedProgress = new AtomicInteger();
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();

    private @Nullable JobManager jobs;
    private @Nullable RehearsalManager rehearsals;
    private @Nullable TestAccountRequests testAccounts;
    private @Nullable ReplacedDataRequests replacedData;
    private @Nullable ObservationQueue observations;
    private Executor lists = Runnable::run;
    private @Nullable LinkSession session;
    private volatile boolean welcomed;
    private MemberListFilter memberLists = new MemberListFilter(Welcome.getDefaultInstance());
    private boolean closed;
    private Clock clock = Clock.systemUTC();
    private long sequence;
    private long heartbeatNanos;
    private long roundTripMs;
    private long connectedNanos;

    /**
     * Creates a link without starting it.
     *
     * @param thread a single thread that belongs to this link
     */
    public CoordinatorLink(
            AgentIdentity identity,
            KnownCoordinators coordinators,
            ChannelFactory channels,
            TermStore terms,
            ScheduledExecutorService thread,
            RandomGenerator random) {
        this.identity = identity;
        this.channels = channels;
        this.terms = terms;
        this.thread = thread;
        this.route = new CoordinatorSelector(coordinators, new Backoff(random));
        this.refusals = new RejectionLog(identity.node(), coordinators.all().size(), System::nanoTime);
        this.coordinators = coordinators;
        this.failover = new FailoverProbe(coordinators, channels, System::nanoTime);
    }

    public boolean connected() {
        return welcomed;
    }

    /** Artifacts from the coordinator this link is connected to. */
    public ArtifactSource artifacts() {
        return artifacts;
    }

    /** Starts connecting in the background. The factory of the rehearsal manager receives the message sender. */
    public void start(
            JobManager steps,
            ContextFactory contexts,
            Function<Consumer<AgentMessage>, RehearsalManager> manager,
            TestAccountRequests accounts,
            ExecutorService pool,
            Clock time) {
        onThread(() -> {
            rehearsals = manager.apply(this::sendIfWelcomed);
            testAccounts = accounts;
            replacedData = new ReplacedDataRequests(contexts, steps.backups());
            clock = time;
            jobs = steps;
            observations = new ObservationQueue(
                    contexts,
                    steps.stale(),
                    new ConfigurationMonitor(steps.snapshots()),
                    steps.errors(),
                    pool,
                    this::onThread,
                    this::send,
                    time);
            lists = pool;
            connect();
        });
    }

    @Override
    public void ended(StepResult result) {
        onThread(() -> Optional.ofNullable(observations).ifPresent(queue -> queue.stepEnded(result.getId())));
        sendIfWelcomed(AgentMessage.newBuilder().setResult(result).build());
    }

    private void sendIfWelcomed(AgentMessage message) {
        onThread(() -> {
            if (welcomed) {
                send(message);
            }
        });
    }

    @Override
    public void progress(StepProgress progress) {
        if (queuedProgress.incrementAndGet() > MAX_QUEUED_PROGRESS) {
            queuedProgress.decrementAndGet();
            return;
        }
        onThread(() -> {
            queuedProgress.decrementAndGet();
            LinkSession current = session;
            if (welcomed && current != null) {
                current.sendIfReady(
                        AgentMessage.newBuilder().setProgress(progress).build());
            }
        });
    }

    private void onThread(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.error("internal error in the coordinator connection", e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the link is closed", e);
        }
    }

    private void connect() {
        if (closed) {
            return;
        }
        String coordinator = route.current();
        welcomed = false;
        connectedNanos = System.nanoTime();
        try {
            ManagedChannel channel = channels.open(coordinator, this::onThread);
            LinkSession fresh = new LinkSession(channel, new Events(coordinator));
            session = fresh;
            fresh.open();
            fresh.send(hello());
            patience.begin();
            Duration limit = patience.welcomeLimit();
            timer(() -> giveUp(fresh, "no welcome within " + limit.toSeconds() + "s"), limit);
        } catch (IOException e) {
            LOG.warn("cannot connect to {}: {}", coordinator, e.getMessage());
            reconnect(Optional.empty());
        }
    }

    private void giveUp(LinkSession silent, String why) {
        patience.gaveUp();
        route.overloaded();
        silent.end(why);
    }

    private AgentMessage hello() {
        Hello.Builder hello = Hello.newBuilder()
                .setNode(identity.node())
                .setAgentVersion(identity.agentVersion())
                .setRecipe(identity.recipe())
                .setRecipeDigest(identity.recipeDigest())
                .setHighestTerm(terms.highest())
                .setBootId(identity.bootId())
                .setInstance(identity.instance());
        if (jobs != null) {
            hello.addAllRecipeRevisions(jobs.subjects().digests());
            hello.addAllOpenSteps(jobs.open())
                    .setHistory(jobs.history())
                    .setRevocations(
                            RevokedNodes.read(jobs.subjects().product().places().revocations()))
                    .setCopiesBackups(jobs.backups().copies().isPresent());
            jobs.subjects()
                    .commands()
                    .forEach((name, command) -> hello.addCommandsBuilder()
                            .setName(name)
                            .setTimeoutMs(Math.toIntExact(command.timeout().toMillis()))
                            .setRepeatable(command.repeatable()));
        }
        return AgentMessage.newBuilder().setHello(hello).build();
    }

    /** Reconnects to the leader if one was named, otherwise to the next coordinator. */
    private void reconnect(Optional<String> leader) {
        artifacts.use(Optional.empty());
        timers.forEach(t -> t.cancel(false));
        timers.clear();
        session = null;
        Duration took = Duration.ofNanos(System.nanoTime() - connectedNanos);
        if (welcomed && took.compareTo(GOOD) > 0) {
            route.good();
        }
        welcomed = false;
        Duration wait = route.ended(leader, took);
        if (!closed) {
            timer(this::connect, refusals.pause().orElse(wait));
        }
    }

    private final class Events implements LinkSession.Events {
        private final String coordinator;

        Events(String coordinator) {
            this.coordinator = coordinator;
        }

        @Override
        public void message(LinkSession from, CoordinatorMessage message) {
            patience.heard();
            try {
                CoordinatorLink.this.message(from, coordinator, message);
            } catch (IOException e) {
                LOG.error("cannot record a message from {}", coordinator, e);
                from.end("the agent cannot write to its data directory");
            }
        }

        @Override
        public void ended(LinkSession from, Status.Code code, String why, Optional<String> leader) {
            if (refusals.ended(coordinator, code, why, leader)) {
                LOG.debug("not connected to {}: {}", coordinator, why);
            } else if (welcomed) {
                LOG.warn("connection to {} lost: {}", coordinator, why);
            } else {
                LOG.info("not connected to {}: {}", coordinator, why);
            }
            if (from.equals(session)) {
                reconnect(leader);
            }
        }
    }

    private void message(LinkSession from, String coordinator, CoordinatorMessage message) throws IOException {
        JobManager steps = jobs;
        ObservationQueue looks = observations;
        RehearsalManager copies = rehearsals;
        if (steps == null || looks == null || copies == null) {
            return;
        }
        switch (message.getBodyCase()) {
            case WELCOME -> {
                welcome(from, coordinator, message.getWelcome(), steps, looks);
                copies.resend();
            }
            case RUN_STEP -> {
                Optional.ofNullable(observations).ifPresent(queue -> queue.stepRequested(message.getRunStep()));
                steps.run(message.getRunStep());
                if (steps.busy()) {
                    copies.interrupt(
                            "a step of rollout " + message.getRunStep().getId().getRolloutId() + " began on this node");
                }
            }
            case REHEARSE -> copies.rehearse(message.getRehearse());
            case CANCEL_REHEARSAL -> copies.cancel(message.getCancelRehearsal());
            case COORDINATORS -> learn(message.getCoordinators());
            case END_WAIT -> steps.endWait(message.getEndWait());
            case PREFETCH -> steps.prefetch(message.getPrefetch());
            case RESULT_ACK -> steps.acknowledge(message.getResultAck().getId());
            case OBSERVE -> {
                RememberedValue.write(
                        steps.subjects().product().places().role(),
                        message.getObserve().getRole());
                looks.use(steps.subjects()
                        .of(identity.recipe(), message.getObserve().getRecipeDigest()));
                looks.request(message.getObserve());
            }
            case LIST_BACKUPS ->
                list(() -> AgentMessage.newBuilder()
                        .setBackups(steps.list(message.getListBackups()))
                        .build());
            case LIST_MODULES ->
                list(() -> AgentMessage.newBuilder()
                        .setModules(steps.modules().list(message.getListModules()))
                        .build());
            case CHANGE_TEST_ACCOUNT -> {
                TestAccountRequests accounts = Objects.requireNonNull(testAccounts);
                if (terms.admit(message.getChangeTestAccount().getTerm())) {
                    list(() -> AgentMessage.newBuilder()
                            .setTestAccount(accounts.answer(message.getChangeTestAccount()))
                            .build());
                }
            }
            case USE_REPLACED_DATA -> {
                ReplacedDataRequests requests = Objects.requireNonNull(replacedData);
                if (terms.admit(message.getUseReplacedData().getTerm())) {
                    list(() -> AgentMessage.newBuilder()
                            .setReplacedData(requests.answer(message.getUseReplacedData()))
                            .build());
                }
            }
            case HEARTBEAT_ACK -> {
                if (message.getHeartbeatAck().getSequence() == sequence) {
                    roundTripMs = (System.nanoTime() - heartbeatNanos) / 1_000_000;
                }
                if (!terms.admit(message.getHeartbeatAck().getTerm())) {
                    from.end("its term " + message.getHeartbeatAck().getTerm() + " is stale");
                } else if (message.getHeartbeatAck().hasRevocations()) {
                    RevokedNodes.add(
                            steps.subjects().product().places().revocations(),
                            message.getHeartbeatAck().getRevocations());
                }
            }
            case BODY_NOT_SET -> LOG.debug("{} sent a message this version does not know", coordinator);
        }
    }

    private void welcome(
            LinkSession from, String coordinator, Welcome welcome, JobManager steps, ObservationQueue looks)
            throws IOException {
        if (Predecessor.isNewerThan(welcome.getCoordinatorVersion())) {
            from.end(Predecessor.refusal("the coordinator"));
            return;
        }
        if (!terms.admit(welcome.getTerm())) {
            from.end("its term " + welcome.getTerm() + " is stale: this agent has seen term " + terms.highest());
            return;
        }
        LOG.info("connected to {}, term {}", coordinator, welcome.getTerm());
        timers.forEach(t -> t.cancel(false));
        timers.clear();
        welcomed = true;
        memberLists = new MemberListFilter(welcome);
        refusals.welcomed();
        if (welcome.hasCoordinators()) {
            learn(welcome.getCoordinators());
        } else {
            failover.reset("");
        }
        Duration spread = Duration.ofMillis(Integer.toUnsignedLong(welcome.getReconnectSpreadMs()));
        route.spread(spread);
        patience.spread(spread);
        artifacts.use(Optional.of(from.channel()));
        long heartbeatMs = Math.max(100, Integer.toUnsignedLong(welcome.getHeartbeatMs()));
        long observeMs = Math.max(500, Integer.toUnsignedLong(welcome.getObserveMs()));
        every(heartbeatMs, () -> heartbeat(from));
        every(
                Math.min(heartbeatMs, SilenceTimeout.LOOK_EVERY.toMillis()),
                () -> patience.lost().ifPresent(why -> giveUp(from, why)));
        every(observeMs, () -> looks.request(Observe.getDefaultInstance()));
        every(RESEND_EVERY.toMillis(), () -> resend(steps));
        resend(steps);
        looks.request(Observe.getDefaultInstance());
    }

    private void learn(CoordinatorAddresses announced) {
        failover.reset(announced.getLeader());
        try {
            coordinators.learn(announced.getAddressesList());
        } catch (IOException e) {
            LOG.warn("the coordinators' addresses will not survive a restart: {}", e.toString());
        }
    }

    private interface Listing {
        AgentMessage list() throws InterruptedException;
    }

    private void list(Listing listing) {
        lists.execute(() -> {
            try {
                sendIfWelcomed(listing.list());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void heartbeat(LinkSession to) {
        patience.asked();
        sequence++;
        heartbeatNanos = System.nanoTime();
        Instant now = clock.instant();
        to.send(AgentMessage.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder()
                        .setSequence(sequence)
                        .setAt(Timestamp.newBuilder()
                                .setSeconds(now.getEpochSecond())
                                .setNanos(now.getNano()))
                        .setRoundTripMs((int) roundTripMs)
                        .setOtherCoordinatorsUnreachable(failover.unreachable()))
                .build());
        failover.poll(task -> DaemonThreads.start("failover-probe", task));
    }

    private void resend(JobManager steps) {
        for (StepResult result : steps.unacknowledged()) {
            send(AgentMessage.newBuilder().setResult(result).build());
        }
    }

    private void send(Observation observation) {
        if (welcomed) {
            send(AgentMessage.newBuilder()
                    .setObservation(memberLists.apply(observation))
                    .build());
        }
    }

    private void send(AgentMessage message) {
        LinkSession current = session;
        if (current != null) {
            current.send(message);
        }
    }

    private void timer(Runnable task, Duration delay) {
        if (thread.isShutdown()) {
            return;
        }
        timers.add(thread.schedule(() -> onThread(task), delay.toMillis(), TimeUnit.MILLISECONDS));
    }

    private void every(long ms, Runnable task) {
        timers.add(thread.scheduleWithFixedDelay(() -> onThread(task), ms, ms, TimeUnit.MILLISECONDS));
    }

    /** Closes the connection without affecting running steps. */
    @Override
    public void close() {
        onThread(() -> disconnect("the agent is stopping"));
        thread.shutdown();
    }

    /** Disconnects permanently unless a step is running. No step can start between the check and the disconnect. */
    public CompletableFuture<Boolean> disconnectIfIdle() {
        CompletableFuture<Boolean> idle = new CompletableFuture<>();
        onThread(() -> {
            boolean busy = jobs != null && jobs.busy();
            try {
                if (!busy) {
                    disconnect("the agent is reloading its configuration");
                }
            } finally {
                idle.complete(!busy);
            }
        });
        return idle;
    }

    private void disconnect(String why) {
        closed = true;
        if (rehearsals != null) {
            rehearsals.interrupt(why);
        }
        LinkSession current = session;
        if (current != null) {
            current.end(why);
        }
    }
}
