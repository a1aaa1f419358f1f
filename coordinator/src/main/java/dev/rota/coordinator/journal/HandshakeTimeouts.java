package dev.rota.coordinator.journal;

import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Times out TLS handshakes. A hung peer still accepts connections, and waiting for it would delay messages to other
 * peers.
 */
final class HandshakeTimeouts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeTimeouts.class);

    private final Duration limit;
    private final ScheduledThreadPoolExecutor timer;

    HandshakeTimeouts(Duration limit) {
        this.limit = limit;
        this.timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("journal-handshakes"));
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Closes the new socket unless its connection and handshake are done in time. */
    void watch(Socket socket) {
        if (timer.isShutdown()) {
            return;
        }
        Future<?> end = timer.schedule(() -> close(socket), limit.toMillis(), TimeUnit.MILLISECONDS);
        ((SSLSocket) socket).addHandshakeCompletedListener(done -> end.cancel(false));
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("abandoned connection: {}", e.toString());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
