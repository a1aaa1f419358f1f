package dev.rota.e2e;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Adapts Awaitility to integration tests that run in parallel. JUnit finds it through {@code META-INF/services}. */
public final class PollingDefaults implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        // A poll often starts a JVM, so a long wait polls less often.
        Awaitility.setDefaultPollInterval((count, previous) -> Duration.ofMillis(Math.min(1000, 200L * count)));
        // The exception may belong to another test's thread.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
