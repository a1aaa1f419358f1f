package dev.rota.agent.app;

import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.action.configuration.LocalConfiguration;
import dev.rota.agent.action.observe.InstalledReleases;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-agent configuration}: compares the product's configuration with its last good copy. */
@Command(
        name = "configuration",
        mixinStandardHelpOptions = true,
        description =
                "Show how the product's configuration differs from its last good copy. Exit with 1 if it is invalid.")
final class ConfigurationCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The agent's configuration file; default: ${DEFAULT-VALUE}.",
            defaultValue = "/etc/rota/agent.yaml")
    private Path config;

    @Option(
            names = "--restore",
            description =
                    "Restore the copy, and keep the replaced files beside the originals. The product is not restarted.")
    private boolean restore;

    @Option(names = "--accept", description = "Make the current files the last good copy, without validating them.")
    private boolean accept;

    @Option(names = "--previous", description = "With --restore: use the copy before the last good one.")
    private boolean previous;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    ConfigurationCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (restore && accept) {
            throw new ParameterException(spec.commandLine(), "use either --restore or --accept, not both");
        } else if (previous && !restore) {
            throw new ParameterException(spec.commandLine(), "--previous needs --restore");
        }
        ContextFactory contexts = Wiring.offline(new ConfigOption(config).load());
        var unused = Wiring.prepareQueries(contexts); // a stopped product keeps its discovered parameters
        if (!ConfigurationMonitor.applies(contexts.observation())) {
            throw new IOException(
                    "the recipe " + contexts.recipe().name() + " names no configuration files for this installation");
        }
        String release = new InstalledReleases(contexts.observation())
                .installedVersion()
                .map(Version::text)
                .orElse("");
        LocalConfiguration files = new LocalConfiguration(
                contexts.earlyCheck(release),
                new RedactedOutput(spec.commandLine().getOut())::println);
        if (restore) {
            files.restore(release, previous);
        } else if (accept) {
            files.accept(release);
        }
        return (restore || accept || files.show() ? ExitCode.OK : ExitCode.INTERNAL).code();
    }
}
