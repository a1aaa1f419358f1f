package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.grpc.transport.GrpcServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator check}: validates the configuration without starting the coordinator. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Check the configuration, recipes and certificates without starting the coordinator.")
final class CheckCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Option(names = "--notify", paramLabel = "NAME", description = "Send a test notification to this target.")
    private @Nullable String notify;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    CheckCommand() {}

    @Override
    public Integer call() throws IOException {
        CoordinatorConfig config = option.load();
        GrpcServer.check(ConfigOption.tls(config));
        List<CoordinatorConfig.Member> members = new MemberDirectory(config).all();
        PeerSettings.peers(config, members);
        if (config.web().isPresent()) {
            var unused = ConsoleServer.certificate(config.web().get());
        }
        int nodes = config.inventory().clusters().stream()
                .mapToInt(cluster -> cluster.nodes().size())
                .sum();
        PrintWriter out = spec.commandLine().getOut();
        out.println(option.file() + ": valid: coordinator " + config.name() + " on " + config.listen()
                + ", clusters: " + config.inventory().clusters().size() + ", nodes: " + nodes + ", "
                + PeerSettings.summary(members));
        PeerSettings.warnings(members).forEach(warning -> out.println("warning: " + warning));
        config.notifications().forEach(t -> out.println(NotificationTester.summary(t)));
        return (notify == null ? ExitCode.OK : NotificationTester.send(config, notify, out)).code();
    }
}
