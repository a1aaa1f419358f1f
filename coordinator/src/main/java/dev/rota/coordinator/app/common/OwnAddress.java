package dev.rota.coordinator.app.common;

import com.google.common.net.HostAndPort;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.net.CertificateChains;
import dev.rota.net.PemFiles;
import java.io.IOException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Where a single coordinator is reached. */
public final class OwnAddress {
    // GeneralName, RFC 5280 4.2.1.6
    private static final Set<Integer> HOST_TYPES = Set.of(2, 7);

    private OwnAddress() {}

    /** The first host of its certificate, which {@code init} has chosen for that, and its port. Empty if the certificate has none. */
    public static Optional<String> of(CoordinatorConfig config) throws IOException {
        boolean local = config.listen().address().getAddress().isLoopbackAddress();
        try {
            X509Certificate certificate =
                    CertificateChains.leaf(PemFiles.certificates(config.tls().certificate()));
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_TYPES.contains(name.get(0)))
                    .map(name -> local ? config.listen().host() : String.valueOf(name.get(1)))
                    .findFirst()
                    .map(host ->
                            HostAndPort.fromParts(host, config.listen().port()).toString());
        } catch (CertificateParsingException e) {
            throw new IOException(config.tls().certificate() + " cannot be read", e);
        }
    }
}
