package dev.rota.enrollment;

import com.google.protobuf.ByteString;
import dev.rota.net.PemFiles;
import dev.rota.wire.enrollment.v1.EnrollRequest;
import dev.rota.wire.enrollment.v1.EnrollmentGrpc;
import dev.rota.wire.enrollment.v1.GetAuthorityRequest;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.JoiningCoordinator;
import dev.rota.wire.enrollment.v1.JoiningNode;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exchanges a join token for a certificate. The token is sent only to a coordinator that the fingerprint vouches for. */
public final class Enrollment {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(18);

    private final List<String> coordinators;
    private final List<X509Certificate> authorities;

    private Enrollment(List<String> coordinators, List<X509Certificate> authorities) {
        this.coordinators = List.copyOf(coordinators);
        this.authorities = List.copyOf(authorities);
    }

    /**
     * Downloads the installation's CA certificates and checks them.
     *
     * @param fingerprint SHA-256 in hex, with or without the prefix {@code sha256:} and colons
     */
    public static Enrollment with(List<String> coordinators, String fingerprint)
            throws IOException, InterruptedException {
        String hex = fingerprint
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^sha256:", "")
                .replace(":", "");
        if (!hex.matches("[0-9a-f]{64}")) {
            throw invalid(
                    "'" + fingerprint + "' is not a fingerprint: expected sha256: and 64 hexadecimal digits", null);
        }
        ChannelCredentials unverified = TlsChannelCredentials.newBuilder()
                .trustManager(new UnverifiedTrust())
                .build();
        List<String> pems = LeaderCalls.call(
                coordinators,
                address -> open(address, unverified),
                channel -> stub(channel)
                        .getAuthority(GetAuthorityRequest.getDefaultInstance())
                        .getCertificatesList());
        List<X509Certificate> authorities = new ArrayList<>();
        try {
            for (String pem : pems) {
                authorities.add(RotaCertificates.parse(pem));
            }
        } catch (CertificateException e) {
            throw invalid("the server's CA certificate is damaged; the token was not sent", e);
        }
        if (!RotaCertificates.fingerprint(authorities).equals("sha256:" + hex)) {
            throw invalid(
                    "the coordinator's CA does not match the fingerprint, so the token was not sent; check the"
                            + " address, and copy the whole line that 'rota tokens create' printed",
                    null);
        }
        return new Enrollment(coordinators, authorities);
    }

    /**
     * Obtains a certificate for a new key and stores both. After a failure, it can be repeated with the same token.
     *
     * @param node empty for an operator
     * @return the result, which always lists coordinators
     */
    public IssuedCertificate enroll(String token, Optional<JoiningNode> node, IdentityFiles files)
            throws IOException, InterruptedException {
        EnrollRequest.Builder request = EnrollRequest.newBuilder();
        node.ifPresent(request::setNode);
        return enroll(token, request, files);
    }

    /** Like {@link #enroll}, for a coordinator. The result has its setup. */
    public IssuedCertificate enrollCoordinator(String token, JoiningCoordinator coordinator, IdentityFiles files)
            throws IOException, InterruptedException {
        return enroll(token, EnrollRequest.newBuilder().setCoordinator(coordinator), files);
    }

    private IssuedCertificate enroll(String token, EnrollRequest.Builder request, IdentityFiles files)
            throws IOException, InterruptedException {
        if (Files.exists(files.ca())
                && PemFiles.certificates(files.ca()).stream().noneMatch(authorities::contains)) {
            throw invalid(
                    files.ca() + " belongs to another installation of Rota and is never overwritten; move "
                            + files.ca().getParent() + " away first",
                    null);
        }
        if (Stream.of(files.ca(), files.certificate(), files.key()).distinct().count() < 3) {
            throw invalid("joining writes the CA, the certificate and the key, so 'tls' must name three files", null);
        }
        request.setToken(token.strip()).setPublicKey(ByteString.copyFrom(files.pendingKey()));
        String bundle = authorities.stream().map(RotaCertificates::pem).collect(Collectors.joining());
        ChannelCredentials verified = TlsChannelCredentials.newBuilder()
                .trustManager(new ByteArrayInputStream(bundle.getBytes(StandardCharsets.US_ASCII)))
                .build();
        IssuedCertificate issued = LeaderCalls.call(coordinators, address -> open(address, verified), channel -> {
            if (request.hasCoordinator()) {
                request.getCoordinatorBuilder().setReached(channel.authority());
            }
            return stub(channel).enroll(request.build());
        });
        files.install(bundle, issued.getCertificate());
        Set<String> all = new LinkedHashSet<>(coordinators);
        all.addAll(issued.getCoordinatorsList());
        return issued.toBuilder().clearCoordinators().addAllCoordinators(all).build();
    }

    private static ManagedChannel open(String address, ChannelCredentials credentials) throws IOException {
        try {
            return Grpc.newChannelBuilder("dns:///" + address, credentials)
                    .proxyDetector(server -> null)
                    .disableServiceConfigLookUp()
                    .disableRetry()
                    .build();
        } catch (IllegalArgumentException e) {
            throw invalid("'" + address + "' is not a valid address: expected host:port", e);
        }
    }

    private static EnrollmentGrpc.EnrollmentBlockingStub stub(Channel channel) {
        return EnrollmentGrpc.newBlockingStub(channel).withDeadlineAfter(CALL_LIMIT);
    }

    private static EnrollmentException invalid(String message, @Nullable Throwable cause) {
        return new EnrollmentException(EnrollmentException.Reason.INVALID, message, cause);
    }
}
