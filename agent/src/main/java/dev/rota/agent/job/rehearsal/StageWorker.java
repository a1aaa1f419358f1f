package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.action.observe.ConditionEvaluator;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.IsolationProbe;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.StageRunner;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The process that runs the stages of a rehearsal, outside or inside the sandbox. It reads a {@link RunStep} for each stage from standard
 * input, with the stage as its phase and the hop's index as its attempt, and writes progress and results to standard output.
 */
public final class StageWorker {
    static final String NEEDS = "needs";
    static final String ISOLATION = "isolation";
    /** The fact that holds the output of a stage that lists, or the result of {@link RowComparison}. */
    static final String LISTING = "listing";

    private static final int MAX_LISTING = 2 << 20;
    private static final Duration NEEDS_LIMIT = Duration.ofMinutes(5);

    private final WorkerSetup setup;
    private final Recipe recipe;
    private final RehearsalSpec section;
    private final RunAs user;
    private final StageRunner runner = new StageRunner();
    private final RowComparison rows = new RowComparison();

    private StageWorker(WorkerSetup setup) throws IOException {
        this.setup = setup;
        this.recipe = RecipeLoader.load(setup.recipe(), "recipe");
        this.section = recipe.rehearsal().orElseThrow();
        this.user = RunAs.user(setup.user());
    }

    /** Serves until standard input ends, even if a stage is running then. */
    public static void main(String[] args) throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(System.in);
        WorkerSetup setup = WorkerSetup.read(in);
        KnownSecrets.add(setup.secrets());
        BlockingQueue<RunStep> orders = new LinkedBlockingQueue<>();
        DaemonThreads.start("orders", () -> read(in, orders));
        StageWorker worker = new StageWorker(setup);
        while (true) {
            send(AgentMessage.newBuilder().setResult(worker.answer(orders.take())));
        }
    }

    private static void read(InputStream in, BlockingQueue<RunStep> orders) {
        try {
            for (RunStep order = RunStep.parseDelimitedFrom(in);
                    order != null;
                    order = RunStep.parseDelimitedFrom(in)) {
                orders.add(order);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static synchronized void send(AgentMessage.Builder message) {
        try {
            message.build().writeDelimitedTo(System.out);
            System.out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private StepResult answer(RunStep order) throws InterruptedException {
        try {
            return switch (order.getId().getPhase()) {
                case ISOLATION ->
                    IsolationProbe.leak(order.getValuesMap())
                            .map(leak -> failed(StepCode.NOT_PROVEN, leak))
                            .orElseGet(StageWorker::done);
                case NEEDS ->
                    new ConditionEvaluator(context(order))
                            .missing(section.needs(), Deadline.in(NEEDS_LIMIT, Clock.systemUTC()))
                            .map(answer -> failed(StepCode.NOT_PROVEN, answer.found()).toBuilder()
                                    .setOutputTail(answer.output())
                                    .build())
                            .orElseGet(StageWorker::done);
                default -> stage(order);
            };
        } catch (IOException e) {
            return failed(DiskSpace.isFull(e) ? StepCode.DISK_FULL : StepCode.IO_ERROR, e.toString());
        } catch (IllegalArgumentException e) {
            return failed(StepCode.MISSING_VALUE, String.valueOf(e.getMessage()));
        }
    }

    private StepResult stage(RunStep order) throws IOException, InterruptedException {
        Stage stage = Stage.valueOf(order.getId().getPhase().toUpperCase(Locale.ROOT));
        PhaseSpec spec = Objects.requireNonNull(section.stages().get(stage));
        if (!stage.lists()) {
            return run(spec, order);
        }
        Path listing = setup.directory().resolve("listing-" + UUID.randomUUID());
        DurableFiles.write(listing, "");
        user.give(listing);
        StepResult result = run(
                spec.with(spec.actions().stream()
                        .map(action -> appendingTo(listing, action))
                        .toList()),
                order);
        if (stage == Stage.ROWS) {
            return result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE
                    ? result.toBuilder()
                            .putAllFacts(rows.add(listing, spec.within()))
                            .build()
                    : result;
        }
        if (Files.size(listing) > MAX_LISTING) {
            return failed(StepCode.UNEXPECTED_OUTPUT, "the listing is larger than " + Text.size(MAX_LISTING));
        }
        return result.toBuilder()
                .putFacts(LISTING, new String(Files.readAllBytes(listing), StandardCharsets.UTF_8))
                .build();
    }

    /** A command's captured output is cut and mixed with its errors, so the listing goes to a file. */
    private static ActionSpec appendingTo(Path file, ActionSpec action) {
        Work.Run run = (Work.Run) action.work();
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >> \"$ROTA_LISTING\"", "schema"));
        command.addAll(run.command());
        Map<String, String> environment = new TreeMap<>(run.environment());
        environment.put("ROTA_LISTING", file.toString().replace("${", "$${"));
        return new ActionSpec(
                action.title(),
                new Work.Run(
                        command,
                        environment,
                        run.directory(),
                        run.stdin(),
                        run.exit(),
                        run.expect(),
                        run.reject(),
                        run.log()),
                action.unless(),
                action.until(),
                action.alive(),
                action.within(),
                action.every(),
                action.stalled(),
                action.when());
    }

    private StepResult run(PhaseSpec spec, RunStep order) throws IOException, InterruptedException {
        Path job = setup.directory().resolve("jobs").resolve(UUID.randomUUID().toString());
        return runner.run(
                spec,
                context(order),
                job,
                progress -> send(AgentMessage.newBuilder().setProgress(progress)));
    }

    private StepContext context(RunStep order) {
        return new StepContext(
                recipe,
                new TemplateExpander(order.getValuesMap()),
                user,
                Scratch.layout(setup.directory(), order.getId().getAttempt()),
                Scratch.artifact(order.getArtifact()),
                (sha256, offset, limit, sink) -> {
                    throw new ActionFailure(StepCode.NO_ARTIFACT, "the fetched artifact was changed or removed");
                },
                setup.keepBytes(),
                setup.diskFloorBytes(),
                Clock.systemUTC());
    }

    private static StepResult done() {
        return StepResult.newBuilder().setOutcome(StepOutcome.STEP_OUTCOME_DONE).build();
    }

    private static StepResult failed(StepCode code, String message) {
        return StepResult.newBuilder()
                .setOutcome(StepOutcome.STEP_OUTCOME_FAILED)
                .setCode(code.name())
                .setMessage(message)
                .build();
    }
}
