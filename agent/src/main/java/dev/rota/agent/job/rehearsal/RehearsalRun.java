package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.exec.sandbox.IsolationProbe;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.exec.sandbox.Sandbox;
import dev.rota.agent.exec.sandbox.Supervisor;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.secret.MessageRedactor;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One rehearsal, from the creation of its scratch directory to the removal. */
public final class RehearsalRun {
    private static final Logger LOG = LoggerFactory.getLogger(RehearsalRun.class);
    private static final int MAX_HOPS = 100;
    private static final int MAX_MESSAGE = 2_000;
    private static final int MAX_OUTPUT = 8_192;
    private static final int MAX_LINES = 20;
    private static final int MAX_LINE = 500;
    private static final String REQUIREMENTS = "; it needs bubblewrap, iproute2, util-linux and overlayfs, and an agent"
            + " that is root or may create user namespaces";

    private final Rehearse order;
    private final ContextFactory contexts;
    private final Experiment experiment;
    private final RehearsalSettings settings;
    private final RehearsalListener listener;
    private final RehearsalResult.Builder result = RehearsalResult.newBuilder();

    private @Nullable Thread interruptible;
    private @Nullable RehearsalFailure aborted;

    public RehearsalRun(
            Rehearse order,
            ContextFactory contexts,
            ArtifactSource source,
            RehearsalSettings settings,
            RehearsalListener listener) {
        this(order, contexts, new Experiment.Upgrade(contexts, source), settings, listener);
    }

    RehearsalRun(
            Rehearse order,
            ContextFactory contexts,
            Experiment experiment,
            RehearsalSettings settings,
            RehearsalListener listener) {
        this.order = order;
        this.contexts = contexts;
        this.experiment = experiment;
        this.settings = settings;
        this.listener = listener;
    }

    /** Ends the rehearsal early, from any thread; the first reason wins. */
    synchronized void abort(RehearsalFailure reason) {
        if (aborted == null) {
            aborted = reason;
            if (interruptible != null) {
                interruptible.interrupt();
            }
        }
    }

    private synchronized void allowAbort() throws RehearsalFailure {
        if (aborted != null) {
            throw aborted;
        }
        interruptible = Thread.currentThread();
    }

    /** Keeps interrupts away from the cleanup, and returns the reason of an earlier one. */
    private synchronized Optional<RehearsalFailure> forbidAbort() {
        interruptible = null;
        var unused = Thread.interrupted();
        return Optional.ofNullable(aborted);
    }

    /** Rehearses and cleans up. The result is redacted. */
    public RehearsalResult run() {
        result.setId(order.getId());
        try {
            supervise(recipeText());
        } catch (RehearsalFailure | IOException | InterruptedException | RuntimeException e) {
            failure(e).into(result);
        }
        AgentMessage message =
                AgentMessage.newBuilder().setRehearsalResult(result).build();
        return bounded(
                new MessageRedactor(KnownSecrets.redactor()).redact(message).getRehearsalResult());
    }

    /** Validates the request, and returns the recipe for the workers. */
    private String recipeText() throws RehearsalFailure {
        Recipe recipe = contexts.recipe();
        if (!order.getRecipe().equals(recipe.name()) || !order.getRecipeDigest().equals(recipe.digest())) {
            throw RehearsalFailure.refused(
                    StepCode.RECIPE_MISMATCH.name(),
                    "expected recipe " + order.getRecipe() + " with digest " + order.getRecipeDigest()
                            + " (the coordinator's), found " + recipe.name() + " with " + recipe.digest());
        }
        if (recipe.rehearsal().isEmpty()) {
            throw RehearsalFailure.refused(
                    StepCode.NO_PHASE.name(), "recipe " + recipe.name() + " has no section 'rehearsal'");
        }
        if (!order.getId().matches("[A-Za-z0-9-]{1,100}")
                || order.getHopsCount() == 0
                || order.getHopsCount() > MAX_HOPS) {
            throw RehearsalFailure.refused(
                    StepCode.BAD_REQUEST.name(), "a rehearsal needs a valid id and 1 to " + MAX_HOPS + " hops");
        }
        String changed = recipe.source() + " has changed since the agent read it; reload the agent";
        try {
            String text = Recipes.text(recipe);
            if (Digest.sha256(text.getBytes(StandardCharsets.UTF_8)).equals(recipe.digest())) {
                return text;
            }
        } catch (ConfigException e) {
            throw RehearsalFailure.refused(StepCode.RECIPE_MISMATCH.name(), changed)
                    .causedBy(e);
        }
        throw RehearsalFailure.refused(StepCode.RECIPE_MISMATCH.name(), changed);
    }

