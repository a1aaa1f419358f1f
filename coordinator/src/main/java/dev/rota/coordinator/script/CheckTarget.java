package dev.rota.coordinator.script;

import java.time.Duration;
import java.util.List;

/** The URL or named command that a script checks. */
public sealed interface CheckTarget {
    /** How long it is asked again until the answer is good; zero: it is asked once. */
    Duration within();

    /** What is asked, in a few words. */
    String what();

    /**
     * An address is fetched.
     *
     * @param status those that are accepted, such as {@code 200..299}; none: all that mean success
     * @param contains must be in the answer; empty: anything will do
     */
    record Http(String url, List<String> status, String contains, Duration within) implements CheckTarget {
        /** Copies the list. */
        public Http {
            status = List.copyOf(status);
        }

        @Override
        public String what() {
            return url;
        }
    }

    /** A command of the coordinators' configuration is run, by its name. */
    record Command(String name, Duration within) implements CheckTarget {
        @Override
        public String what() {
            return "command " + name;
        }
    }
}
