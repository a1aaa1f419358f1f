package dev.rota.agent.copy;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Runs the programs that administer a host. */
public final class HostCommands {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private HostCommands() {}

    /** The output of a command, which must succeed. */
    public static String output(String... command) throws IOException, InterruptedException {
        CommandLine line = CommandLine.of(List.of(command), RunAs.self());
        CommandRunner.Result result = CommandRunner.run(line, LIMIT);
        if (result.exit() != 0 || result.timedOut()) {
            throw new IOException(
                    "'" + line.text() + "' failed: " + result.output().strip());
        }
        return result.output();
    }
}