    private void supervise(String recipe) throws RehearsalFailure, IOException, InterruptedException {
        Path parent = Scratch.parent(settings, contexts.places());
        Scratch.sweep(parent);
        LimitWatch.Budget budget = LimitWatch.Budget.of(settings, parent, contexts.diskFloorBytes());
        Scratch scratch = Scratch.in(parent);
        StageSequence stages =
                new StageSequence(order, contexts.recipe().rehearsal().orElseThrow(), result, listener);
        Supervisor supervisor = new Supervisor(scratch.path(), settings.nice(), budget.memoryBytes());
        try (LimitWatch limits = new LimitWatch(scratch.path(), budget, supervisor, this::abort)) {
            try {
                scratch.create(contexts.user());
                allowAbort();
                limits.start();
                rehearse(recipe, scratch, budget, supervisor, stages);
                result.setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_PASSED).setMessage("the rehearsal passed");
            } catch (RehearsalFailure | IOException | InterruptedException | RuntimeException e) {
                forbidAbort().orElseGet(() -> failure(e)).into(result);
                if (result.getOutcome() == RehearsalOutcome.REHEARSAL_OUTCOME_FAILED) {
                    result.setFailedStage(stages.stage());
                }
            }
        } finally {
            var unused = forbidAbort();
            stages.announce("cleanup", Math.max(0, result.getHopsCount() - 1), "");
            if (!supervisor.finish()) {
                LOG.error("processes or files of the rehearsal in {} are left", scratch.path());
                result.setMessage(result.getMessage() + "; processes or files are left in " + scratch.path());
            }
        }
    }

    private void rehearse(
            String recipe, Scratch scratch, LimitWatch.Budget budget, Supervisor supervisor, StageSequence stages)
            throws RehearsalFailure, IOException, InterruptedException {
        if (contexts.observation().isComposeService()) {
            throw RehearsalFailure.refused(
                    StepCode.BAD_REQUEST.name(), "a Compose service cannot be rehearsed, so its hops stay unproven");
        }
        requireSandbox(scratch, supervisor);
        contexts.discover(false).ifPresent(why -> LOG.warn("rehearsing with the stored parameters: {}", why));
        List<RunStep> hops = new HopPreparation(scratch, contexts).prepare(order);
        WorkerSetup setup = new WorkerSetup(
                recipe,
                contexts.user().name(),
                scratch.shared(),
                contexts.observation().keepBytes(),
                budget.reserveBytes(),
                KnownSecrets.all());
        List<String> worker = WorkerProcess.command(StageWorker.class);
        try (WorkerConnection outside = new WorkerConnection(supervisor.launch(worker, false), setup)) {
            stages.checkNeeds(outside, hops.get(0));
            experiment.prepare(stages, outside, hops, scratch, budget);
        }
        stages.announce(Stage.RESTORE.label(), 0, "test the isolation");
        try (IsolationProbe probe = new IsolationProbe()) {
            Sandbox sandbox = sandbox(scratch, hops.get(0), stages.facts());
            RunStep test = RunStep.newBuilder()
                    .putAllValues(probe.offer(scratch.path().resolve("probe"), sandbox))
                    .build();
            try (WorkerConnection inside =
                    new WorkerConnection(supervisor.launch(sandbox.command(worker), true), setup)) {
                StepResult proof = inside.run(StageSequence.named(test, StageWorker.ISOLATION), progress -> {});
                if (proof.getOutcome() != StepOutcome.STEP_OUTCOME_DONE) {
                    throw noIsolation("the sandbox failed its test: " + proof.getMessage(), inside.errors());
                }
                inside.errors()
                        .lines()
                        .filter(line -> line.contains(" in the sandbox"))
                        .forEach(result::addLeftOut);
                experiment.run(stages, inside, hops);
            }
        }
    }

    /** Refuses before the backup if this host cannot even start an empty sandbox. */
    private static void requireSandbox(Scratch scratch, Supervisor supervisor)
            throws RehearsalFailure, IOException, InterruptedException {
        Process trial = supervisor.launch(new Sandbox(scratch.path().resolve("trial")).command(List.of("true")), true);
        FutureTask<byte[]> errors = new FutureTask<>(trial.getErrorStream()::readAllBytes);
        DaemonThreads.start("sandbox-errors", errors);
        if (trial.waitFor() != 0) {
            try {
                String output = new String(errors.get(), StandardCharsets.UTF_8);
                String cause = output.strip().lines().reduce((a, b) -> b).orElse("exit code " + trial.exitValue());
                throw noIsolation("this node cannot isolate a rehearsal (" + cause + ")" + REQUIREMENTS, output);
            } catch (ExecutionException e) {
                throw new IOException("cannot read the output of the sandbox", e);
            }
        }
    }

    private Sandbox sandbox(Scratch scratch, RunStep first, Map<String, String> facts)
            throws IOException, RehearsalFailure {
        scratch.seal();
        Optional<Path> linked = scratch.foreignLink();
        if (linked.isPresent()) {
            throw noIsolation(linked.get() + " is a hard link to a file outside the copy; the recipe must copy it", "");
        }
        Sandbox sandbox = new Sandbox(scratch.path().resolve("sandbox"));
        new SandboxLayout(scratch, contexts, settings)
                .apply(sandbox, new TemplateExpander(first.getValuesMap()), facts);
        return sandbox;
    }

    private static RehearsalFailure noIsolation(String message, String output) {
        return new RehearsalFailure(
                RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED, RehearsalFailure.NO_ISOLATION, message, output);
    }

    /** Faults of the agent or of the request say nothing about the upgrade. */
    private static RehearsalFailure failure(Exception e) {
        if (e instanceof RehearsalFailure known) {
            return known;
        } else if (e instanceof InterruptedException) {
            return RehearsalFailure.interrupted(RehearsalFailure.CANCELLED, "the agent is stopping");
        } else if (e instanceof IllegalArgumentException) {
            return RehearsalFailure.refused(StepCode.BAD_REQUEST.name(), String.valueOf(e.getMessage()));
        } else if (e instanceof IOException io) {
            return DiskSpace.isFull(io)
                    ? RehearsalFailure.failed(StepCode.DISK_FULL.name(), String.valueOf(e.getMessage()))
                    : RehearsalFailure.refused(StepCode.IO_ERROR.name(), "cannot prepare the copy: " + e);
        }
        LOG.error("internal error in a rehearsal", e);
        return RehearsalFailure.interrupted(StepCode.INTERNAL.name(), "internal agent error: " + e);
    }

    private static RehearsalResult bounded(RehearsalResult full) {
        String output = full.getOutputTail();
        List<String> lines = full.getLeftOutList().stream()
                .filter(line -> !line.isBlank())
                .map(line -> Text.shorten(line, MAX_LINE))
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (lines.size() > MAX_LINES) {
            String more = "and " + (lines.size() - MAX_LINES + 1) + " more";
            lines.subList(MAX_LINES - 1, lines.size()).clear();
            lines.add(more);
        }
        RehearsalResult.Builder b = full.toBuilder();
        b.getHopsBuilderList().stream()
                .flatMap(hop -> Stream.of(hop.getTogetherBuilder(), hop.getRollbackBuilder(), hop.getIntactBuilder()))
                .forEach(answer -> answer.setCause(Text.shorten(answer.getCause(), MAX_LINE)));
        return b.setMessage(Text.shorten(full.getMessage(), MAX_MESSAGE))
                .setOutputTail(output.substring(Math.max(0, output.length() - MAX_OUTPUT)))
                .clearLeftOut()
                .addAllLeftOut(lines)
                .build();
    }
}
