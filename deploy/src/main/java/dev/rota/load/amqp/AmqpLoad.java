package dev.rota.load.amqp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Publishers and consumers of several quorum queues, which run until stopped. */
public final class AmqpLoad implements AutoCloseable {
    private static final Duration BEGIN_WITHIN = Duration.ofSeconds(60);
    private static final Duration DRAIN_WITHIN = Duration.ofSeconds(30);

    private final List<QueueClient> clients = new ArrayList<>();

    /** Creates the clients for that many queues without connecting. */
    public AmqpLoad(List<InetSocketAddress> nodes, int queues) {
        for (int i = 0; i < queues; i++) {
            clients.add(new QueueClient("rota-" + (i + 1), nodes, i));
        }
    }

    /**
     * Returns when every queue has confirmed a message.
     *
     * @throws IOException if one does not
     */
    public void start() throws IOException, InterruptedException {
        clients.forEach(QueueClient::start);
        for (QueueClient client : clients) {
            if (!client.awaitBegun(BEGIN_WITHIN)) {
                throw new IOException("a queue took no message within " + BEGIN_WITHIN.toSeconds() + " s");
            }
        }
    }

    /** Stops the publishers, lets the consumers drain the queues, and returns the figures. */
    public AmqpFigures stop() throws InterruptedException {
        for (QueueClient client : clients) {
            client.stopPublishing();
        }
        for (QueueClient client : clients) {
            client.stopConsuming(DRAIN_WITHIN);
        }
        return clients.stream()
                .map(QueueClient::figures)
                .reduce((a, b) -> new AmqpFigures(
                        a.queues() + b.queues(),
                        a.confirmed() + b.confirmed(),
                        a.received() + b.received(),
                        a.repeated() + b.repeated(),
                        a.reconnects() + b.reconnects(),
                        a.refused() + b.refused(),
                        Math.max(a.maxGapMs(), b.maxGapMs())))
                .orElseThrow();
    }

    @Override
    public void close() {
        clients.forEach(QueueClient::close);
    }
}
