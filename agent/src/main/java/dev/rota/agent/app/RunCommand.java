package dev.rota.agent.app;

import dev.rota.agent.config.Settings;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.wiring.Wiring;
import dev.rota.input.ReloadSignal;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code rota-agent run}: connects and serves until SIGTERM or SIGINT, and reloads on SIGHUP. Steps in progress resume after a restart. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = "Connect to the coordinators and run their steps until stopped. SIGHUP reloads the"
                + " configuration and the recipes. With a directory, serve a node for each of its files NAME.yaml.")
final class RunCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption config;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RunCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        return serve(config, spec.commandLine().getParseResult().originalArgs().contains("--verbose"));
    }

    static int serve(ConfigOption config, boolean verbose) throws IOException, InterruptedException {
        ReloadSignal signal = ReloadSignal.install();
        if (config.isDirectory()) {
            return serveAll(config, signal, verbose);
        }
        Settings settings = config.load();
        // The lock and the logs stay open until the process exits.
        DataLock lock = DataLock.take(settings.data());
        Logging logs = Logging.open(settings.data(), verbose);
        signal.warning().ifPresent(LoggerFactory.getLogger(RunCommand.class)::warn);
        ReloadableAgent agent = new ReloadableAgent(settings, config::load);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            agent.stop();
            logs.flush();
        }));
        try {
            agent.start();
            var unused = Wiring.startRenewal(agent::settings);
            while (true) {
                signal.await();
                agent.reload();
            }
        } finally {
            lock.release();
        }
    }

    private static int serveAll(ConfigOption config, ReloadSignal signal, boolean verbose) throws InterruptedException {
        Logging logs = Logging.open(verbose);
        signal.warning().ifPresent(LoggerFactory.getLogger(RunCommand.class)::warn);
        AgentGroup group = new AgentGroup(config.file(), logs);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            group.stop();
            logs.flush();
        }));
        while (true) {
            group.reload();
            signal.await();
        }
    }
}
