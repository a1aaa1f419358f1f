package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.port.JournalException;
import dev.rota.input.ReloadSignal;
import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator serve}: serves until SIGTERM, SIGINT or a journal failure, and reloads on SIGHUP. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = "Serve agents and operators until stopped. SIGHUP reloads the configuration and the recipes.")
final class ServeCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    ServeCommand() {}

    @Override
    public Integer call() throws IOException, JournalException {
        ReloadSignal signal = ReloadSignal.install();
        CoordinatorConfig config = option.load();
        Main root = spec.root().commandLine().getCommand();
        Logging.toStandardError(root.verbose());
        CompletableFuture<Throwable> fatal = new CompletableFuture<>();
        try (CoordinatorApp app = CoordinatorApp.start(config, fatal::complete)) {
            Runtime.getRuntime().addShutdownHook(new Thread(app::close, "rota-stop"));
            app.copyBackups(option.file(), config.data());
            DaemonThreads.start("rota-reload", () -> reload(signal, app));
            Throwable cause = fatal.join();
            spec.commandLine()
                    .getErr()
                    .println("error: the coordinator cannot continue because its journal has stopped: "
                            + cause.getMessage());
            return ExitCode.INTERNAL.code();
        }
    }

    private void reload(ReloadSignal signal, CoordinatorApp app) {
        Logger log = LoggerFactory.getLogger(ServeCommand.class);
        signal.warning().ifPresent(log::warn);
        try {
            while (true) {
                signal.await();
                try {
                    app.reload(option.file());
                } catch (RuntimeException e) {
                    log.error("internal error while reloading the configuration", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
