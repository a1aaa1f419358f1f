package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds the product's configuration files. */
public final class ConfigurationPaths {
    private ConfigurationPaths() {}

    /** None if the recipe names no configuration for this installation. */
    public static List<Path> of(StepContext context, Deadline deadline) throws IOException, InterruptedException {
        return CurrentFiles.named(context)
                ? new CurrentFiles(context, new SnapshotStore(context.places()), deadline)
                        .files().keySet().stream().map(Path::of).toList()
                : List.of();
    }
}
