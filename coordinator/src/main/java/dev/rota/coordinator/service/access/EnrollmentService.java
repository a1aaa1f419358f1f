package dev.rota.coordinator.service.access;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.access.CoordinatorPromotion;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.wire.enrollment.v1.AuthorityCertificates;
import dev.rota.wire.enrollment.v1.EnrollRequest;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.JoiningCoordinator;
import dev.rota.wire.enrollment.v1.JoiningNode;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;

/** Gives certificates to the holders of join tokens, and renews them. */
public final class EnrollmentService {
    private static final int MIN_KEY_BITS = 256;

    private final RequestGate gate;
    private final AccessRecords records;
    private final Issuer issuer;
    private final NodeAdmission nodes;
    private final CoordinatorAdmission coordinators;
    private final Clock clock;

    /** Adds a node to the inventory within the running transaction, and returns its cluster. */
    public interface NodeAdmission {
        String admit(Inventory.Node node, String recipe, String cluster, String by) throws Refusal;
    }

    public EnrollmentService(
            RequestGate gate,
            AccessRecords records,
            Issuer issuer,
            NodeAdmission nodes,
            CoordinatorAdmission coordinators,
            Clock clock) {
        this.coordinators = coordinators;
        this.gate = gate;
        this.records = records;
        this.issuer = issuer;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** The CA certificates, which are public. */
    public AuthorityCertificates authority() {
        return AuthorityCertificates.newBuilder()
                .addAllCertificates(
                        issuer.trusted().stream().map(RotaCertificates::pem).toList())
                .build();
    }

    /** Uses a token. A refusal leaves it valid. */
    public CompletableFuture<IssuedCertificate> enroll(EnrollRequest q) {
        try {
            gate.requireLeader();
            PublicKey key = publicKey(q.getPublicKey().toByteArray());
            String sha256 = Digest.sha256(q.getToken());
            if (q.hasCoordinator()) {
                return enrollCoordinator(sha256, key, q);
            }
            return gate.respond(records.transaction(() -> redeem(sha256, key, q)), issuer::sign);
        } catch (Refusal e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Issues a successor to the caller's certificate, for the same identity and key. */
    public CompletableFuture<IssuedCertificate> renew(Identity caller, X509Certificate current) {
        KnownCertificate known = caller.describe(current);
        if (caller instanceof Identity.Coordinator) {
            return CompletableFuture.failedFuture(
                    new Refusal(Refusal.Kind.DENIED, caller + " may not do this; only agents and operators may"));
        }
        return gate.respond(
                records.transaction(() -> {
                    if (!known.renewable()) {
                        throw new Refusal(
                                Refusal.Kind.REFUSED,
                                RefusalCode.NO_AUTHORITY,
                                "Rota renews only the certificates that its own authority issued");
                    }
                    // A connection can outlive the certificate that it was opened with.
                    if (clock.now().isAfter(known.expiresAt())) {
                        throw new Refusal(Refusal.Kind.DENIED, "the certificate of " + caller + " has expired");
                    }
                    IdentityService.requireNotRevoked(records.get(), known);
                    // A new certificate would escape a revocation that another agent has yet to report.
                    if (caller instanceof Identity.Agent
                            && records.recoveredAt().isPresent()) {
                        throw new Refusal(
                                Refusal.Kind.REFUSED,
                                "no node's certificate is renewed until the hold after the restore is released");
                    }
                    Issuer.Grant grant = issuer.grant(caller, current.getPublicKey(), "", records.get());
                    records.put("", records.get().with(grant.certificate()));
                    return grant;
                }),
                issuer::sign);
    }

    private Issuer.Grant redeem(String sha256, PublicKey key, EnrollRequest q) throws Refusal {
        String keySha256 = Digest.sha256(key.getEncoded());
        JoinToken token = usable(sha256, keySha256, q);
        Identity identity;
        String cluster = "";
        if (q.hasNode()) {
            String node = nodeName(token, q.getNode());
            requireName(q.getNode().getRecipe());
            identity = new Identity.Agent(node);
            cluster = nodes.admit(
                    new Inventory.Node(
                            node, token.zone(), token.role(), q.getNode().getBeside()),
                    q.getNode().getRecipe(),
                    token.cluster(),
                    token.by());
        } else {
            identity = new Identity.Operator(
                    token.principal().name(), RoleGrant.parse(token.role()).orElseThrow());
        }
        Issuer.Grant grant = issuer.grant(identity, key, cluster, records.get());
        records.put(
                "",
                records.get()
                        .with(token.usedBy(identity.principal(), keySha256))
                        .with(grant.certificate()));
        return grant;
    }

    /** The token is checked before anything is prepared, and is used last. */
    private CompletableFuture<IssuedCertificate> enrollCoordinator(String sha256, PublicKey key, EnrollRequest q) {
        String keySha256 = Digest.sha256(key.getEncoded());
        JoiningCoordinator joining = q.getCoordinator();
        return records.transaction(
                        () -> usable(sha256, keySha256, q).principal().name())
                .thenCompose(name -> gate.respond(
                                CompletableFuture.completedFuture(name),
                                ready -> Futures.unchecked(() -> coordinators.prepare(name, joining)))
                        .thenCompose(setup -> gate.respond(
                                coordinators
                                        .vacate(name)
                                        .thenCompose(vacated -> records.transaction(() -> {
                                            JoinToken token = usable(sha256, keySha256, q);
                                            records.put(
                                                    "",
                                                    records.get()
                                                            .with(token.usedBy(token.principal(), keySha256)
                                                                    .withRole(CoordinatorPromotion.PENDING)));
                                            records.declare(name, joining.getAddress());
                                            return name;
                                        })),
                                admitted -> issuer.signCoordinator(name, joining.getHostsList(), key)
                                        .setSetup(setup)
                                        .build())));
    }

    private JoinToken usable(String sha256, String keySha256, EnrollRequest q) throws Refusal {
        JoinToken token = records.get().tokens().get(JoinToken.id(sha256));
        if (token == null || !token.sha256().equals(sha256)) {
            throw badToken("the token is unknown: it is mistyped, was deleted or expired long ago");
        }
        if (token.used() && (!token.usedWithKey().equals(keySha256) || token.expired(clock.now()))) {
            throw badToken("token " + token.id() + " was already used by " + token.principal());
        }
        if (token.expired(clock.now())) {
            throw badToken(
                    "token " + token.id() + " expired at " + token.expiresAt().truncatedTo(ChronoUnit.SECONDS));
        }
        Principal.Kind kind = token.principal().kind();
        if (q.hasNode() != (kind == Principal.Kind.AGENT)
                || q.hasCoordinator() != (kind == Principal.Kind.COORDINATOR)) {
            throw Requests.usage(
                    switch (kind) {
                        case AGENT -> "this token is for a node; use it with 'rota-agent join'";
                        case OPERATOR -> "this token is for an operator; use it with 'rota join'";
                        case COORDINATOR -> "this token is for a coordinator; use it with 'rota-coordinator join'";
                    });
        }
        issuer.requireAuthority();
        return token;
    }

    /** A token without a name must not let its holder impersonate another node. */
    private String nodeName(JoinToken token, JoiningNode node) throws Refusal {
        String bound = token.principal().name();
        if (!bound.isEmpty()) {
            if (!node.getName().isEmpty() && !node.getName().equals(bound)) {
                throw Requests.usage("the token is for node " + bound + ", and this node has another name");
            }
            return bound;
        }
        String name = node.getName().isEmpty() ? node.getHostName() : node.getName();
        requireName(name);
        if (records.get()
                .certificateOf(new Principal(Principal.Kind.AGENT, name))
                .isPresent()) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NAME_TAKEN,
                    "node " + name + " has joined before; choose another name with --node, or use a token from"
                            + " 'rota tokens create --node " + name + "'");
        }
        return name;
    }

    static void requireName(String name) throws Refusal {
        Requests.text("a name", name, 200);
        if (!Names.valid(name)) {
            throw Requests.usage("the name '" + name + "' is not allowed: " + Names.RULE);
        }
    }

    private static PublicKey publicKey(byte[] encoded) throws Refusal {
        try {
            if (KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded)) instanceof ECPublicKey key
                    && key.getParams().getOrder().bitLength() >= MIN_KEY_BITS) {
                return key;
            }
        } catch (GeneralSecurityException e) {
            Refusal refusal = Requests.usage("the public key is damaged, or is not an EC key");
            refusal.initCause(e);
            throw refusal;
        }
        throw Requests.usage("expected an EC key of at least " + MIN_KEY_BITS + " bits");
    }

    private static Refusal badToken(String why) {
        return new Refusal(
                Refusal.Kind.DENIED, RefusalCode.BAD_TOKEN, why + "; create another with 'rota tokens create'");
    }
}
