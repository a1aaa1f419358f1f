package dev.rota.coordinator.sim;

import com.google.protobuf.Timestamp;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.port.AgentEvents;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.EndWait;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * An agent: its memory of jobs and of the highest term survives a crash, and so do the commands it has started; results are sent
 * until acknowledged, orders of an older term refused.
 */
public final class Agent {
    private static final int RESEND_MS = 3_000;
    private static final int REHEARSAL_MS = 4_000;
    static final int GRACE_MS = 36_000;
    /** What a step of a slow product takes at least. */
    static final int SLOW_MS = 2_000;

    /** What the agent has on disk about a step. */
    private static final class Job {
        private final StepKey key;
        private final RunStep order;
        private final long startedMs;
        private Optional<StepResult> result = Optional.empty();
        private boolean commandStarted;
        private boolean performed;
        private boolean killed;
        private boolean acknowledged;
        private boolean timed;

        /** Since when its work is done and it only waits for a condition. */
        private OptionalLong waitsSinceMs = OptionalLong.empty();

        private int toLose;

        private Job(StepKey key, RunStep order, long startedMs) {
            this.key = key;
            this.order = order;
            this.startedMs = startedMs;
        }

        private int within() {
            return order.getTimeoutMs();
        }
    }

    private final String node;
    private final Site site;
    private final NodeModel model;
    private final AgentLink link;
    private final SortedMap<String, Job> jobs = new TreeMap<>();
    private final StepHistory.Builder history = StepHistory.newBuilder();
    private long highestTerm;
    private boolean up = true;
    /** Keeps the agent down until {@link #start}. */
    private boolean stopped;

    private String instance;
    private int boots;
    private long emptiedMs;

    Agent(String node, Site site, NodeModel model) {
        this.model = model;
        this.instance = site.newInstance();
        this.node = node;
        this.site = site;
        this.link = new AgentLink(site, this);
        this.emptiedMs = site.schedule().nowMs();
    }

    String node() {
        return node;
    }

    long highestTerm() {
        return highestTerm;
    }

    AgentLink link() {
        return link;
    }

    public boolean up() {
        return up;
    }

    Hello hello() {
        Hello.Builder hello = model.hello()
                .setNode(node)
                .setInstance(instance)
                .addAllOpenSteps(jobs.values().stream()
                        .filter(j -> !j.acknowledged)
                        .map(j -> j.order.getId())
                        .toList())
                .setHighestTerm(site.planted(Plant.NO_FENCING) ? 1 : highestTerm);
        boolean silent = site.planted(Plant.HISTORY_NOT_REPORTED)
                || site.planted(Plant.TOKEN_NOT_COMPARED)
                || site.planted(Plant.AGENTS_WITHOUT_TOKENS);
        StepHistory.Builder reported = history.clone();
        if (history.getStepsCount() == 0) {
            reported.setEmptyForMs((int) Math.min(site.schedule().nowMs() - emptiedMs, Integer.MAX_VALUE));
        }
        return (silent ? hello : hello.setHistory(reported)).build();
    }

    private void remember(RunStep order) {
        long number = RolloutNumbers.of(order.getId().getRolloutId());
        if (number > history.getHighestRollout()) {
            history.setHighestRollout(number).clearSteps();
        }
        history.addSteps(AcceptedStep.newBuilder().setId(order.getId()).setToken(order.getToken()));
    }

    /** Whether the term is not over. */
    boolean admit(long term) {
        if (term < highestTerm) {
            return site.planted(Plant.NO_FENCING);
        }
        highestTerm = term;
        return true;
    }

