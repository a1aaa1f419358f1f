package dev.rota.coordinator.service.access;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.operator.v1.IdentityList;
import dev.rota.wire.operator.v1.KnownIdentity;
import dev.rota.wire.operator.v1.ListIdentitiesRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lists and revokes identities. */
public final class IdentityService {
    private final RequestGate gate;
    private final AccessRecords records;
    private final Clock clock;

    public IdentityService(RequestGate gate, AccessRecords records, Clock clock) {
        this.gate = gate;
        this.records = records;
        this.clock = clock;
    }

    /** Refuses a revoked certificate. */
    public static void requireNotRevoked(Access access, KnownCertificate certificate) throws Refusal {
        Optional<Revocation> revocation = access.revocationOf(certificate);
        if (revocation.isPresent()) {
            throw new Refusal(
                    Refusal.Kind.DENIED,
                    RefusalCode.REVOKED,
                    "the certificate of " + certificate.principal() + " was revoked at "
                            + revocation.get().at().truncatedTo(ChronoUnit.SECONDS)
                            + (revocation.get().principal().equals(Principal.ALL_OPERATORS)
                                    ? " by " + revocation.get().by()
                                    : "")
                            + "; ask an admin to run 'rota tokens create "
                            + (certificate.principal().kind() == Principal.Kind.AGENT
                                    ? "--node "
                                    : "--role ROLE --operator ")
                            + certificate.principal().name() + "'");
        }
    }

    public CompletableFuture<IdentityList> list(Identity caller, ListIdentitiesRequest q) {
        return gate.read(caller, () -> {
            Access access = records.get();
            return view(
                    access,
                    Stream.concat(
                                    access.certificates().values().stream().map(KnownCertificate::principal),
                                    access.revocations().values().stream().map(Revocation::principal))
                            .filter(principal -> !principal.equals(Principal.ALL_OPERATORS))
                            .distinct()
                            .sorted(Comparator.comparing(Principal::key))
                            .toList());
        });
    }

    /** Revokes all certificates of a name that were issued so far, and deletes the tokens that it created or could use. Admins only. */
    public CompletableFuture<IdentityList> revoke(Identity caller, RevokeIdentityRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            Requests.requestId(q.getRequestId());
            if (!ProviderNames.valid(q.getName())) {
                EnrollmentService.requireName(q.getName());
            }
            Requests.reason(q.getReason(), "a revocation");
            return records.transaction(() -> {
                Access access = records.withObserved();
                List<Principal> principals = principals(access, q);
                for (Principal principal : principals) {
                    access = access.revoking(
                            principal, by, q.getReason().strip(), clock.now().truncatedTo(ChronoUnit.MILLIS));
                }
                records.put(q.getRequestId(), access);
                return view(records.get(), principals);
            });
        });
    }

    /** A certificate from {@code issue} may never have been used, so an unknown name is revoked for both kinds. */
    private static List<Principal> principals(Access access, RevokeIdentityRequest q) throws Refusal {
        if (ProviderNames.valid(q.getName())) {
            // The admin may know the person by the name that they now have at the provider.
            List<Principal> people = access.accounts().values().stream()
                    .filter(account -> account.name().equalsIgnoreCase(q.getName())
                            || account.claimedName().equalsIgnoreCase(q.getName()))
                    .map(account -> Principal.operator(account.name()))
                    .toList();
            return people.isEmpty() ? List.of(Principal.operator(q.getName())) : people;
        }
        List<Principal> candidates = Stream.of(Principal.Kind.AGENT, Principal.Kind.OPERATOR)
                .filter(kind -> q.getKind().isEmpty() || kind.label().equals(q.getKind()))
                .map(kind -> new Principal(kind, q.getName()))
                .toList();
        if (candidates.isEmpty()) {
            throw Requests.usage("--kind must be agent or operator");
        }
        List<Principal> known = candidates.stream()
                .filter(p -> access.certificateOf(p).isPresent())
                .toList();
        if (known.size() > 1) {
            throw Requests.usage("an agent and an operator are named " + q.getName() + "; choose one with --kind");
        }
        if (known.isEmpty()
                && q.getKind().isEmpty()
                && access.certificateOf(new Principal(Principal.Kind.COORDINATOR, q.getName()))
                        .isPresent()) {
            throw Requests.usage(
                    q.getName() + " is a coordinator, which cannot be revoked; see 'rota coordinators remove'");
        }
        return known.isEmpty() ? candidates : known;
    }

    private IdentityList view(Access access, List<Principal> principals) {
        IdentityList.Builder list = IdentityList.newBuilder();
        for (Principal principal : principals) {
            KnownIdentity.Builder b = list.addIdentitiesBuilder()
                    .setKind(principal.kind().label())
                    .setName(principal.name())
                    .setState(access.certificateOf(principal)
                            .map(c -> state(access, c))
                            .orElse("revoked"));
            access.certificateOf(principal)
                    .ifPresent(c -> b.setRole(c.role())
                            .setExpiresAt(TimeCodec.timestamp(c.expiresAt()))
                            .setRenewedAutomatically(c.renewable()));
            access.revocationOf(principal)
                    .ifPresent(r -> b.setRevokedAt(TimeCodec.timestamp(r.at()))
                            .setRevokedBy(r.by())
                            .setRevocationReason(r.reason()));
        }
        return list.build();
    }

    private String state(Access access, KnownCertificate certificate) {
        if (access.revocationOf(certificate).isPresent()) {
            return "revoked";
        }
        Instant now = clock.now();
        return now.isAfter(certificate.expiresAt()) ? "expired" : certificate.expiring(now) ? "expiring" : "valid";
    }
}
