package dev.rota.agent.action.api;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.WorkerProcess;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.store.TreeMerge;
import dev.rota.contract.action.Work;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.internal.release.ImageNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The recipe, values and resources shared by all actions and queries of one step or observation.
 *
 * @param values expands the recipe's templates
 * @param user the user that runs commands
 * @param artifact the release's artifact, if the step has one
 * @param keepBytes how much of a command's output to keep from the start, and again from the end
 * @param diskFloorBytes the minimum free disk space
 */
public record StepContext(
        Recipe recipe,
        TemplateExpander values,
        RunAs user,
        DataLayout places,
        Optional<ArtifactRef> artifact,
        ArtifactSource source,
        long keepBytes,
        long diskFloorBytes,
        Clock clock) {
    /** The variable with the command line that {@code lib/replace.sh} runs for a partial restore, one word on each line. */
    public static final String MERGE_PROGRAM = "ROTA_MERGE_PROGRAM";

    /** The variable with the command line of the agent's program that the Compose script calls, one word on each line. */
    public static final String COMPOSE_PROGRAM = "ROTA_COMPOSE_PROGRAM";

    /** The value that lists the Compose mounts which the plan does not restore. */
    public static final String SPARED_MOUNTS = "mounts.spared";

    /** The value that is "yes" in a rollback which can fall back on the old release's last good configuration. */
    public static final String CONFIGURATION_KEPT = "configuration.kept";

    /** The value that is "yes" in the steps of a rollback. */
    public static final String ROLLS_BACK = "step.back";

    /** Among a Compose service's records: a state directory with only the links to the mounts that the last survey has found. */
    public static final String SURVEYED_STATE = "surveyed";

    /** A copy with one more value, or another one. */
    public StepContext with(String name, String value) {
        Map<String, String> all = new TreeMap<>(values.asMap());
        all.put(name, value);
        return new StepContext(
                recipe, new TemplateExpander(all), user, places, artifact, source, keepBytes, diskFloorBytes, clock);
    }

    /** The command line of an expanded run action: the recipe's environment, then the action's own. */
    public CommandLine commandLine(Work.Run run) {
        Map<String, String> environment = environment();
        environment.putAll(run.environment());
        return new CommandLine(run.command(), environment, run.directory(), run.stdin(), user);
    }

    /** The recipe's environment variables, expanded. */
    public Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>();
        recipe.execution().environment().forEach((name, value) -> environment.put(name, values.text(value)));
        replaced().ifPresent(directory -> environment.put("ROTA_REPLACED_DIR", directory.toString()));
        if (values.asMap().containsKey(CONFIGURATION_KEPT)) {
            environment.put("ROTA_CONFIGURATION_KEPT", "yes");
        }
        if (restoresPartly()) {
            environment.put(MERGE_PROGRAM, mergeProgram());
        }
        if (isComposeService()) {
            // The class is named as text, because it depends on this package.
            environment.put(COMPOSE_PROGRAM, program("dev.rota.agent.action.compose.ComposeProgram"));
            environment.put("ROTA_SPARED_MOUNTS", values.asMap().getOrDefault(SPARED_MOUNTS, ""));
            environment.put("ROTA_IMAGE_NAMED", values.asMap().getOrDefault(ImageNames.NAMED, ""));
            environment.put("ROTA_IMAGE_NAMING", ComposeProducts.isApplication(recipe.name()) ? "yes" : "");
            environment.put("ROTA_IMAGE_RETURNS", values.asMap().getOrDefault(ImageNames.RETURNS, ""));
        }
        return environment;
    }

    private boolean restoresPartly() {
        return Stream.concat(recipe.phases().values().stream(), recipe.rollback().values().stream())
                .flatMap(phase -> phase.actions().stream())
                .anyMatch(action -> action.work() instanceof Work.Restore restore
                        && !restore.against().isEmpty());
    }

    /** The value of {@link #MERGE_PROGRAM}. */
    public static String mergeProgram() {
        return program(TreeMerge.class.getName());
    }

    private static String program(String main) {
        try {
            return String.join("\n", WorkerProcess.command(main));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Where the step keeps the data that it replaces; empty if it keeps none. */
    public Optional<Path> replaced() {
        return Optional.ofNullable(values.asMap().get(Values.REPLACED_DIR))
                .filter(directory -> !directory.isEmpty())
                .map(Path::of);
    }

    /** Whether the files are already on the node, as in some reloads and rollbacks. {@code artifact.file} is then defined but empty. */
    public boolean offersNothing() {
        return artifact.isEmpty() && values.isEmpty(Values.ARTIFACT_FILE);
    }

    /** Whether the product on this node is a Compose service. */
    public boolean isComposeService() {
        return Compose.applies(recipe, values.asMap());
    }

    /** The free-space guard for writes below a path. */
    public DiskSpace space(Path path) {
        return new DiskSpace(path, diskFloorBytes);
    }
}