    /** A message of a coordinator arrives. */
    void receive(CoordinatorMessage message) {
        if (!up) {
            return;
        }
        switch (message.getBodyCase()) {
            case RUN_STEP ->
                order(
                        site.planted(Plant.AGENTS_WITHOUT_TOKENS)
                                ? message.getRunStep().toBuilder().clearToken().build()
                                : message.getRunStep());
            case PREFETCH, CANCEL_REHEARSAL -> {}
            case END_WAIT -> endWait(message.getEndWait());
            case RESULT_ACK -> acknowledged(message.getResultAck().getId());
            case OBSERVE -> answer(() -> model.observe(message.getObserve()), (to, o) -> to.observation(node, o));
            case LIST_MODULES ->
                answer(() -> model.modules(message.getListModules()), (to, list) -> to.modules(node, list));
            case LIST_BACKUPS ->
                answer(() -> model.backups(message.getListBackups()), (to, list) -> to.backups(node, list));
            case CHANGE_TEST_ACCOUNT ->
                answer(
                        () -> model.testAccount(message.getChangeTestAccount()),
                        (to, result) -> to.testAccount(node, result));
            case USE_REPLACED_DATA ->
                answer(
                        () -> model.useReplacedData(message.getUseReplacedData()),
                        (to, result) -> to.replacedData(node, result));
            case REHEARSE ->
                later(
                        REHEARSAL_MS,
                        () -> answer(
                                () -> model.rehearse(message.getRehearse()), (to, r) -> to.rehearsalResult(node, r)));
            default -> throw new IllegalArgumentException(message.toString());
        }
    }

    private void endWait(EndWait request) {
        Job job = jobs.get(StepCodec.key(request.getId()).toString());
        long now = site.schedule().nowMs();
        if (job == null || !admit(request.getTerm())) {
            return;
        }
        endCommands(job.order::equals);
        boolean copies = job.key.phase() == Phase.COPY && job.waitsSinceMs.isPresent();
        if (copies || now - job.waitsSinceMs.orElse(now) >= (request.getRolloutEnded() ? 10_000 : 30_000)) {
            finish(
                    job,
                    Results.of(job.key, StepOutcome.STEP_OUTCOME_FAILED, "the abort ended the wait").toBuilder()
                            .setCode("ABORTED")
                            .build());
        }
    }

    /** Kills the running commands of scripts that match. */
    public void endCommands(Predicate<RunStep> which) {
        for (Job job : jobs.values()) {
            if (job.key.phase() == Phase.RUN && job.result.isEmpty() && which.test(job.order)) {
                job.killed = true;
                finish(
                        job,
                        Results.of(job.key, StepOutcome.STEP_OUTCOME_FAILED, "it was aborted").toBuilder()
                                .setCode("ABORTED")
                                .build());
            }
        }
    }

    public boolean busy() {
        return jobs.values().stream().anyMatch(job -> job.result.isEmpty());
    }

    /** Reads the node a little later, and sends what it read. */
    private <T> void answer(Supplier<T> read, BiConsumer<AgentEvents, T> deliver) {
        later(1 + site.schedule().random(150), () -> {
            if (up) {
                T answer = read.get();
                toCoordinator(c -> deliver.accept(c.host.coordinator().agentEvents(), answer));
            }
        });
    }

    /** Sends an observation that nobody asked for. */
    public void report() {
        answer(() -> model.observe(Observe.getDefaultInstance()), (to, o) -> to.observation(node, o));
    }

    private void order(RunStep order) {
        StepKey key = StepCodec.key(order.getId());
        if (!admit(order.getTerm())) {
            site.trace(() -> node + " refuses " + key + " of term " + order.getTerm());
            refuse(order, "STALE_TERM");
            return;
        }
        Job known = jobs.get(key.toString());
        if (known != null) {
            if (known.order.getToken().equals(order.getToken()) || site.planted(Plant.TOKEN_NOT_COMPARED)) {
                known.result.ifPresent(r ->
                        tell(known, r.toBuilder().setToken(order.getToken()).build()));
            } else {
                refuse(order, "STEP_CONFLICT");
            }
            return;
        }
        Fault fault = site.chaos().of(key);
        if (fault == Fault.REFUSED) {
            refuse(order, key.phase() == Phase.RUN ? "IO_ERROR" : "DISK_FULL");
            return;
        }
        model.begins(order);
        if (key.phase() != Phase.RUN) {
            remember(order);
        }
        Job job = new Job(key, order, site.schedule().nowMs());
        jobs.put(key.toString(), job);
        site.trace(() -> node + " begins " + key + (fault == Fault.NONE ? "" : " " + fault));
        begin(job, fault);
    }

