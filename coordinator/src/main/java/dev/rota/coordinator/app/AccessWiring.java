package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.OwnAddress;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.grpc.operator.OperatorServices;
import dev.rota.coordinator.grpc.peer.AuthoritySharing;
import dev.rota.coordinator.grpc.peer.PeerClients;
import dev.rota.coordinator.grpc.transport.RevocationGuard;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.runtime.access.CoordinatorPromotion;
import dev.rota.coordinator.security.AuthorityStore;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.access.CoordinatorAdmission;
import dev.rota.coordinator.service.access.EnrollmentService;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.access.Issuer;
import dev.rota.coordinator.service.access.TokenService;
import dev.rota.net.CertificateChains;
import dev.rota.net.PemFiles;
import io.grpc.BindableService;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;

/** Wires tokens, enrolment, renewal and revocation. */
record AccessWiring(List<BindableService> services, RevocationGuard guard) {
    static AccessWiring start(
            CoordinatorConfig config,
            Coordinator c,
            PeerClients peers,
            CoordinatorAdmission.Host host,
            Executor executor,
            ResourceStack resources)
            throws IOException {
        Clock clock = c.clock();
        AuthorityStore store = new AuthorityStore(
                DataLayout.authority(config.data()), config.tls().ca(), clock);
        AccessRecords records = new AccessRecords(c.stateReader(), c.proposer(), c.members());
        records.observe(ownCertificate(config, store));
        RevocationGuard guard = new RevocationGuard(records);
        c.onCommit(guard::enforce);
        c.onTick(records::recordObserved);
        c.onTick(new CertificateExpiry(c.stateReader(), c.members(), c.announcements(), clock)::poll);

        AuthoritySharing sharing = new AuthoritySharing(store, c.members(), peers);
        if (store.lacksCopy()) {
            PeerWiring.repeat(PeerWiring.thread(resources), sharing::fetchIfMissing, 1);
        }

        RequestGate gate = new RequestGate(c.reads(), c.members(), c.stateReader(), c.config(), executor);
        Issuer issuer = new Issuer(store, c.members(), OwnAddress.of(config).orElse(""), clock);
        CoordinatorAdmission coordinators = new CoordinatorAdmission(c.members(), c.memberChanges(), host);
        c.onTick(new CoordinatorPromotion(records, c.members(), c.memberChanges())::poll);
        EnrollmentService enrollment =
                new EnrollmentService(gate, records, issuer, c.nodeChanges()::admit, coordinators, clock);
        return new AccessWiring(
                List.of(
                        OperatorServices.access(
                                new TokenService(gate, records, issuer, coordinators, clock),
                                new IdentityService(gate, records, clock)),
                        OperatorServices.enrollment(enrollment),
                        OperatorServices.renewal(enrollment),
                        sharing),
                guard);
    }

    /** The coordinator's certificate, which is of no use once its authority has expired. */
    private static KnownCertificate ownCertificate(CoordinatorConfig config, AuthorityStore store) throws IOException {
        List<X509Certificate> chain = PemFiles.certificates(config.tls().certificate());
        KnownCertificate leaf = new Identity.Coordinator(config.name()).describe(CertificateChains.leaf(chain));
        Instant end = store.trusted().stream()
                .filter(ca -> chain.stream()
                        .anyMatch(link -> link.getIssuerX500Principal().equals(ca.getSubjectX500Principal())))
                .map(ca -> ca.getNotAfter().toInstant())
                .max(Comparator.naturalOrder())
                .filter(leaf.expiresAt()::isAfter)
                .orElse(leaf.expiresAt());
        return new KnownCertificate(leaf.principal(), "", leaf.issuedAt(), end, false);
    }
}
