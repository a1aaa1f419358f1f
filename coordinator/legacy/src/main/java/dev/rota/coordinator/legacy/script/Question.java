package dev.rota.coordinator.legacy.script;

import java.time.Duration;
import java.util.List;

/** Frozen copy of {@code script.Question} as of journal format 6. */
public sealed interface Question {
    Duration within();

    record Http(String url, List<String> status, String contains, Duration within) implements Question {
        public Http {
            status = List.copyOf(status);
        }
    }

    record Command(String name, Duration within) implements Question {}
}
