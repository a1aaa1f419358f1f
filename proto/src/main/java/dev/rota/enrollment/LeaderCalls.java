package dev.rota.enrollment;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Makes one blocking call to the leader, with a new connection for each attempt. */
public final class LeaderCalls {
    private static final Metadata.Key<String> LEADER = Metadata.Key.of("rota-leader", Metadata.ASCII_STRING_MARSHALLER);

    /** Longer than an election takes. */
    private static final int MAX_ROUNDS = 20;

    private static final long PAUSE_MS = 500;

    private LeaderCalls() {}

    /** Opens a channel to {@code host:port}. */
    public interface Connector {
        ManagedChannel open(String address) throws IOException;
    }

    /**
     * Tries the coordinators in order, and a leader that one of them names. Repeats while they report no leader.
     *
     * @throws EnrollmentException with each coordinator's error, or with the leader's refusal
     */
    public static <T> T call(List<String> coordinators, Connector connector, Function<Channel, T> call)
            throws IOException, InterruptedException {
        for (int round = 1; ; round++) {
            Map<String, String> failures = new LinkedHashMap<>();
            Deque<String> untried = new ArrayDeque<>(coordinators);
            boolean answered = false;
            for (String address = untried.poll(); address != null; address = untried.poll()) {
                if (failures.containsKey(address)) {
                    continue;
                }
                ManagedChannel channel = connector.open(address);
                try {
                    return call.apply(channel);
                } catch (StatusRuntimeException e) {
                    failures.put(address, transientCause(e));
                    answered |= e.getStatus().getCode() == Status.Code.UNAVAILABLE && e.getCause() == null;
                    Optional.ofNullable(e.getTrailers()).map(t -> t.get(LEADER)).ifPresent(untried::push);
                } finally {
                    channel.shutdownNow();
                }
            }
            if (!answered || round == MAX_ROUNDS) {
                throw new EnrollmentException(
                        EnrollmentException.Reason.UNREACHABLE,
                        failures.entrySet().stream()
                                .map(failure -> failure.getKey() + " (" + failure.getValue() + ")")
                                .collect(Collectors.joining(", ", "no usable coordinator: ", "")),
                        null);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** Describes a failure that another coordinator may not have, and throws any other. */
    private static String transientCause(StatusRuntimeException e) throws EnrollmentException {
        Status status = e.getStatus();
        String description = Objects.requireNonNullElse(
                status.getDescription(), status.getCode().name());
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return switch (status.getCode()) {
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                throw new EnrollmentException(EnrollmentException.Reason.DENIED, description, e);
            case INVALID_ARGUMENT -> throw new EnrollmentException(EnrollmentException.Reason.INVALID, description, e);
            case FAILED_PRECONDITION, NOT_FOUND ->
                throw new EnrollmentException(EnrollmentException.Reason.REFUSED, description, e);
            case UNIMPLEMENTED -> "its version of Rota is too old";
            case DEADLINE_EXCEEDED -> "no answer in time";
            default -> e.getCause() == null ? description : Objects.requireNonNullElse(root.getMessage(), description);
        };
    }
}
