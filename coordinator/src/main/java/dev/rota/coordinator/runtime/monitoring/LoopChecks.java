package dev.rota.coordinator.runtime.monitoring;

import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.CommandProcess;
import dev.rota.coordinator.port.check.ExternalChecks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Runs external checks and delivers each result once on the event loop, discarding late ones. */
public final class LoopChecks {
    /** Added to a check's timeout, in case the adapter fails to enforce it. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final ExternalChecks outside;
    private final ScheduledExecutorService loop;

    public LoopChecks(ExternalChecks outside, ScheduledExecutorService loop) {
        this.outside = outside;
        this.loop = loop;
    }

    public void ask(Check check, Duration timeout, Consumer<CheckResult> answer) {
        AtomicBoolean answered = new AtomicBoolean();
        ScheduledFuture<?> late = loop.schedule(
                () -> {
                    if (answered.compareAndSet(false, true)) {
                        answer.accept(new CheckResult(false, "no response within " + timeout.toMillis() + " ms"));
                    }
                },
                timeout.plus(GRACE).toMillis(),
                TimeUnit.MILLISECONDS);
        outside.ask(
                check,
                timeout,
                a -> onLoop(() -> {
                    if (answered.compareAndSet(false, true)) {
                        late.cancel(false);
                        answer.accept(a);
                    }
                }));
    }

    public Optional<CommandProcess> process(String job) {
        return outside.process(job);
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            // The loop is shut down, so the result is no longer needed.
            return;
        }
    }
}
