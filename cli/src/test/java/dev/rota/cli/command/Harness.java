package dev.rota.cli.command;

import dev.rota.cli.FakeOperator;
import dev.rota.cli.ManualPacer;
import dev.rota.cli.Samples;
import dev.rota.cli.client.InProcess;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.command.console.Terminal;
import io.grpc.BindableService;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs command lines against a coordinator inside the test. */
public final class Harness implements AutoCloseable {
    static final String ADDRESS = "c1:7000";

    public final FakeOperator operator = new FakeOperator();
    final ManualPacer pacer = new ManualPacer();
    public final Map<String, String> environment = new HashMap<>(Map.of("ROTA_COORDINATOR", ADDRESS));
    public Terminal terminal = Terminal.NONE;
    public Input input = new Input(new BufferedReader(new StringReader("")), false);
    public Interrupts interrupts = Supplier::get;

    private final InProcess coordinators = new InProcess();
    private final AtomicInteger ids = new AtomicInteger();

    public Harness() {
        coordinators.serve(ADDRESS, operator);
    }

    /** The coordinator also has this service. */
    public Harness(BindableService more) {
        coordinators.serve(ADDRESS, operator, more);
    }

    /** What came of a command line. */
    public record Result(int exitCode, String out, String err) {
        public List<String> lines() {
            return out.lines().toList();
        }
    }

    public Result run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Rota.run(session(out, err), "1.2.3", arguments);
        return new Result(exitCode, out.toString(), err.toString());
    }

    /** Runs a line of words. */
    public Result line(String line, String... more) {
        return run(Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    public Session session(StringWriter out, StringWriter err) {
        return new Session(
                input,
                new PrintWriter(out),
                new PrintWriter(err),
                terminal,
                environment,
                Path.of("/home/someone"),
                coordinators,
                Clock.fixed(Samples.NOON.plusSeconds(30), ZoneOffset.UTC),
                pacer,
                () -> "request-" + ids.incrementAndGet(),
                interrupts);
    }

    @Override
    public void close() {
        coordinators.close();
    }
}
