package dev.rota.load.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** One quorum queue with a publisher, which waits for each confirm, and a consumer; both fail over when they lose their node. */
final class QueueClient {
    private static final Duration CONNECT = Duration.ofSeconds(2);
    private static final Duration CONFIRM = Duration.ofSeconds(5);
    /** A message that no node has confirmed within this time counts as refused. */
    private static final Duration GIVE_UP = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration RETRY = Duration.ofMillis(50);
    private static final int PREFETCH = 100;

    private final String queue;
    private final List<Address> nodes;
    private final int replicas;
    private final BitSet confirmed = new BitSet();
    private final BitSet received = new BitSet();
    private final AtomicLong reconnects = new AtomicLong();
    private final Thread publisher;
    private final Thread consumer;
    private final CountDownLatch begun = new CountDownLatch(1);
    private long repeated;
    private long refused;
    private long maxGapNanos;
    private volatile boolean publishing = true;
    private volatile boolean consuming = true;

    QueueClient(String queue, List<InetSocketAddress> nodes, int first) {
        this.queue = queue;
        this.replicas = nodes.size();
        List<Address> all = new ArrayList<>(nodes.stream()
                .map(node -> new Address(node.getHostString(), node.getPort()))
                .toList());
        Collections.rotate(all, first);
        this.nodes = List.copyOf(all);
        this.publisher = DaemonThreads.thread("publish " + queue, this::publish);
        this.consumer = DaemonThreads.thread("consume " + queue, this::consume);
    }

    void start() {
        publisher.start();
        consumer.start();
    }

    /** Returns when the first message is confirmed. */
    boolean awaitBegun(Duration within) throws InterruptedException {
        return begun.await(within.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stopPublishing() throws InterruptedException {
        publishing = false;
        publisher.join();
    }

    /** Stops the consumer once it has received all confirmed messages, or at the timeout. */
    void stopConsuming(Duration within) throws InterruptedException {
        long end = System.nanoTime() + within.toNanos();
        synchronized (received) {
            while (missing() > 0 && System.nanoTime() - end < 0) {
                received.wait(RETRY.toMillis());
            }
        }
        close();
        consumer.join();
    }

    /** Stops the publisher and the consumer without waiting. */
    void close() {
        publishing = false;
        consuming = false;
        publisher.interrupt();
        consumer.interrupt();
    }

    private int missing() {
        BitSet missing = (BitSet) confirmed.clone();
        missing.andNot(received);
        return missing.cardinality();
    }

    /** Call it after the publisher and the consumer have stopped. */
    AmqpFigures figures() {
        return new AmqpFigures(
                1,
                confirmed.cardinality(),
                confirmed.cardinality() - missing(),
                repeated,
                reconnects.get(),
                refused,
                TimeUnit.NANOSECONDS.toMillis(maxGapNanos));
    }

    private Connection connect() throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setExceptionHandler(new Silent());
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout((int) CONNECT.toMillis());
        factory.setHandshakeTimeout((int) CONNECT.toMillis());
        factory.setRequestedHeartbeat((int) CONFIRM.toSeconds());
        return factory.newConnection(nodes);
    }

    /** Lost connections are expected, so they are counted instead of logged. */
    private static final class Silent extends ForgivingExceptionHandler {
        @Override
        protected void log(String message, Throwable thrown) {}
    }

    private void declare(Channel channel) throws IOException {
        channel.queueDeclare(
                queue, true, false, false, Map.of("x-queue-type", "quorum", "x-quorum-initial-group-size", replicas));
    }

    private void publish() {
        int next = 0;
        long offeredSince = System.nanoTime();
        long last = 0;
        while (publishing) {
            try (Connection connection = connect();
                    Channel channel = connection.createChannel()) {
                declare(channel);
                channel.confirmSelect();
                while (publishing) {
                    channel.basicPublish(
                            "",
                            queue,
                            MessageProperties.PERSISTENT_BASIC,
                            Integer.toString(next).getBytes(StandardCharsets.UTF_8));
                    if (!channel.waitForConfirms(CONFIRM.toMillis())) {
                        throw new IOException("message " + next + " was refused");
                    }
                    long now = System.nanoTime();
                    maxGapNanos = last == 0 ? 0 : Math.max(maxGapNanos, now - last);
                    last = now;
                    synchronized (received) {
                        confirmed.set(next);
                    }
                    begun.countDown();
                    next++;
                    offeredSince = now;
                    TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
                }
            } catch (IOException | TimeoutException | ShutdownSignalException lost) {
                // Republish through another node. If the broker already has the message, it is delivered twice.
                reconnects.incrementAndGet();
                if (System.nanoTime() - offeredSince > GIVE_UP.toNanos()) {
                    refused++;
                    next++;
                    offeredSince = System.nanoTime();
                }
                if (pause()) {
                    return;
                }
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    private static boolean pause() {
        try {
            TimeUnit.NANOSECONDS.sleep(RETRY.toNanos());
            return false;
        } catch (InterruptedException closed) {
            return true;
        }
    }

    private void consume() {
        try {
            // Subscribing while the queue's replicas are still starting can crash the broker's channel.
            begun.await();
        } catch (InterruptedException closed) {
            return;
        }
        while (consuming) {
            try (Connection connection = connect();
                    Channel channel = connection.createChannel()) {
                declare(channel);
                channel.basicQos(PREFETCH);
                CountDownLatch ended = new CountDownLatch(1);
                channel.basicConsume(queue, false, new DefaultConsumer(channel) {
                    @Override
                    public void handleDelivery(
                            String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body)
                            throws IOException {
                        take(Integer.parseInt(new String(body, StandardCharsets.UTF_8)));
                        channel.basicAck(envelope.getDeliveryTag(), false);
                    }

                    @Override
                    public void handleCancel(String tag) {
                        ended.countDown();
                    }

                    @Override
                    public void handleShutdownSignal(String tag, ShutdownSignalException signal) {
                        ended.countDown();
                    }
                });
                ended.await();
                reconnects.incrementAndGet();
            } catch (IOException | TimeoutException | ShutdownSignalException lost) {
                reconnects.incrementAndGet();
            } catch (InterruptedException closed) {
                return;
            }
            if (pause()) {
                return;
            }
        }
    }

    private void take(int message) {
        synchronized (received) {
            if (received.get(message)) {
                repeated++;
            }
            received.set(message);
            received.notifyAll();
        }
    }
}
