package dev.rota.agent.app;

import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Suppresses logging while an interactive command runs steps and prints their results itself. */
final class LogSilencer {
    private LogSilencer() {}

    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /** Runs the work with the agent's logging turned off. */
    static <T> T run(Work<T> work) throws IOException, InterruptedException {
        Logger logger = Logger.getLogger("dev.rota.agent");
        @Nullable Level before = logger.getLevel();
        logger.setLevel(Level.OFF);
        try {
            return work.run();
        } finally {
            logger.setLevel(before);
        }
    }
}
