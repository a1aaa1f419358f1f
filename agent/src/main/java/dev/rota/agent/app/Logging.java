package dev.rota.agent.app;

import dev.rota.agent.secret.KnownSecrets;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.logging.ConsoleHandler;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Logs to standard error and, with stack traces, to five rotating 1 MB files in the data directory. Redacts secrets. */
final class Logging {
    private static final int FILE_BYTES = 1024 * 1024;
    private static final int FILES = 5;

    /** A strong reference, because garbage collection would discard the logger's configuration. */
    private final Logger root = Logger.getLogger("");

    @SuppressWarnings("ThreadLocalUsage") // there is one instance in a process
    private final ThreadLocal<@Nullable Source> source = new InheritableThreadLocal<>();

    private record Source(String node, Handler files) {}

    private Logging() {}

    /** Installs the log handlers for a process with one node. */
    static Logging open(Path data, boolean verbose) throws IOException {
        Logging logs = open(verbose);
        logs.add(files(data), true);
        return logs;
    }

    /** Installs the log handler for standard error. */
    static Logging open(boolean verbose) {
        Logging logs = new Logging();
        for (Handler handler : logs.root.getHandlers()) {
            logs.root.removeHandler(handler);
        }
        logs.add(new ConsoleHandler(), verbose);
        Logger.getLogger("dev.rota").setLevel(verbose ? Level.FINE : Level.INFO);
        Logger.getLogger("io.grpc").setLevel(Level.WARNING);
        return logs;
    }

    /** From now on, the lines of this thread and of all that it starts name the node, and also go to the node's files. */
    void attach(String node, Path data) throws IOException {
        Source own = new Source(node, files(data));
        own.files().setFilter(record -> own.equals(source.get()));
        source.set(own);
        add(own.files(), true);
    }

    /** Undoes {@link #attach}. */
    void detach() {
        Source own = source.get();
        source.remove();
        if (own != null) {
            root.removeHandler(own.files());
            own.files().close();
        }
    }

    private static Handler files(Path data) throws IOException {
        Path directory = data.resolve("log");
        DurableFiles.directories(directory);
        return new FileHandler(directory.resolve("agent.%g.log").toString(), FILE_BYTES, FILES, true);
    }

    private void add(Handler handler, boolean traces) {
        handler.setFormatter(new Lines(traces));
        handler.setLevel(Level.ALL);
        root.addHandler(handler);
    }

    void flush() {
        for (Handler handler : root.getHandlers()) {
            handler.flush();
        }
    }

    /** One line for each record: time in UTC, level, the node if there are several, message. */
    private final class Lines extends Formatter {
        private final boolean traces;

        Lines(boolean traces) {
            this.traces = traces;
        }

        @Override
        public String format(LogRecord record) {
            Instant at = record.getInstant().truncatedTo(ChronoUnit.MILLIS);
            StringBuilder line = new StringBuilder().append(formatMessage(record));
            Throwable thrown = record.getThrown();
            if (thrown != null && traces) {
                StringWriter trace = new StringWriter();
                thrown.printStackTrace(new PrintWriter(trace));
                line.append('\n').append(trace.toString().stripTrailing());
            } else if (thrown != null) {
                line.append(": ").append(thrown);
            }
            Source from = source.get();
            return at + " " + record.getLevel().getName() + " " + (from == null ? "" : from.node() + ": ")
                    + KnownSecrets.redactor().text(line.toString()) + "\n";
        }
    }
}
