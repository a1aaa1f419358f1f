package dev.rota.cli.app;

import dev.rota.cli.client.NettyClientFactory;
import dev.rota.cli.command.Rota;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Starts {@code rota}. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        if (!List.of(arguments).contains("--verbose")) {
            // Silence library logging: the command reports failures itself.
            System.setProperty("java.util.logging.config.class", SilentLogging.class.getName());
        }
        Preloader preloader = Preloader.start(arguments);
        SystemPacer pacer = new SystemPacer();
        Session session = new Session(
                new Input(
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                        Boolean.getBoolean("rota.interactive")),
                writer(FileDescriptor.out),
                writer(FileDescriptor.err),
                Terminals.standardOutput(System.getProperty("rota.terminal")),
                System.getenv(),
                Path.of(System.getProperty("user.home")),
                new NettyClientFactory(pacer, preloader::awaitLibraries),
                Clock.system(ZoneId.systemDefault()),
                pacer,
                () -> UUID.randomUUID().toString(),
                new ShutdownInterrupts(Runtime.getRuntime()));
        int exitCode = Rota.run(session, version(), arguments);
        session.out().flush();
        session.err().flush();
        preloader.awaitLibraries();
        System.exit(exitCode);
    }

    private static String version() {
        return Objects.requireNonNullElse(Main.class.getPackage().getImplementationVersion(), "(not packaged)");
    }

    private static PrintWriter writer(FileDescriptor stream) {
        return new PrintWriter(new OutputStreamWriter(new FileOutputStream(stream), StandardCharsets.UTF_8));
    }
}
