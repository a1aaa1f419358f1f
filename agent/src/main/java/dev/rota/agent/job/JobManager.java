package dev.rota.agent.job;

import dev.rota.agent.action.ActionDispatcher;
import dev.rota.agent.action.account.TestAccount;
import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.compose.ComposeCall;
import dev.rota.agent.action.configuration.ConfigurationSteps;
import dev.rota.agent.action.configuration.SnapshotStore;
import dev.rota.agent.action.observe.ErrorLog;
import dev.rota.agent.action.observe.SystemdUnits;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.job.store.AbortableWork;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.job.store.JobStore;
import dev.rota.agent.job.store.ReplacedDataLock;
import dev.rota.agent.job.store.RolloutHistory;
import dev.rota.agent.job.store.ScriptFiles;
import dev.rota.agent.job.store.StaleModules;
import dev.rota.agent.job.store.TermStore;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.secret.MessageRedactor;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.Outcome;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.EndWait;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.Prefetch;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each step request at most once despite duplicates and crashes. Creates the job directory before work starts and
 * retains the result until the coordinator has committed it.
 */
public final class JobManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobManager.class);
    private static final Set<Phase> BEGIN_A_TURN =
            Set.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.INSTALL, Phase.RELOAD);
    /** The phases that can make the product log errors which then end by themselves. */
    private static final Set<Phase> DISTURB = Set.of(
            Phase.DRAIN,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.RELOAD,
            Phase.START,
            Phase.JOIN,
            Phase.UNDRAIN);
    /** A node's own turn runs one step at a time. The other slots are for steps run on behalf of peers. */
    private static final int MAX_RUNNING = 16;

    private static final int MAX_OPEN = 64;
    private static final Duration RETRY_WRITE = Duration.ofSeconds(1);

    private final StepTargets subjects;
    private volatile String unitsAskedIn = "";
    /** The product's contexts. Their paths and clock apply to every step. */
    private final ContextFactory contexts;

    private final TermStore terms;
    private final JobStore store;
    private final RolloutHistory history;
    private final ActionDispatcher actions = new ActionDispatcher();
    private final Prefetcher prefetcher;
    private final JobListener listener;
    private final BackupStore backups;
    private volatile DrillJob.Sandbox sandbox = DrillJob.Sandbox.NONE;
    private final StaleModules stale;
    private final ErrorLog errors;
    private final ModuleSteps moduleSteps;
    private final ModuleLister modules;
    private final SnapshotStore snapshots;
    private final ConfigurationSteps configuration;
    /** The unacknowledged steps. A running step has an empty result. */
    private final Map<JobId, Optional<StepResult>> open = new TreeMap<>();

    private final Map<JobId, Thread> workers = new TreeMap<>();
    private boolean closed;

    /**
     * Opens the job directories below the data directory, with the default backup retention.
     *
     * @param keepJobs how many acknowledged steps to keep
     */
    public JobManager(ContextFactory contexts, TermStore terms, int keepJobs, JobListener listener) throws IOException {
        this(
                StepTargets.of(contexts),
                terms,
                keepJobs,
                new BackupStore(contexts.places(), BackupStore.DEFAULT_KEEP),
                listener);
    }

    /**
     * Opens the job directories below the data directory.
     *
     * @param keepJobs how many acknowledged steps to keep
     */
    public JobManager(StepTargets subjects, TermStore terms, int keepJobs, BackupStore backups, JobListener listener)
            throws IOException {
        this.subjects = subjects;
        this.contexts = subjects.product();
        this.terms = terms;
        this.store = new JobStore(contexts.places().jobs(), keepJobs);
        this.history = new RolloutHistory(contexts.places(), store);
        this.listener = listener;
        this.backups = backups;
        this.stale = new StaleModules(contexts.places());
        this.errors = new ErrorLog(contexts.places(), contexts.clock());
        this.moduleSteps = new ModuleSteps(stale);
        this.prefetcher = new Prefetcher(actions, contexts.places());
        this.modules = new ModuleLister(subjects, actions, prefetcher, stale);
        this.snapshots = new SnapshotStore(contexts.places());
        this.configuration = new ConfigurationSteps(snapshots);
        subjects.writeFiles();
        KnownSecrets.add(StepSecrets.current(subjects));
    }

    /** Resumes every step that an earlier agent process left unfinished, and locks the replaced data that none of them uses. */
    public synchronized void resume() throws IOException {
        store.sweep();
        prune();
        Set<Path> inUse = new HashSet<>();
        for (Map.Entry<JobId, JobDirectory> e : store.open().entrySet()) {
            JobDirectory directory = e.getValue();
            Optional<StepResult> result = directory.result();
            open.put(e.getKey(), result);
            if (result.isEmpty()) {
                LOG.info("resuming step {}", e.getKey());
                replacedBy(directory).ifPresent(inUse::add);
                start(e.getKey(), directory);
            }
        }
        if (workers.isEmpty()) {
            open.forEach((id, result) -> result.ifPresent(end -> discardFailedBackup(id, store.directory(id), end)));
        }
        ReplacedDataLock.lockAll(contexts.places(), inUse);
    }

    /** Starts or refuses a request, or treats it as a duplicate of a known step. The listener receives the result. */
    public synchronized void run(RunStep order) {
        try {
            Optional<Verdict> refusal = accept(order);
            if (refusal.isPresent()) {
                LOG.warn(
                        "refused step {}: {}",
                        text(order.getId()),
                        refusal.get().message());
                listener.ended(StepResults.refused(
                        order, refusal.get(), contexts.clock().instant()));
            }
        } catch (IOException e) {
            LOG.error("cannot record step {}", text(order.getId()), e);
            Verdict verdict =
                    Verdict.refused(StepCode.IO_ERROR, "the agent cannot write its job directory: " + e.getMessage());
            listener.ended(StepResults.refused(order, verdict, contexts.clock().instant()));
        }
    }

    /** Lets a running step end its wait for a condition, now or later, or a script's command. */
    public synchronized void endWait(EndWait request) throws IOException {
        for (JobId id : workers.keySet()) {
            if (id.wire().equals(request.getId()) && terms.admit(request.getTerm())) {
                new AbortMark(store.directory(id).path()).set(request.getRolloutEnded());
            }
        }
    }

    /** Fetches an artifact that a step may need soon, unless steps are running. */
    public synchronized void prefetch(Prefetch order) throws IOException {
        if (closed || !workers.isEmpty() || !terms.admit(order.getTerm())) {
            return;
        }
        try {
            ArtifactRef artifact = ContextFactory.artifact(order.getArtifact());
            if (mayStage(order)) {
                prefetcher.stage(
                        contexts.recipe().phase(Phase.STAGE, false).orElseThrow(), contexts.step(order.getStage()));
            } else {
                prefetcher.begin(artifact, contexts.prefetch(artifact));
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("cannot prefetch an invalid artifact: {}", e.getMessage());
        }
    }

    /** Nothing would undo a stage that runs outside a rollout. */
    private boolean mayStage(Prefetch order) throws IOException {
        if (!order.getStage().hasArtifact()) {
            return false;
        }
        JobId id = JobId.of(order.getStage().getId());
        return id.phase() == Phase.STAGE
                && contexts.recipe()
                        .phase(Phase.STAGE, false)
                        .filter(phase -> phase.undo().isEmpty())
                        .isPresent()
                && new StepValidator(contexts).refusal(id, order.getStage()).isEmpty();
    }

    private Optional<Verdict> accept(RunStep order) throws IOException {
        JobId id;
        try {
            id = JobId.of(order.getId());
        } catch (IllegalArgumentException e) {
            return Optional.of(Verdict.refused(StepCode.BAD_REQUEST, String.valueOf(e.getMessage())));
        }
        if (closed) {
            return Optional.of(Verdict.refused(StepCode.BUSY, "the agent is stopping"));
        }
        if (!terms.admit(order.getTerm())) {
            return Optional.of(Verdict.refused(
                    StepCode.STALE_TERM,
                    "term " + order.getTerm() + " is stale: this agent has seen term " + terms.highest()));
        }
        JobDirectory directory = store.directory(id);
        if (directory.exists()) {
            if (!directory.isResentBy(order)) {
                return Optional.of(
                        Verdict.refused(
                                StepCode.STEP_CONFLICT,
                                "this agent has already run another step with the id " + id
                                        + "; if the coordinator was restored from a backup, abort the rollout and make a new plan"));
            }
            directory.result().ifPresent(listener::ended);
            return Optional.empty();
        }
        if (open.containsKey(id)) {
            // Its directory was removed under the running agent.
            open.get(id).ifPresent(listener::ended);
            return Optional.empty();
        }
        Optional<Verdict> refusal = id.phase().runsCommand()
                ? CommandJob.refusal(order, subjects.commands())
                : id.phase().copies()
                        ? Optional.empty()
                        : new StepValidator(subjects.of(order.getRecipe(), order.getRecipeDigest())).refusal(id, order);
        if (refusal.isEmpty()) {
            refusal = inProgress(id);
        }
        if (refusal.isEmpty() && workers.size() >= MAX_RUNNING) {
            refusal = Optional.of(Verdict.refused(StepCode.BUSY, MAX_RUNNING + " steps are already running"));
        }
        if (refusal.isPresent()) {
            return refusal;
        }
        directory.create(order);
        history.add(order, contexts.clock().instant());
        LOG.info("accepted step {}, term {}, token {}", id, order.getTerm(), order.getToken());
        open.put(id, Optional.empty());
        start(id, directory);
        return Optional.empty();
    }

    /**
     * Refuses a step while another one runs for the same node. No abort or timeout on the coordinator ends a turn's command. A script's
     * commands are exempt, because an undo must run even beside a stuck step.
     */
    private Optional<Verdict> inProgress(JobId id) throws IOException {
        Optional<JobId> other = open.entrySet().stream()
                .filter(e -> e.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .filter(w -> w.node().equals(id.node()))
                .filter(w -> w.phase() != Phase.RUN && id.phase() != Phase.RUN)
                .findFirst();
        if (other.isEmpty()) {
            return Optional.empty();
        }
        JobId w = other.get();
        OptionalLong group = store.directory(w).group();
        return Optional.of(Verdict.refused(
                StepCode.BUSY,
                w.phase().label() + " of rollout " + w.rollout() + " is still in progress for " + w.node()
                        + "; retry when it has ended, or stop its command on that node"
                        + (group.isPresent() ? " (kill -- -" + group.getAsLong() + ")" : "")));
    }

    private void start(JobId id, JobDirectory directory) {
        Thread worker = DaemonThreads.thread("step " + id, () -> work(id, directory));
        workers.put(id, worker);
        worker.start();
    }

    private void work(JobId id, JobDirectory directory) {
        try {
            StepSecrets secrets = new StepSecrets(subjects, directory);
            StepResult raw = lockReplaced(directory, result(id, directory, secrets));
            StepResult result = new MessageRedactor(secrets.redactor()).redact(raw);
            record(directory, result);
            secrets.end();
            discardFailedBackup(id, directory, result);
            synchronized (this) {
                open.put(id, Optional.of(result));
            }
            LOG.info("step {}: {} {} {}", id, result.getOutcome(), result.getCode(), result.getMessage());
            listener.ended(result);
        } catch (InterruptedException e) {
            LOG.info("step {} will resume when the agent restarts", id);
        } finally {
            synchronized (this) {
                workers.remove(id);
            }
        }
    }

    /** Follows the record of the result, because a step that is resumed needs the files of its earlier actions. */
    private void discardFailedBackup(JobId id, JobDirectory directory, StepResult result) {
        if (id.phase() != Phase.BACKUP || result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE) {
            return;
        }
        try {
            backups.discardIncomplete(contexts.backup(directory.order()));
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("the files of the failed step {} cannot be removed: {}", id, e.toString());
        }
    }

    /** A step that leaves replaced data open fails, so that the product is not started beside it. */
    private StepResult lockReplaced(JobDirectory directory, StepResult result) {
        Optional<Path> replaced = replacedBy(directory);
        try {
            if (replaced.isPresent()) {
                ReplacedDataLock.lock(replaced.get());
            }
        } catch (IOException e) {
            LOG.error("{}", e.getMessage());
            if (result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE) {
                return result.toBuilder()
                        .setOutcome(StepOutcome.STEP_OUTCOME_FAILED)
                        .setCode(StepCode.IO_ERROR.name())
                        .setMessage(String.valueOf(e.getMessage()))
                        .build();
            }
        }
        return result;
    }

    /** Where the step's hop keeps replaced data. Empty if the request is unreadable, which the step itself reports. */
    private Optional<Path> replacedBy(JobDirectory directory) {
        try {
            RunStep order = directory.order();
            return Optional.of(contexts.places()
                    .replaced(ContextFactory.hop(order), order.getId().getNode()));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private StepResult result(JobId id, JobDirectory directory, StepSecrets secrets) throws InterruptedException {
        String token = "";
        try {
            RunStep order = directory.order();
            token = order.getToken();
            secrets.begin();
            JobState.Finished end = execute(id, directory, order, new JobReporter(id, listener, secrets::redactor));
            return StepResults.of(order.getId(), token, end, contexts.clock().instant());
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                // The agent's shutdown interrupts I/O. The step has not failed.
                throw new InterruptedException(e.toString());
            }
            LOG.error("step {} cannot continue", id, e);
            return ended(
                    id,
                    token,
                    StepCode.IO_ERROR,
                    "the agent cannot read or write the step's directory: " + e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("internal error in step {}", id, e);
            return ended(id, token, StepCode.INTERNAL, "internal agent error, see the agent's log: " + e);
        }
    }

    /** Sets where drills run. Call it before any step starts or resumes. */
    public void drillIn(DrillJob.Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    private JobState.Finished execute(JobId id, JobDirectory directory, RunStep order, JobReporter reporter)
            throws IOException, InterruptedException {
        ContextFactory about = subjects.of(order.getRecipe(), order.getRecipeDigest());
        if (id.phase().runsCommand()) {
            ContextFactory timed = about.with(directory.clock(contexts.clock().instant()));
            return new CommandJob(directory, order, timed, actions, reporter).run(id.phase(), subjects.commands());
        }
        if (id.phase() == Phase.DRILL) {
            return new DrillJob(directory, order, about, backups, sandbox, reporter).run();
        }
        if (id.phase().copies()) {
            return new CopyJob(directory, order, about, backups, reporter).run(id.phase());
        }
        Optional<PhaseSpec> spec = ContextFactory.phase(about.recipe(), id, order);
        if (spec.isEmpty() || !order.getRecipeDigest().equals(about.recipe().digest())) {
            String message = "the recipe was changed while the step was in progress; how far it got is unknown";
            return withoutWork(Verdict.failed(StepCode.RECIPE_MISMATCH, message, "", ""));
        }
        Step step = new Step(id.phase(), spec.get(), order, directory, context(about, directory, order), reporter);
        Optional<String> missing = contexts.places().missingBackups();
        if (missing.isPresent() && step.needsBackups()) {
            return withoutWork(Verdict.failed(StepCode.BAD_PATH, missing.get(), "find the backups", ""));
        }
        prefetcher.yieldTo(step.context().artifact());
        // A step that is resumed may have recorded its own backup.
        if (id.phase() == Phase.BACKUP && directory.progress().isEmpty()) {
            backups.discardEarlier(contexts.backup(order));
        }
        makeBackupDirectory(step.context(), step.spec(), contexts.backup(order));
        if (order.getSqlCount() == 0) {
            return runGuarded(step, about);
        }
        // After a restart of the agent, a command may still be reading the files.
        if (directory.progress().isEmpty()) {
            ScriptFiles.writeStatements(order.getSqlList(), about.statements());
        }
        return runner(step, false).run();
    }

    /** A request to run one phase of a recipe. */
    private record Step(
            Phase phase,
            PhaseSpec spec,
            RunStep order,
            JobDirectory directory,
            StepContext context,
            JobReporter reporter) {
        boolean needsBackups() {
            boolean checksForBackup = phase == Phase.CHECK
                    && !order.getUndo()
                    && !order.getValuesOrDefault(Values.HOP_BACKUP, "").isEmpty();
            return checksForBackup
                    || TemplateExpander.uses(spec, Values.BACKUP_DIR)
                    || !order.getBackupSha256().isEmpty()
                    || context.replaced().isPresent();
        }
    }

    private StepContext context(ContextFactory about, JobDirectory directory, RunStep order) throws IOException {
        StepContext context =
                about.with(directory.clock(contexts.clock().instant())).step(order);
        boolean hasKeptConfiguration = (order.getBack() || order.getLastGood())
                && configuration.hasCopy(order.getValuesOrDefault(Values.RELEASE_VERSION, ""));
        return hasKeptConfiguration ? context.with(StepContext.CONFIGURATION_KEPT, "yes") : context;
    }

    /** Runs the actions if the backup is intact, the disk has room, and a product that must be stopped is so. */
    private JobState.Finished runGuarded(Step step, ContextFactory about) throws IOException, InterruptedException {
        RunStep order = step.order();
        Map<String, String> restorable;
        try {
            Progress progress = new Progress(contexts.clock(), step.reporter()::transfer);
            restorable = order.hasCopy()
                    ? AbortableWork.run(
                            step.directory(),
                            order,
                            contexts.clock(),
                            StepCode.IO_ERROR,
                            () -> backups.verified(order, progress))
                    : backups.verified(order, progress);
        } catch (ActionFailure e) {
            return withoutWork(Verdict.failed(e.code(), e.message(), "verify the backup", ""));
        }
        Progress measuring = new Progress(contexts.clock(), step.reporter()::transfer);
        RoomCheck room = new RoomCheck(order, step.phase(), step.context(), measuring);
        Optional<Verdict> noRoom = step.directory().progress().isEmpty() ? room.beforeActions() : Optional.empty();
        if (noRoom.isPresent()) {
            return withoutWork(noRoom.get());
        }
        if (BEGIN_A_TURN.contains(step.phase()) && order.getId().getNode().equals(about.node())) {
            rememberUnits(about.places(), order.getId().getRolloutId());
            errors.beginTurn(order.getId().getRolloutId(), contexts.observation());
        }
        protectTestAccount(step.phase(), order);
        Optional<JobState.Finished> runsOn =
                StoppedNodeGuard.ensure(step.directory(), order, step.spec(), step.context(), actions, step.reporter());
        if (runsOn.isPresent()) {
            return runsOn.get();
        }
        JobState.Finished end = runActions(step);
        if (end.verdict().outcome() != Outcome.DONE) {
            return end;
        }
        Optional<Verdict> failure = room.afterActions();
        if (failure.isEmpty() && step.phase() == Phase.INSTALL) {
            failure = flush(Path.of(
                    step.context().values().text(about.recipe().installation().installed())));
        }
        return failure.isPresent()
                ? new JobState.Finished(failure.get(), end.ledger())
                : recordSuccess(step, end, restorable);
    }

    private void protectTestAccount(Phase phase, RunStep order) throws IOException {
        boolean restores = !order.getValuesOrDefault(Values.HOP_RESTORE, "").isEmpty()
                || (order.getBack() && phase == Phase.RESTORE);
        boolean rejoins = !order.getValuesOrDefault(Values.HOP_REJOIN, "").isEmpty();
        if (restores && phase == Phase.RESTORE) {
            TestAccount.beforeRestore(contexts.places(), contexts.backup(order));
        } else if ((restores || rejoins) && phase == Phase.JOIN) {
            // The node gets data that may be from before its account was made, or may never have had it.
            TestAccount.mayBeLost(contexts.places());
        }
    }

    private JobState.Finished runActions(Step step) throws IOException, InterruptedException {
        RunStep order = step.order();
        JobRunner runner = runner(step, order.getModules() || subjects.isSystem(order.getRecipe()));
        backups.replaced().begin(order, step.context());
        moduleSteps.begin(order, step.phase());
        JobState.Finished end;
        try {
            end = step.spec().on() == PhaseSpec.On.SELF
                    ? new ConfiguredStep(
                                    configuration, step.directory(), order, step.context(), actions, step.reporter())
                            .run(step.phase(), runner)
                    : runner.run();
        } finally {
            moduleSteps.end(order, step.phase());
            if (DISTURB.contains(step.phase())) {
                errors.changed(order.getId().getRolloutId(), contexts.observation());
            }
        }
        Map<String, String> replaced =
                backups.replaced().end(order, step.context(), backups.timeOfRestored(order, step.phase()));
        Map<String, String> clients = ComposeCall.clientFacts(step.phase(), step.context());
        return new JobState.Finished(
                end.verdict(), end.ledger().withWork(0, replaced).withWork(0, clients));
    }

    private JobRunner runner(Step step, boolean takesFacts) {
        long timeoutMs = Integer.toUnsignedLong(step.order().getTimeoutMs());
        Duration timeout = timeoutMs == 0 ? step.spec().within() : Duration.ofMillis(timeoutMs);
        return new JobRunner(
                step.directory(), step.spec(), step.context(), actions, timeout, step.reporter(), takesFacts);
    }

    private JobState.Finished recordSuccess(Step step, JobState.Finished end, Map<String, String> restorable)
            throws IOException, InterruptedException {
        if (step.phase() == Phase.BACKUP) {
            BackupStore.recordMounts(step.context(), contexts.backup(step.order()));
        }
        Map<String, String> facts = end.ledger().facts();
        moduleSteps.done(step.order(), step.phase(), facts);
        Map<String, String> kept =
                backups.done(step.order(), step.phase(), facts, contexts.clock().instant());
        return new JobState.Finished(
                end.verdict(), end.ledger().withWork(0, restorable).withWork(0, kept));
    }

    private JobState.Finished withoutWork(Verdict verdict) {
        return new JobState.Finished(
                verdict, StepMeasurements.begin(contexts.clock().instant()));
    }

    /** Syncs the installed files. A step recorded as done is not repeated, so a power failure must not leave them empty. */
    private static Optional<Verdict> flush(Path installed) throws InterruptedException {
        try {
            if (Files.exists(installed)) {
                FileSystemSync.sync(installed);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Verdict.failed(
                    StepCode.IO_ERROR, String.valueOf(e.getMessage()), "write the release to the disk", ""));
        }
    }

    public StepTargets subjects() {
        return subjects;
    }

    public ModuleLister modules() {
        return modules;
    }

    public SnapshotStore snapshots() {
        return snapshots;
    }

    public StaleModules stale() {
        return stale;
    }

    public ErrorLog errors() {
        return errors;
    }

    /** Answers with the backups, or with the room that a planned one needs. */
    public BackupList list(ListBackups request) throws InterruptedException {
        if (!request.hasRoomFor()) {
            return backups.list(request);
        }
        RunStep order = request.getRoomFor();
        return BackupList.newBuilder()
                .setRequestId(request.getRequestId())
                .setRoom(RoomCheck.planned(subjects.of(order.getRecipe(), order.getRecipeDigest()), order))
                .build();
    }

    public BackupStore backups() {
        return backups;
    }

    /** Creates the backup directory for the recipe's user, if the phase refers to it. */
    private static void makeBackupDirectory(StepContext context, PhaseSpec phase, Path backup) throws IOException {
        if (TemplateExpander.uses(phase, Values.BACKUP_DIR)) {
            DurableFiles.directories(backup.resolveSibling(".").normalize(), DataLayout.BACKUPS_OF_A_HOP);
            DurableFiles.directories(backup);
            context.user().give(backup);
        }
    }

    private StepResult ended(JobId id, String token, StepCode code, String message) {
        JobState.Finished end = withoutWork(Verdict.failed(code, message, "", ""));
        return StepResults.of(id.wire(), token, end, contexts.clock().instant());
    }

    /** Retries until the result is on disk. Reporting it earlier would let the step run again after a crash. */
    private static void record(JobDirectory directory, StepResult result) throws InterruptedException {
        while (true) {
            try {
                directory.finish(result);
                return;
            } catch (IOException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException("the agent is shutting down");
                }
                LOG.error("cannot write the result of {}: {}; trying again", directory.path(), e.toString());
                Thread.sleep(RETRY_WRITE.toMillis());
            }
        }
    }

    /** Records that the coordinator has committed a result, so that it is not sent again. */
    public synchronized void acknowledge(StepId wire) throws IOException {
        JobId id;
        try {
            id = JobId.of(wire);
        } catch (IllegalArgumentException e) {
            LOG.warn("acknowledgement of an invalid step: {}", e.getMessage());
            return;
        }
        Optional<StepResult> result = open.getOrDefault(id, Optional.empty());
        if (result.isPresent()) {
            store.acknowledge(id);
            open.remove(id);
            prune();
        }
    }

    private void prune() throws IOException {
        try {
            history.save();
        } catch (IOException e) {
            // A full disk must not stop the agent. The job directories still record the number.
            LOG.warn("old job directories are kept: cannot record the highest rollout number: {}", e.toString());
            return;
        }
        store.prune();
    }

    /** This agent's step history, which a coordinator compares with its journal. */
    public synchronized StepHistory history() {
        return history.toWire(contexts.clock().instant());
    }

    public synchronized boolean busy() {
        return !workers.isEmpty();
    }

    /** Results that are not acknowledged yet. */
    public synchronized List<StepResult> unacknowledged() {
        return open.values().stream().flatMap(Optional::stream).toList();
    }

    /** Steps whose result is not acknowledged yet, running or ended; at most 64. */
    public synchronized List<StepId> open() {
        return open.keySet().stream().map(JobId::wire).limit(MAX_OPEN).toList();
    }

    /** Abandons the running steps without waiting. Their commands keep running, and the steps resume after a restart. */
    @Override
    public void close() {
        List<Thread> running;
        synchronized (this) {
            closed = true;
            prefetcher.stop();
            running = new ArrayList<>(workers.values());
        }
        running.forEach(Thread::interrupt);
    }

    private static String text(StepId id) {
        return id.getRolloutId() + " " + id.getNode() + " " + id.getPhase() + " " + id.getAttempt();
    }

    /** A host without systemd has no record that would keep each step from asking again. */
    private void rememberUnits(DataLayout places, String rollout) throws IOException, InterruptedException {
        if (SystemdUnits.booted() || !rollout.equals(unitsAskedIn)) {
            new SystemdUnits(places).remember(rollout);
            unitsAskedIn = rollout;
        }
    }
}
