package dev.rota.coordinator.port.check;

import java.time.Duration;
import java.util.function.Consumer;

/** Runs HTTP, TCP and command checks from the coordinator. */
public interface ExternalChecks {
    /**
     * Asks, and returns at once. The answer comes once, from any thread; what is not answered within the timeout is answered then, and
     * not well. Never throws.
     */
    void ask(Check check, Duration timeout, Consumer<CheckResult> answer);
}
