package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Text;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Translates gRPC failures into operator messages and exit codes. */
public final class CallFailures {
    /** Trailer that carries the coordinator's own code. */
    static final Metadata.Key<String> ROTA_CODE = Metadata.Key.of("rota-code", Metadata.ASCII_STRING_MARSHALLER);

    /** Trailer that carries the leader's address, {@code host:port}. */
    static final Metadata.Key<String> ROTA_LEADER = Metadata.Key.of("rota-leader", Metadata.ASCII_STRING_MARSHALLER);

    /** Transient statuses, as caused by a broken connection or a stopping server. The call may succeed elsewhere or later. */
    private static final Set<Status.Code> PASSING = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.CANCELLED,
            Status.Code.ABORTED,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.INTERNAL,
            Status.Code.UNKNOWN);

    /** Limits a message, since some exceptions quote the whole response. */
    private static final int LONGEST_SENTENCE = 1000;

    /** The TLS library's error for a key that does not match the certificate. */
    private static final String KEY_MISMATCH = "KEY_VALUES_MISMATCH";

    private CallFailures() {}

    static CommandFailure of(Throwable thrown) {
        Status status = Status.fromThrowable(thrown);
        String rotaCode = rotaCode(Status.trailersFromThrowable(thrown));
        ExitCode exitCode = ExitCode.ofStatus(status.getCode().name(), rotaCode);
        String sentence = sentence(status);
        if (status.getCode() == Status.Code.UNIMPLEMENTED && sentence.startsWith("Method not found")) {
            sentence += "; the coordinator runs an older release of Rota, so upgrade it first";
        }
        return PASSING.contains(status.getCode())
                ? CommandFailure.passing(exitCode, sentence, rotaCode, thrown)
                : CommandFailure.refused(exitCode, sentence, rotaCode, thrown);
    }

    /** Whether to try another coordinator: this one is unreachable, unresponsive or has no leader. */
    static boolean elsewhere(CommandFailure failure) {
        return failure.passing() && failure.exitCode() == ExitCode.NO_COORDINATOR;
    }

    /** Whether the coordinator responded but is not the leader. */
    static boolean notLeader(CommandFailure failure) {
        return RefusalCode.NOT_LEADER.matches(failure.rotaCode());
    }

    /** The leader's address from the failure's trailers. */
    static Optional<String> leader(CommandFailure failure) {
        Metadata trailers = failure.getCause() == null ? null : Status.trailersFromThrowable(failure.getCause());
        return Optional.ofNullable(trailers).map(t -> t.get(ROTA_LEADER)).filter(CallFailures::address);
    }

    private static boolean address(String text) {
        try {
            return !Address.parse(text).host().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Combines the failures of all coordinators into one message with hints. */
    static CommandFailure unreachable(List<CommandFailure> failures, List<String> addresses, String identity) {
        CommandFailure last = failures.get(failures.size() - 1);
        if (last.sentence().contains(KEY_MISMATCH)) {
            return ClientCredentials.unusable(Path.of(identity), "key.pem does not match cert.pem");
        }
        Optional<CommandFailure> outOfDate = outOfDate(failures, addresses, identity);
        if (outOfDate.isPresent()) {
            return outOfDate.get();
        }
        String sentence;
        if (failures.size() == 1 && timedOut(last)) {
            sentence = "the request to " + addresses.get(0) + " timed out";
        } else if (failures.size() == 1) {
            sentence = last.rotaCode().isEmpty()
                    ? "no coordinator at " + addresses.get(0) + ": " + last.sentence()
                    : last.sentence();
        } else {
            StringBuilder all = new StringBuilder("no coordinator answers");
            for (int i = 0; i < failures.size(); i++) {
                all.append(i == 0 ? ": " : ", ")
                        .append(addresses.get(i))
                        .append(" (")
                        .append(failures.get(i).sentence())
                        .append(')');
            }
            sentence = all.toString();
        }
        CommandFailure failure = CommandFailure.passing(
                        ExitCode.NO_COORDINATOR, sentence, last.rotaCode(), last.getCause())
                .hint(ClientCredentials.diagnose(Path.of(identity)).orElseGet(() -> hint(addresses, identity)));
        if (failures.stream().anyMatch(CallFailures::timedOut)) {
            failure = failure.hint("if 'rota status' answers, the coordinator is only slow, and may still complete the"
                    + " request; allow more time with --timeout");
        }
        return failures.stream().anyMatch(f -> notLeader(f) && leader(f).isEmpty())
                ? failure.hint(
                        "if a majority of the coordinators is lost for good, see: rota-coordinator recover --help")
                : failure;
    }

    /** The failure with an expired or not yet valid certificate as its cause, followed by any unrelated failures. */
    private static Optional<CommandFailure> outOfDate(
            List<CommandFailure> failures, List<String> addresses, String identity) {
        if (failures.stream().anyMatch(failure -> !failure.rotaCode().isEmpty())) {
            // A coordinator has answered, so the certificates did not prevent a connection.
            return Optional.empty();
        }
        Optional<CertificateValidity> own = ClientCredentials.outOfDate(Path.of(identity));
        Optional<CertificateValidity> first = own;
        List<String> others = new ArrayList<>();
        for (int i = 0; i < failures.size(); i++) {
            CommandFailure failure = failures.get(i);
            Optional<CertificateValidity> peer = CertificateValidity.ofCoordinator(addresses.get(i), failure);
            if (first.isEmpty() && peer.isPresent()) {
                first = peer;
            } else if (peer.isPresent()) {
                others.add("also, " + peer.get().cause());
            } else if (own.isEmpty() || neverConnected(failure)) {
                others.add("also, no coordinator at " + addresses.get(i) + ": " + failure.sentence());
            }
        }
        return first.map(certificate -> {
            CommandFailure failure =
                    certificate.failure(failures.get(failures.size() - 1).getCause());
            for (String other : others) {
                failure = failure.hint(other);
            }
            return failure;
        });
    }

    private static boolean timedOut(CommandFailure failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    private static boolean neverConnected(CommandFailure failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException || cause instanceof UnknownHostException) {
                return true;
            }
        }
        return false;
    }

    private static String hint(List<String> addresses, String identity) {
        return "tried " + String.join(", ", addresses) + " with the identity in " + identity
                + "; choose others with --coordinator and --identity";
    }

    private static String rotaCode(@Nullable Metadata trailers) {
        String code = trailers == null ? null : trailers.get(ROTA_CODE);
        return code == null ? "" : code;
    }

    private static String sentence(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "the request timed out";
        }
        List<Throwable> causes = new ArrayList<>();
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            causes.add(cause);
        }
        String transport = causes.isEmpty() ? "" : transport(causes);
        String description = status.getDescription();
        if (!transport.isEmpty()) {
            return transport;
        }
        return description == null || description.isBlank()
                ? status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                : oneLine(description);
    }

    /** Describes why a connection failed; empty if the causes are not transport errors. */
    private static String transport(List<Throwable> causes) {
        Throwable root = causes.get(causes.size() - 1);
        String message = root.getMessage() == null ? "" : oneLine(root.getMessage());
        if (root instanceof UnknownHostException) {
            return "unknown host";
        }
        if (root instanceof ConnectException) {
            return message.contains("timed out") ? "the connection timed out" : "connection refused";
        }
        if (root instanceof NotSslRecordException) {
            return "the server does not use TLS";
        }
        if (root instanceof CertificateExpiredException || root instanceof CertificateNotYetValidException) {
            return "its certificate is expired or not yet valid: " + message;
        }
        if (causes.stream()
                .anyMatch(c -> c instanceof CertPathBuilderException || c instanceof CertPathValidatorException)) {
            return "its certificate was not issued by the CA in ca.pem";
        }
        if (root instanceof CertificateException) {
            return "its certificate is not valid for this address: " + message;
        }
        if (root instanceof SSLException && message.contains("ALERT")) {
            return "it rejected your certificate: " + message;
        }
        return root instanceof StatusException || root instanceof StatusRuntimeException ? "" : message;
    }

    private static String oneLine(String text) {
        String line = text.strip().replaceAll("\\s*\\R\\s*", " ");
        return Text.excerpt(line, LONGEST_SENTENCE);
    }
}
