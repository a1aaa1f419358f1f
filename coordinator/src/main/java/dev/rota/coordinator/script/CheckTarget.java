package dev.rota.coordinator.script;

import java.time.Duration;
import java.util.List;

/** The URL or named command that a script checks. */
public sealed interface CheckTarget {
    /** How long the check is retried until it passes; zero for a single attempt. */
    Duration within();

    /** A short description of the target. */
    String what();

    /**
     * Fetches a URL.
     *
     * @param status the accepted status codes, such as {@code 200..299}; empty for any success code
     * @param contains text that the response must contain; empty for any
     */
    record Http(String url, List<String> status, String contains, Duration within) implements CheckTarget {
        public Http {
            status = List.copyOf(status);
        }

        @Override
        public String what() {
            return url;
        }
    }

    /** Runs a named command from the coordinators' configuration. */
    record Command(String name, Duration within) implements CheckTarget {
        @Override
        public String what() {
            return "command " + name;
        }
    }
}
