package dev.rota.agent.app;

import dev.rota.agent.config.NodeFile;
import dev.rota.agent.config.Settings;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.job.SelfTest;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-agent check}: validates the configuration without connecting. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Check configuration, recipe, parameters, certificates and directories, without connecting.")
final class CheckCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption config;

    @Option(
            names = "--self-test",
            description =
                    "Also test file operations, archives and running a command as the recipe's user, in a temporary"
                            + " directory under the data directory.")
    private boolean selfTest;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    CheckCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!config.isDirectory()) {
            check(config);
            return ExitCode.OK.code();
        }
        List<ConfigException> invalid = new ArrayList<>();
        for (Path file : NodeFile.in(config.file())) {
            try {
                check(new ConfigOption(file));
            } catch (ConfigException e) {
                invalid.add(e);
            }
        }
        if (!invalid.isEmpty()) {
            throw ConfigException.ofAll(invalid);
        }
        return ExitCode.OK.code();
    }

    private void check(ConfigOption one) throws IOException, InterruptedException {
        Settings settings = one.load();
        settings.warnings().forEach(warning -> spec.commandLine().getErr().println("warning: " + warning));
        if (selfTest) {
            tryHost(one.file(), settings);
            spec.commandLine().getOut().println("self-test passed in " + settings.data());
        }
        spec.commandLine()
                .getOut()
                .println(one.file() + ": valid: node " + settings.node() + ", recipe "
                        + settings.recipe().name() + " (" + settings.recipe().source() + ", "
                        + settings.recipe().digest().substring(0, 12) + ")");
    }

    private void tryHost(Path file, Settings settings) throws IOException, InterruptedException {
        DurableFiles.directories(settings.data(), DataLock.MODE);
        Optional<String> problem = LogSilencer.run(() -> SelfTest.run(Wiring.offline(settings)));
        if (problem.isPresent()) {
            throw new IOException(file + " is valid, but this host fails the agent's self-test in " + settings.data()
                    + ": " + KnownSecrets.redactor().text(problem.get()));
        }
    }
}
