package dev.rota.agent.exec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a program as a shell script would: with this process's input, output, variables and process group. */
public final class AttachedProcess {
    private AttachedProcess() {}

    /** Returns its exit code. */
    public static int run(List<String> command, Map<String, String> variables, Path directory)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).inheritIO();
        builder.environment().putAll(variables);
        return builder.start().waitFor();
    }
}
