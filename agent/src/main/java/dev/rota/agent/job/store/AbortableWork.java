package dev.rota.agent.job.store;

import dev.rota.agent.action.api.AbortMark;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.contract.protocol.StepCode;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.RunStep;
import java.nio.file.FileSystemException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs work that changes nothing of the product on a thread of its own, so that an abort or the step's time limit ends it at once. */
public final class AbortableWork {
    private AbortableWork() {}

    /** An {@link ActionFailure} of the work is passed on. Any other failure gets this code. */
    public static <T> T run(JobDirectory directory, RunStep order, Clock clock, StepCode code, Callable<T> task)
            throws ActionFailure, InterruptedException {
        Deadline deadline = Deadline.in(Duration.ofMillis(Integer.toUnsignedLong(order.getTimeoutMs())), clock);
        FutureTask<T> work = new FutureTask<>(task);
        Thread worker = DaemonThreads.thread("transfer", work);
        worker.start();
        try {
            for (worker.join(1000); !work.isDone(); worker.join(1000)) {
                if (new AbortMark(directory.path()).isSet()) {
                    throw new ActionFailure(StepCode.ABORTED, "the abort ended it");
                }
                if (deadline.passed()) {
                    throw new ActionFailure(code, "it did not finish in time");
                }
            }
            return work.get();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof ActionFailure failure
                    ? failure
                    : new ActionFailure(
                            code,
                            cause instanceof FileSystemException
                                    ? cause.toString()
                                    : String.valueOf(cause.getMessage()));
        } finally {
            worker.interrupt();
            worker.join();
        }
    }
}