    private void refuse(RunStep order, String code) {
        StepKey key = StepCodec.key(order.getId());
        StepResult refusal = Results.of(key, StepOutcome.STEP_OUTCOME_REFUSED, "refused").toBuilder()
                .setCode(code)
                .setToken(order.getToken())
                .build();
        toCoordinator(c -> c.host.coordinator().agentEvents().result(node, refusal));
    }

    private void begin(Job job, Fault fault) {
        int took = (site.slow() ? SLOW_MS : 200) + site.schedule().random(2_000);
        switch (fault) {
            case AGENT_CRASHES_BEFORE_EFFECT -> later(took, () -> crash(2_000));
            case AGENT_GONE_BEFORE_EFFECT -> later(took, () -> crash(job.within() + GRACE_MS));
            default -> {
                job.commandStarted = true;
                int boot = boots;
                later(took, () -> {
                    if (boot == boots && !job.killed) {
                        command(job, fault, job.within() - took);
                    }
                });
            }
        }
    }

    private void command(Job job, Fault fault, int leftMs) {
        boolean never = fault == Fault.FAILS_BEFORE_EFFECT
                || fault == Fault.TIMES_OUT_BEFORE_EFFECT
                || fault == Fault.CLAIMS_EFFECT
                || fault == Fault.HALF_DONE;
        String error = never ? "" : perform(job);
        StepResult done = Results.ended(job.key, error);
        switch (fault) {
            case HALF_DONE -> {
                model.breaksOff(job.order);
                finish(job, Results.of(job.key, StepOutcome.STEP_OUTCOME_FAILED, "exit 1"));
            }
            case FAILS_BEFORE_EFFECT, FAILS_AFTER_EFFECT ->
                finish(job, Results.of(job.key, StepOutcome.STEP_OUTCOME_FAILED, "exit 1"));
            case TIMES_OUT_BEFORE_EFFECT, TIMES_OUT_AFTER_EFFECT -> {
                job.waitsSinceMs = never
                        ? OptionalLong.empty()
                        : OptionalLong.of(site.schedule().nowMs());
                later(leftMs, () -> {
                    if (!job.killed && (never || job.result.isEmpty())) {
                        finish(job, Results.of(job.key, StepOutcome.STEP_OUTCOME_TIMED_OUT, "still running"));
                    }
                });
            }
            case AGENT_CRASHES_AFTER_EFFECT -> {
                crash(2_000);
                finish(job, done);
            }
            case AGENT_GONE_AFTER_EFFECT -> {
                crash(leftMs + GRACE_MS);
                finish(job, done);
            }
            case ANSWER_LOST -> {
                job.toLose = 2;
                finish(job, done);
            }
            case ANSWER_LATE -> later(leftMs + GRACE_MS, () -> finish(job, done));
            default -> finish(job, done);
        }
    }

    private String perform(Job job) {
        job.performed = true;
        String error = model.perform(job.order);
        site.trace(() -> node + " performs " + job.key + " " + error);
        return error;
    }

    private void finish(Job job, StepResult result) {
        job.waitsSinceMs = OptionalLong.empty();
        Timestamp started = TimeCodec.timestamp(Situation.T0.plusMillis(job.startedMs));
        job.result = Optional.of(model.ends(job.order, result).toBuilder()
                .setToken(job.order.getToken())
                .setStartedAt(started)
                .setFinishedAt(TimeCodec.timestamp(site.schedule().now()))
                .build());
        send(job);
    }

    /** Sends all results that were not acknowledged. */
    void welcomed() {
        List.copyOf(jobs.values()).forEach(this::send);
        if (model.reportsUnasked()) {
            report();
        }
    }

