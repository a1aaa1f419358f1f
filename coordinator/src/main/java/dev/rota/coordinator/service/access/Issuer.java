package dev.rota.coordinator.service.access;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.AuthorityStore;
import dev.rota.coordinator.security.Identity;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Issues certificates online: a transaction records one, and it is signed once that is committed. */
public final class Issuer {
    private final AuthorityStore store;
    private final CoordinatorMembers members;
    private final String ownAddress;
    private final Clock clock;

    public Issuer(AuthorityStore store, CoordinatorMembers members, String ownAddress, Clock clock) {
        this.ownAddress = ownAddress;
        this.store = store;
        this.members = members;
        this.clock = clock;
    }

    /** A certificate that is recorded and still to be signed. */
    record Grant(Identity identity, PublicKey key, KnownCertificate certificate, String cluster) {}

    /** Refuses unless this coordinator can sign. */
    void requireAuthority() throws Refusal {
        if (store.authority().isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NO_AUTHORITY,
                    "coordinator " + members.own() + " does not have the key of the certificate authority; issue"
                            + " certificates with your company PKI, or with 'rota-coordinator issue' where the key is");
        }
    }

    /** Dates a certificate so that no earlier revocation covers it, even if clocks differ. */
    Grant grant(Identity identity, PublicKey key, String cluster, Access access) throws Refusal {
        requireAuthority();
        Instant now = clock.now();
        Instant at = access.revocationOf(identity.principal())
                .map(revocation -> revocation.at().plusSeconds(1))
                .filter(now::isBefore)
                .orElse(now)
                .truncatedTo(ChronoUnit.SECONDS);
        return new Grant(
                identity,
                key,
                new KnownCertificate(
                        identity.principal(), identity.roleLabel(), at, at.plus(Authority.CLIENT_VALIDITY), true),
                cluster);
    }

    IssuedCertificate sign(Grant grant) {
        return IssuedCertificate.newBuilder()
                .setCertificate(store.authority()
                        .orElseThrow()
                        .certify(
                                grant.identity(),
                                grant.key(),
                                grant.certificate().issuedAt()))
                .setName(grant.identity().principal().name())
                .setRole(grant.identity().roleLabel())
                .setCluster(grant.cluster())
                .addAllCoordinators(coordinators())
                .build();
    }

    IssuedCertificate.Builder signCoordinator(String name, List<String> hosts, PublicKey key) {
        return IssuedCertificate.newBuilder()
                .setCertificate(store.authority().orElseThrow().certifyCoordinator(name, hosts, key))
                .setName(name);
    }

    String ownAddress() {
        return ownAddress;
    }

    List<X509Certificate> trusted() {
        return store.trusted();
    }

    /** The addresses of the coordinators. Empty for a standalone one, which knows only its listen address. */
    List<String> coordinators() {
        return members.alone()
                ? List.of()
                : members.all().stream()
                        .map(member -> members.address(member.name()))
                        .filter(address -> !address.isEmpty())
                        .toList();
    }
}
