package dev.rota.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore leaves another application's tables alone. {@link DatabasesIT} runs the same checks on database servers. */
@Tag("soak")
class SharedDatabaseIT {
    @Test
    void sqlite(@TempDir Path directory) throws IOException, InterruptedException {
        RecipeCommands commands = new RecipeCommands(directory);
        commands.program("sqlite3", commands.tools().command("sqlite3"));

        restore(
                commands,
                "sqlite",
                Files.createFile(directory.resolve("shared")).toString(),
                "");
    }

    /** The script names the first expectation that is not met. */
    static void restore(RecipeCommands commands, String type, String database, String secret)
            throws IOException, InterruptedException {
        Path repository = commands.site().repository();
        String script = repository
                .resolve("deploy/src/test/resources/databases/shared.sh")
                .toString();
        String recipes =
                repository.resolve("proto/src/main/resources/dev/rota/recipes").toString();
        commands.run(List.of("sh", script, recipes, type, database, secret)).orThrow("restoring a shared database");
    }
}
