package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client-streaming call with flow control. The caller's thread sends the messages; gRPC's thread only wakes it. */
final class Transfer<Q, A> implements ClientResponseObserver<Q, A>, AutoCloseable {
    /** The API's maximum chunk size, in bytes. */
    static final int PIECE = 262_144;

    /**
     * The wait for the response after the last chunk. The coordinator processes chunks on arrival, so only fsync, replication and the
     * commit remain.
     */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(5);

    private final Duration stall;
    private final Semaphore changed = new Semaphore(0);
    private @Nullable ClientCallStreamObserver<Q> call;
    private volatile @Nullable A answer;
    private volatile @Nullable Throwable error;

    /** Creates a transfer that fails if flow control blocks it for longer than {@code stall}. */
    Transfer(Duration stall) {
        this.stall = stall;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> stream) {
        call = stream;
        stream.setOnReadyHandler(changed::release);
    }

    @Override
    public void onNext(A message) {
        answer = message;
        changed.release();
    }

    @Override
    public void onError(Throwable thrown) {
        error = thrown;
        changed.release();
    }

    @Override
    public void onCompleted() {
        changed.release();
    }

    /** Sends the first message, without waiting for flow control. */
    void begin(Q message) {
        call().onNext(message);
    }

    /** Sends a message when flow control allows. Returns false if the coordinator has already responded or failed. */
    boolean put(Q message) throws InterruptedException {
        while (error == null && answer == null) {
            if (call().isReady()) {
                call().onNext(message);
                return true;
            }
            await(stall, "the coordinator stopped accepting the upload");
        }
        return false;
    }

    /** Completes the request stream and waits for the response. */
    A finish() throws InterruptedException {
        if (error == null && answer == null) {
            call().onCompleted();
        }
        while (true) {
            Throwable thrown = error;
            if (thrown != null) {
                throw CallFailures.of(thrown);
            }
            A message = answer;
            if (message != null) {
                return message;
            }
            await(ANSWER_LIMIT, "the coordinator received the whole file but did not respond");
        }
    }

    /** Cancels the call unless it has been answered. */
    @Override
    public void close() {
        if (answer == null) {
            call().cancel("upload cancelled", null);
        }
    }

    private ClientCallStreamObserver<Q> call() {
        return Objects.requireNonNull(call, "call has not been started");
    }

    private void await(Duration limit, String otherwise) throws InterruptedException {
        if (!changed.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            throw CommandFailure.passing(ExitCode.NO_COORDINATOR, otherwise, "", null);
        }
    }
}
