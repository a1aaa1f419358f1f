package dev.rota.agent.link;

import dev.rota.internal.KnownCoordinators;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.IdentifyRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** Tests whether this agent would reach a coordinator after the loss of the leader. Thread-safe. */
final class FailoverProbe {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);
    private static final Duration AFTER_SUCCESS = Duration.ofMinutes(5);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
    /** A balancer may choose the leader more than once. */
    private static final int PROXY_ATTEMPTS = 3;

    private static final int MAX_REPORT = 2000;

    private final KnownCoordinators known;
    private final ChannelFactory channels;
    private final LongSupplier nanos;
    private final AtomicBoolean running = new AtomicBoolean();
    private String leader = "";
    private long dueNanos;
    private int failures;
    private String report = "";

    FailoverProbe(KnownCoordinators known, ChannelFactory channels, LongSupplier nanos) {
        this.known = known;
        this.channels = channels;
        this.nanos = nanos;
    }

    /** Begins again for another leader or other addresses. */
    synchronized void reset(String name) {
        leader = name;
        dueNanos = nanos.getAsLong();
        failures = 0;
    }

    /** The addresses that failed, and why. Empty until two tests in a row have failed, because a coordinator may just be starting. */
    synchronized String unreachable() {
        return failures < 2 ? "" : report;
    }

    /** Starts a test in the background, if one is due. */
    synchronized void poll(Executor executor) {
        if (leader.isEmpty()
                || known.learned().isEmpty()
                || nanos.getAsLong() - dueNanos < 0
                || !running.compareAndSet(false, true)) {
            return;
        }
        String tested = leader;
        executor.execute(() -> {
            try {
                record(tested, test(tested));
            } finally {
                running.set(false);
            }
        });
    }

    private synchronized void record(String tested, Optional<String> failure) {
        if (tested.equals(leader)) {
            failures = failure.isPresent() ? failures + 1 : 0;
            report = failure.map(text -> text.substring(0, Math.min(text.length(), MAX_REPORT)))
                    .orElse("");
            dueNanos = nanos.getAsLong() + (failure.isPresent() ? AFTER_FAILURE : AFTER_SUCCESS).toNanos();
        }
    }

    private Optional<String> test(String current) {
        List<String> causes = new ArrayList<>();
        for (String address : known.all()) {
            try {
                for (int left = known.learned().contains(address) ? 1 : PROXY_ATTEMPTS; left > 0; left--) {
                    if (!identify(address).equals(current)) {
                        return Optional.empty();
                    }
                }
            } catch (IOException | StatusRuntimeException e) {
                causes.add(address + " (" + cause(e) + ")");
            }
        }
        return Optional.of(
                causes.isEmpty()
                        ? String.join(", ", known.all()) + ", which all lead to " + current
                        : String.join(", ", causes));
    }

    private String identify(String address) throws IOException {
        ManagedChannel channel = channels.open(address, Runnable::run);
        try {
            return AgentLinkGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_LIMIT)
                    .identify(IdentifyRequest.getDefaultInstance())
                    .getName();
        } finally {
            channel.shutdownNow();
        }
    }

    private static String cause(Exception e) {
        if (Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer";
        }
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }
}
