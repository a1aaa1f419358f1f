package dev.rota.coordinator.app;

import com.google.common.net.HostAndPort;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.OwnAddress;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.security.Authority;
import dev.rota.enrollment.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The part of {@code rota-agent restore-host} that follows the restore of the package's coordinator. It can be repeated. */
@Command(name = "start-restored", hidden = true)
final class StartRestoredCommand implements Callable<Integer> {
    @Option(names = "--release-hold")
    private boolean releaseHold;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    StartRestoredCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        CoordinatorConfig config = CoordinatorConfig.load(FirstSetup.SYSTEM_CONFIG);
        String host = OwnAddress.of(config)
                .map(address -> HostAndPort.fromString(address).getHost())
                .orElse("localhost");
        FirstSetup setup = new FirstSetup(
                FirstSetup.SYSTEM_CONFIG,
                config.data(),
                config.name(),
                List.of(host),
                config.listen().toString(),
                "admin",
                FirstSetup.defaultIdentity(),
                Optional.empty(),
                config.listen().address().getAddress().isLoopbackAddress());
        if (Files.notExists(IdentityFiles.in(setup.identity()).key())) {
            setup.writeIdentity(Authority.open(DataLayout.authority(config.data()), Instant::now));
        }
        setup.writeEnvironment();
        if (!setup.accepts() && !setup.start()) {
            throw new IOException("this host has no " + FirstSetup.UNIT + "; install Rota's package");
        }
        spec.commandLine()
                .getOut()
                .println("Started it. The identity of operator admin is in " + setup.identity() + ".");
        return releaseHold ? LocalSetup.releaseHold(setup) : ExitCode.OK.code();
    }
}
