package dev.rota.demo;

import dev.rota.cli.client.NettyClientFactory;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.command.Rota;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.command.console.Terminal;
import dev.rota.coordinator.app.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/** Runs Rota's short commands in this JVM, because set-up and polling would otherwise spend most of their time starting JVMs. */
final class EmbeddedPrograms {
    /** Failures are reported by the command. The field keeps the logger, and so its level, from being collected. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private static final Pacer PACER = new Pacer() {
        @Override
        public Duration uptime() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        }
    };

    static {
        GRPC.setLevel(Level.OFF);
    }

    private EmbeddedPrograms() {}

    /** Whether this JVM has the programs of that tree, and not those of another release. */
    static boolean areThoseOf(Path repository) throws IOException {
        return SampleReleases.origin(EmbeddedPrograms.class).toRealPath().startsWith(repository.toRealPath());
    }

    static Processes.Outcome rota(List<String> words, Map<String, String> environment, Path home) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        Session session = new Session(
                new Input(new BufferedReader(Reader.nullReader()), false),
                out,
                out,
                Terminal.NONE,
                environment,
                home,
                new NettyClientFactory(PACER, () -> {}),
                Clock.systemUTC(),
                PACER,
                () -> UUID.randomUUID().toString(),
                Supplier::get);
        int exit = Rota.run(session, "embedded", words.toArray(String[]::new));
        return new Processes.Outcome(exit, output.toString().stripTrailing());
    }

    static Processes.Outcome coordinator(List<String> words) {
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);
        int exit = new CommandLine(new Main()).setOut(out).setErr(out).execute(words.toArray(String[]::new));
        return new Processes.Outcome(exit, output.toString().stripTrailing());
    }
}
