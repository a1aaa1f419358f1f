package dev.rota.coordinator.port.check;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs HTTP, TCP and command checks from the coordinator. */
public interface ExternalChecks {
    /**
     * Starts a check without blocking. {@code answer} is called exactly once, on any thread. A check that reaches its timeout fails then.
     * Never throws.
     */
    void ask(Check check, Duration timeout, Consumer<CheckResult> answer);

    /** The process that this host has started for a {@link Check.Run#job}; empty if it knows of none. */
    default Optional<CommandProcess> process(String job) {
        return Optional.empty();
    }
}
