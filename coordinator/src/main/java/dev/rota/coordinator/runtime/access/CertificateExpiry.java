package dev.rota.coordinator.runtime.access;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.notification.Announcements;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the certificates in use that expire within 30 days, for {@code doctor} and for a daily notification. */
public final class CertificateExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiry.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final StateReader state;
    private final CoordinatorMembers members;
    private final Announcements announcements;
    private final Clock clock;
    private Instant checked = Instant.EPOCH;
    private volatile String announced = "";

    public CertificateExpiry(StateReader state, CoordinatorMembers members, Announcements announcements, Clock clock) {
        this.state = state;
        this.members = members;
        this.announcements = announcements;
        this.clock = clock;
    }

    /** The certificates whose expiry matters. */
    public List<KnownCertificate> inUse() {
        return inUse(state.get(), clock.now(), c -> true).toList();
    }

    private Stream<KnownCertificate> inUse(CoordinatorState s, Instant now, Predicate<KnownCertificate> wanted) {
        Access access = s.registry().access();
        return access.certificates().values().stream()
                .filter(c -> wanted.test(c) && access.revocationOf(c).isEmpty() && isInUse(c, s, now));
    }

    /** The warnings, the earliest expiry first. Those about agents name their cluster. */
    public List<Finding> findings() {
        Instant now = clock.now();
        CoordinatorState s = state.get();
        return inUse(s, now, c -> c.expiring(now))
                .sorted(Comparator.comparing(KnownCertificate::expiresAt))
                .map(c -> finding(c, s, now))
                .toList();
    }

    /** Notifies at most once a day, whichever coordinator leads. Runs on the loop. */
    public void poll() {
        Instant now = clock.now();
        if (Duration.between(checked, now).abs().compareTo(INTERVAL) < 0 || !members.leads()) {
            return;
        }
        checked = now;
        String id = Entry.Announced.CERTIFICATE_EXPIRY + LocalDate.ofInstant(now, ZoneOffset.UTC);
        List<Finding> findings =
                id.equals(announced) || state.get().requests().containsKey(id) ? List.of() : findings();
        if (findings.isEmpty()) {
            return;
        }
        int others = findings.size() - 1;
        String text = findings.get(0).sentence() + (others == 0 ? "" : "; " + others + " more within 30 days");
        var unused = announcements.announce(id, "", text).whenComplete((done, failure) -> {
            if (failure == null) {
                announced = id;
            } else {
                LOG.debug("the warning will be sent later: {}", Futures.reason(failure));
            }
        });
    }

    /** An expired operator certificate is not in use: its owner has been inactive for months, and its expiry blocks nothing. */
    private boolean isInUse(KnownCertificate c, CoordinatorState s, Instant now) {
        String name = c.principal().name();
        return switch (c.principal().kind()) {
            case AGENT -> s.inventory().clusterOf(name).isPresent();
            case OPERATOR -> now.isBefore(c.expiresAt());
            case COORDINATOR ->
                members.all().stream().anyMatch(member -> member.name().equals(name));
        };
    }

    private static Finding finding(KnownCertificate c, CoordinatorState s, Instant now) {
        String name = c.principal().name();
        boolean agent = c.principal().kind() == Principal.Kind.AGENT;
        boolean expired = !now.isBefore(c.expiresAt());
        return new Finding(
                        agent
                                ? s.inventory()
                                        .clusterOf(name)
                                        .map(Inventory.Cluster::name)
                                        .orElse("")
                                : "",
                        DiagnosticCode.CERTIFICATE_EXPIRY,
                        "the certificate of " + c.principal() + (expired ? " expired on " : " expires on ")
                                + LocalDate.ofInstant(c.expiresAt(), ZoneOffset.UTC),
                        advice(c, expired))
                .withNode(agent ? name : "");
    }

    private static String advice(KnownCertificate c, boolean expired) {
        String name = c.principal().name();
        if (!c.renewable()) {
            return "Rota does not renew it: replace the certificate, and its CA if that expires too";
        }
        if (c.principal().kind() == Principal.Kind.OPERATOR) {
            return "any rota command of " + name + " renews it; if " + name + " has left: rota identities revoke "
                    + name + " --reason TEXT";
        }
        return (expired ? "" : "see the agent's log for why it was not renewed, or ")
                + "join the node again: rota tokens create --node " + name;
    }
}
