package dev.rota.agent.job;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.recipe.Recipe;
import dev.rota.internal.CommandDefinition;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** An agent's jobs in a directory of the test, without a coordinator. */
final class Scene implements JobListener, AutoCloseable {
    static final StepId ID = StepId.newBuilder()
            .setRolloutId("r1")
            .setNode("n1")
            .setPhase("stop")
            .setAttempt(1)
            .build();

    final Path root;
    final Recipe recipe;
    private final Map<String, String> parameters;
    final List<StepResult> results = new CopyOnWriteArrayList<>();
    final List<StepProgress> progress = new CopyOnWriteArrayList<>();
    ArtifactSource source = (sha256, offset, limit, sink) -> {
        throw new ArtifactSource.UnavailableException("there is none");
    };
    long diskFloorBytes;
    RunAs user = RunAs.self();
    Map<String, CommandDefinition> commands = Map.of();
    Clock clock = Clock.systemUTC();
    private Optional<JobManager> jobs = Optional.empty();

    /** A recipe that is there already, with these values for its parameters. */
    Scene(Path root, Recipe recipe, Map<String, String> parameters) {
        this.root = root;
        this.recipe = recipe;
        this.parameters = parameters;
    }

    private Scene(Path root, Recipe recipe) {
        this(root, recipe, Map.of("root", root.toString()));
    }

    /** A recipe with these actions (YAML, one on each line) in the phase {@code stop}. */
    Scene(Path root, String actions) {
        this(root, TestRecipes.withPhases(phase("stop", actions)));
    }

    /** A recipe with actions in the phases {@code stop} and {@code stage}. */
    Scene(Path root, String stop, String stage) {
        this(root, TestRecipes.withPhases(phase("stage", stage) + phase("stop", stop)));
    }

    /** A recipe with actions in the phase {@code check}, those that undo it, and the same in {@code stop} without any. */
    static Scene undone(Path root, String actions, String undo) {
        String check = phase("check", actions) + "    undo:\n" + undo.indent(6);
        return new Scene(root, TestRecipes.withPhases(check + phase("stop", actions)));
    }

    /** A recipe with actions in the phases {@code stop} and {@code install}. */
    static Scene installing(Path root, String stop, String install) {
        return new Scene(root, TestRecipes.withPhases(phase("stop", stop) + phase("install", install)));
    }

    /** A recipe with actions in the phases {@code stop} and {@code backup}. */
    static Scene backingUp(Path root, String stop, String backup) {
        return new Scene(root, TestRecipes.withPhases(phase("backup", backup) + phase("stop", stop)));
    }

    /** A recipe with such a section {@code modules} (and more at the top, if need be). */
    static Scene withModules(Path root, String sections) {
        return new Scene(root, TestRecipes.withPhases(phase("stop", "- run: [\"true\"]\n") + sections));
    }

    private static String phase(String name, String actions) {
        return "  " + name + ":\n    within: 60s\n    do:\n" + actions.indent(6);
    }

    Path jobPath() {
        return root.resolve("data/jobs/r1/n1.stop.1");
    }

    RunStep order() {
        return order(ID.getPhase());
    }

    RunStep order(String phase) {
        return RunStep.newBuilder()
                .setId(ID.toBuilder().setPhase(phase))
                .setTerm(1)
                .setRecipe(recipe.name())
                .setRecipeDigest(recipe.digest())
                .putValues("node.name", "n1")
                .putValues("node.member", "m-n1")
                .setTimeoutMs(60_000)
                .build();
    }

    /** Starts an agent process, so to speak. */
    JobManager jobs() throws IOException {
        Path data = Files.createDirectories(root.resolve("data"));
        ContextFactory contexts = new ContextFactory(
                "n1", recipe, parameters, user, new DataLayout(data), source, 1024 * 1024, diskFloorBytes, clock);
        JobManager opened = new JobManager(
                new StepTargets(contexts, Optional.empty(), List.of(), commands),
                new TermStore(data),
                10,
                new BackupStore(contexts.places(), BackupStore.DEFAULT_KEEP),
                this);
        jobs = Optional.of(opened);
        return opened;
    }

    List<String> lines(String file) throws IOException {
        Path path = root.resolve(file);
        return Files.exists(path) ? Files.readAllLines(path) : List.of();
    }

    @Override
    public void ended(StepResult result) {
        results.add(result);
    }

    @Override
    public void progress(StepProgress message) {
        progress.add(message);
    }

    @Override
    public void close() {
        jobs.ifPresent(JobManager::close);
    }
}
