package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects a coordinator and opens channels lazily. Tries the last responding one first and follows leader redirects;
 * the leader needs a certificate from the same authority. Not thread-safe.
 */
final class Endpoints implements AutoCloseable {
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(1);

    /** The most redirects that one call follows per round. More indicate a redirect loop, not an election. */
    private static final int MAX_HOPS = 5;

    /** The size beyond which redirects no longer extend the address list. */
    private static final int MAX_FOUND = 16;

    /** How long one call waits for an election. It exceeds the time needed to detect a hung leader. */
    private static final Duration ELECTION = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The connect timeout before trying the next coordinator. A hung coordinator neither accepts nor refuses connections. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final List<String> addresses;
    private final String identity;
    private final Function<String, ManagedChannel> connector;
    private final Pacer pacer;
    private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();
    private final AnnouncedCoordinators announced = new AnnouncedCoordinators();
    private int current;

    /**
     * Creates the endpoints without connecting.
     *
     * @param addresses in the order they are tried
     * @param identity the identity's location, for messages
     * @param pacer waits for elections
     */
    Endpoints(List<String> addresses, String identity, Function<String, ManagedChannel> connector, Pacer pacer) {
        this.addresses = new ArrayList<>(addresses);
        this.identity = identity;
        this.connector = connector;
        this.pacer = pacer;
    }

    /** A call to one coordinator. */
    interface Attempt<T, E extends Exception, F extends Exception> {
        /** Makes the call. After a {@link CommandFailure}, the next coordinator is tried if that may help. */
        T on(Channel channel) throws E, F;
    }

    /**
     * Tries the coordinators in order until one responds, following leader redirects. Repeats for a bounded time while they report no
     * leader. A coordinator that is slow to accept a connection gets its full timeout only if no other one has responded.
     */
    <T, E extends Exception, F extends Exception> T first(Attempt<T, E, F> attempt) throws E, F {
        adoptAnnounced();
        Duration end = pacer.uptime().plus(ELECTION);
        boolean patient = addresses.size() == 1;
        while (true) {
            Round<T> round = round(attempt, patient);
            if (round.answer() != null) {
                return round.answer();
            }
            boolean waiting = round.failures().stream().anyMatch(CallFailures::notLeader);
            if (!waiting || pacer.uptime().compareTo(end) >= 0 || !paused()) {
                if (patient) {
                    throw CallFailures.unreachable(round.failures(), round.tried(), identity);
                }
                patient = true;
            }
        }
    }

    /** The response, or the failure of each coordinator that was tried. */
    private record Round<T>(@Nullable T answer, List<CommandFailure> failures, List<String> tried) {}

    private <T, E extends Exception, F extends Exception> Round<T> round(Attempt<T, E, F> attempt, boolean patient)
            throws E, F {
        List<CommandFailure> failures = new ArrayList<>();
        List<String> tried = new ArrayList<>();
        Set<String> silent = new HashSet<>();
        int hops = 0;
        while (!tried.containsAll(addresses)) {
            String address = addresses.get(current);
            try {
                return new Round<>(attempt.on(patient ? channel() : connected()), failures, tried);
            } catch (CommandFailure failure) {
                if (!CallFailures.elsewhere(failure)) {
                    throw failure;
                }
                failures.add(failure);
                tried.add(address);
                if (!CallFailures.notLeader(failure)) {
                    silent.add(address);
                }
                if (hops < MAX_HOPS && follow(failure, silent)) {
                    hops++;
                } else {
                    skip(tried);
                }
            }
        }
        return new Round<>(null, failures, tried);
    }

    private boolean paused() {
        try {
            pacer.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Switches to the leader that a failure names. Returns false if it names none, the current one or an unresponsive one. */
    private boolean follow(CommandFailure failure, Set<String> silent) {
        String leader = CallFailures.leader(failure).orElse("");
        if (leader.isEmpty() || leader.equals(addresses.get(current)) || silent.contains(leader)) {
            return false;
        }
        if (!addresses.contains(leader)) {
            if (addresses.size() >= MAX_FOUND) {
                return false;
            }
            addresses.add(leader);
        }
        current = addresses.indexOf(leader);
        return true;
    }

    /** The channel to the current coordinator. */
    Channel channel() {
        return ClientInterceptors.intercept(managed(), announced);
    }

    /** The addresses of all coordinators, if a leader has sent them. */
    Optional<List<String>> announced() {
        return announced.latest();
    }

    private void adoptAnnounced() {
        announced().orElse(List.of()).stream()
                .filter(address -> !addresses.contains(address))
                .limit(Math.max(0, MAX_FOUND - addresses.size()))
                .toList()
                .forEach(addresses::add);
    }

    private Channel connected() {
        ManagedChannel channel = managed();
        if (connects(channel)) {
            return ClientInterceptors.intercept(channel, announced);
        }
        throw CommandFailure.passing(ExitCode.NO_COORDINATOR, "the connection timed out", "", null);
    }

    /** Whether the connection attempt succeeds or fails within {@link #PATIENCE}. */
    private static boolean connects(ManagedChannel channel) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        ConnectivityState state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            try {
                if (!changed.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return false;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            state = channel.getState(true);
        }
        return true;
    }

    private ManagedChannel managed() {
        ManagedChannel channel = channels.computeIfAbsent(addresses.get(current), connector);
        // gRPC's reconnect backoff grows to minutes, and callers already apply their own.
        channel.resetConnectBackoff();
        return channel;
    }

    /** Advances to the next untried coordinator, or to the next one if all were tried. */
    private void skip(List<String> tried) {
        do {
            current = (current + 1) % addresses.size();
        } while (tried.contains(addresses.get(current)) && !tried.containsAll(addresses));
    }

    /** Handles a failed stream: switches to the leader if the failure names it, otherwise to the next coordinator. */
    CommandFailure left(CommandFailure failure) {
        CommandFailure located = CallFailures.elsewhere(failure)
                ? CallFailures.unreachable(List.of(failure), List.of(addresses.get(current)), identity)
                : failure;
        adoptAnnounced();
        if (!follow(failure, Set.of())) {
            skip(List.of());
        }
        return located;
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels.values()) {
                if (!channel.awaitTermination(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
