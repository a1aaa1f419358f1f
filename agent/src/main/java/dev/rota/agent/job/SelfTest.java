package dev.rota.agent.job;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.file.Digests;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs sample steps in a temporary directory to find host problems before an upgrade. Also warms up the JVM for the
 * first real step.
 */
public final class SelfTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int DIRECTORIES = 8;
    private static final int FILES = 32;
    private static final String ROLLOUT = "selftest";

    private final ContextFactory contexts;
    private final Path root;
    private final BlockingQueue<StepResult> results = new ArrayBlockingQueue<>(4);

    private SelfTest(ContextFactory contexts, Path root) {
        this.contexts = contexts;
        this.root = root;
    }

    /**
     * Runs the test, which takes at most a few seconds on a healthy host.
     *
     * @param real supplies the user, data directory and limits of real steps
     * @return the problem, if any
     */
    public static Optional<String> run(ContextFactory real) throws InterruptedException {
        Path root = real.places()
                .data()
                .resolve("selftest-" + ProcessHandle.current().pid());
        try {
            try {
                FileTrees.delete(root);
                return new SelfTest(contexts(real, root), root).steps();
            } finally {
                FileTrees.delete(root);
            }
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    private static ContextFactory contexts(ContextFactory real, Path root) throws IOException {
        Recipe recipe;
        try (InputStream in = SelfTest.class.getResourceAsStream("selftest.yaml")) {
            if (in == null) {
                throw new IOException("selftest.yaml is missing from this installation");
            }
            recipe = RecipeLoader.load(new String(in.readAllBytes(), StandardCharsets.UTF_8), "selftest.yaml");
        }
        return new ContextFactory(
                real.node(),
                recipe,
                Map.of("root", root.resolve("root").toString()),
                real.user(),
                new DataLayout(root.resolve("data")),
                (sha256, offset, limit, sink) -> PhaseTrial.send(root.resolve("root/plain.tar.gz"), offset, sink),
                real.outputBytes(),
                real.diskFloorBytes(),
                real.clock());
    }

    private Optional<String> steps() throws IOException, InterruptedException {
        makeFiles();
        JobListener listener = new JobListener() {
            @Override
            public void ended(StepResult result) {
                results.add(result);
            }

            @Override
            public void progress(StepProgress progress) {}
        };
        try (JobManager jobs =
                new JobManager(contexts, new TermStore(contexts.places().data()), 1, listener)) {
            jobs.run(order("backup").build());
            Optional<String> failure = failure();
            if (failure.isPresent()) {
                return failure;
            }
            Path archive = root.resolve("root/plain.tar.gz");
            jobs.run(order("stage")
                    .setArtifact(Artifact.newBuilder()
                            .setSha256(Digests.of(archive))
                            .setSizeBytes(Files.size(archive))
                            .setFileName("plain.tar.gz"))
                    .build());
            return failure();
        }
    }

    private void makeFiles() throws IOException {
        Files.createDirectory(root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx--x--x")));
        Files.createDirectories(contexts.places().data());
        for (int d = 0; d < DIRECTORIES; d++) {
            Path directory = Files.createDirectories(root.resolve("root/plain/" + d));
            for (int f = 0; f < FILES; f++) {
                Files.writeString(directory.resolve(Integer.toString(f)), "file " + f + " of the agent's own test\n");
            }
        }
    }

    private RunStep.Builder order(String phase) {
        return RunStep.newBuilder()
                .setId(StepId.newBuilder()
                        .setRolloutId(ROLLOUT)
                        .setNode(contexts.node())
                        .setPhase(phase)
                        .setAttempt(1))
                .setTerm(1)
                .setRecipe(contexts.recipe().name())
                .setRecipeDigest(contexts.recipe().digest());
    }

    private Optional<String> failure() throws InterruptedException {
        StepResult result = results.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (result == null) {
            return Optional.of("timed out after " + LIMIT.toMinutes() + " minutes");
        }
        if (result.getOutcome() == StepOutcome.STEP_OUTCOME_DONE) {
            return Optional.empty();
        }
        String action = result.getFailedAction().isEmpty() ? "" : result.getFailedAction() + ": ";
        return Optional.of(action + result.getCode() + ": " + result.getMessage());
    }
}