    /** Sends the result, and again until it is acknowledged. */
    private void send(Job job) {
        if (!up || job.result.isEmpty() || job.acknowledged || !jobs.containsValue(job)) {
            return;
        }
        tell(job, job.result.get());
        if (job.toLose > 0) {
            job.toLose--;
            link.session().ifPresent(c -> c.breaks(0));
        }
        if (!job.timed) {
            job.timed = true;
            later(RESEND_MS, () -> {
                job.timed = false;
                send(job);
            });
        }
    }

    private void tell(Job job, StepResult result) {
        toCoordinator(c -> {
            c.host.coordinator().agentEvents().result(node, result);
            if (site.planted(Plant.ACKNOWLEDGES_EARLY)) {
                c.toAgent(() -> acknowledged(result.getId()));
            }
            if (site.chaos().of(job.key) == Fault.ANSWER_DUPLICATED && site.once(Fault.ANSWER_DUPLICATED, job.key)) {
                c.breaks(0);
            }
        });
    }

    private interface Arrival {
        void at(Connection c);
    }

    private void toCoordinator(Arrival arrival) {
        link.session().ifPresent(c -> c.toHost(() -> arrival.at(c)));
    }

    private void acknowledged(StepId id) {
        StepKey key = StepCodec.key(id);
        Job job = jobs.get(key.toString());
        if (job != null && job.result.isPresent() && !job.acknowledged) {
            job.acknowledged = true;
            model.acknowledged(job.result.get());
        }
    }

    /** Ends the agent's process until {@link #start}; its commands go on. */
    public void stop() {
        stopped = true;
        crash(0);
    }

    public void start() {
        stopped = false;
        restart();
    }

    /** The host loses power: the agent stops, and the commands in progress break off. */
    public void powerOff() {
        stop();
        boots++;
        for (Job job : jobs.values()) {
            if (job.commandStarted && !job.performed && job.result.isEmpty()) {
                model.breaksOff(job.order);
                finish(
                        job,
                        Results.of(job.key, StepOutcome.STEP_OUTCOME_FAILED, "the command was lost").toBuilder()
                                .setCode("COMMAND_LOST")
                                .build());
            }
        }
    }

    /** The agent comes back with an empty data directory; its commands go on. */
    public void loseJobs() {
        crash(2_000);
        jobs.clear();
        history.clear();
        highestTerm = 0;
        emptiedMs = site.schedule().nowMs();
        instance = site.newInstance();
    }

    /** Copies the data directory of an agent that is not busy. The result puts the copy back while the host is off. */
    public Runnable snapshot() {
        SortedMap<String, Job> savedJobs = new TreeMap<>(jobs);
        StepHistory savedHistory = history.build();
        long term = highestTerm;
        long emptied = emptiedMs;
        String savedInstance = instance;
        return () -> {
            jobs.clear();
            jobs.putAll(savedJobs);
            history.clear().mergeFrom(savedHistory);
            highestTerm = term;
            emptiedMs = emptied;
            instance = savedInstance;
        };
    }

    public void crash(int forMs) {
        if (!up) {
            return;
        }
        site.trace(() -> node + " agent crashes for " + forMs);
        up = false;
        link.close();
        if (site.planted(Plant.FORGETFUL_AGENT)) {
            jobs.clear();
        }
        later(forMs, this::restart);
    }

    private void restart() {
        if (up || stopped) {
            return;
        }
        site.trace(() -> node + " agent restarts");
        up = true;
        new ArrayList<>(jobs.values()).forEach(this::resume);
        link.connect();
    }

    private void resume(Job job) {
        if (job.result.isEmpty() && !job.commandStarted) {
            job.commandStarted = true;
            boolean overdue = site.schedule().nowMs() - job.startedMs > job.within() - 1_000;
            int boot = boots;
            later(300, () -> {
                if (boot != boots) {
                    return;
                }
                StepResult end = overdue
                        ? Results.of(job.key, StepOutcome.STEP_OUTCOME_TIMED_OUT, "the agent was gone")
                        : Results.ended(job.key, perform(job));
                finish(job, end);
            });
        }
    }

    private void later(int ms, Runnable what) {
        site.schedule().in(Math.max(0, ms), what);
    }
}
