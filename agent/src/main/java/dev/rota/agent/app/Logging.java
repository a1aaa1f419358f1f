package dev.rota.agent.app;

import dev.rota.agent.file.DurableFiles;
import dev.rota.agent.secret.KnownSecrets;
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

/** Logs to standard error and, with stack traces, to five rotating 1 MB files in the data directory. Redacts secrets. */
final class Logging {
    private static final int FILE_BYTES = 1024 * 1024;
    private static final int FILES = 5;

    /** A strong reference, because garbage collection would discard the logger's configuration. */
    private final Logger root = Logger.getLogger("");

    private Logging() {}

    /** Installs the log handlers for the whole process. */
    static Logging open(Path data, boolean verbose) throws IOException {
        Logging logs = new Logging();
        for (Handler handler : logs.root.getHandlers()) {
            logs.root.removeHandler(handler);
        }
        Path directory = data.resolve("log");
        DurableFiles.directories(directory);
        logs.add(new FileHandler(directory.resolve("agent.%g.log").toString(), FILE_BYTES, FILES, true), true);
        logs.add(new ConsoleHandler(), verbose);
        Logger.getLogger("dev.rota").setLevel(verbose ? Level.FINE : Level.INFO);
        Logger.getLogger("io.grpc").setLevel(Level.WARNING);
        return logs;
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

    /** One line for each record: time in UTC, level, message. */
    private static final class Lines extends Formatter {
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
            return at + " " + record.getLevel().getName() + " "
                    + KnownSecrets.redactor().text(line.toString()) + "\n";
        }
    }
}
