package dev.rota.coordinator.metrics;

import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The earliest expiry of each kind of certificate. */
public final class CertificateGauges {
    private final Supplier<Map<String, Instant>> own;
    private final Supplier<List<KnownCertificate>> inUse;

    /**
     * Creates the gauges.
     *
     * @param own the expiry of the certificates that this coordinator loaded, by kind
     * @param inUse the journal's certificates that are still in use
     */
    public CertificateGauges(Supplier<Map<String, Instant>> own, Supplier<List<KnownCertificate>> inUse) {
        this.own = own;
        this.inUse = inUse;
    }

    /** Every coordinator reports its own certificate, so the journal's record of it, which may be older, is left out. */
    void addTo(GaugeValues values, boolean leads) {
        Map<String, Instant> earliest = new HashMap<>(own.get());
        if (leads) {
            inUse.get().stream()
                    .filter(c -> c.principal().kind() != Principal.Kind.COORDINATOR)
                    .forEach(c -> earliest.merge(
                            c.principal().kind().label(), c.expiresAt(), (a, b) -> a.isBefore(b) ? a : b));
        }
        earliest.forEach((kind, at) -> values.add(GaugeFamily.CERTIFICATE_EXPIRY, (double) at.getEpochSecond(), kind));
    }
}
