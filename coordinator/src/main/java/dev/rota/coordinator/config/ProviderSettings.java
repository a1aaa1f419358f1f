package dev.rota.coordinator.config;

import com.google.common.net.InetAddresses;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.security.RoleGrant;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;

/**
 * The identity provider through which people sign in to the console.
 *
 * @param clientSecret empty for a public client
 * @param trusted the authorities of the provider's certificate; empty for the system's
 * @param groups what each of the provider's groups may do
 */
public record ProviderSettings(
        URI issuer,
        String clientId,
        String clientSecret,
        List<String> scopes,
        String nameClaim,
        String groupsClaim,
        List<X509Certificate> trusted,
        Map<String, RoleGrant> groups,
        CertificateOwners owners) {
    /** Whether a code or token may be sent to this address. Without TLS, it must stay on this host. */
    public static boolean isProtected(URI url) {
        String host = String.valueOf(url.getHost());
        boolean local = host.equals("localhost")
                || (InetAddresses.isUriInetAddress(host)
                        && InetAddresses.forUriString(host).isLoopbackAddress());
        return "https".equals(url.getScheme()) || ("http".equals(url.getScheme()) && local);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
