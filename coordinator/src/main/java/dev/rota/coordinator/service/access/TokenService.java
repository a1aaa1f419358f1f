package dev.rota.coordinator.service.access;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.access.CoordinatorPromotion;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DeleteTokenRequest;
import dev.rota.wire.operator.v1.ListTokensRequest;
import dev.rota.wire.operator.v1.Token;
import dev.rota.wire.operator.v1.TokenList;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Creates, lists and deletes join tokens. Admins only. */
public final class TokenService {
    private static final Duration MAX_LIFETIME = Duration.ofDays(7);

    /** An expired token is kept this long, so that the refusal can state the reason. */
    private static final Duration RETENTION = Duration.ofDays(1);

    /** Its holder receives the key of the certificate authority. */
    private static final Duration COORDINATOR_LIFETIME = Duration.ofHours(1);

    private static final int MAX_TOKENS = 5_000;

    private final RequestGate gate;
    private final AccessRecords records;
    private final Issuer issuer;
    private final CoordinatorAdmission coordinators;
    private final Clock clock;

    public TokenService(
            RequestGate gate, AccessRecords records, Issuer issuer, CoordinatorAdmission coordinators, Clock clock) {
        this.coordinators = coordinators;
        this.gate = gate;
        this.records = records;
        this.issuer = issuer;
        this.clock = clock;
    }

    public CompletableFuture<CreatedToken> create(Identity caller, CreateTokenRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            JoinToken requested = token(q, by);
            return gate.respond(
                    records.transaction(() -> add(q.getRequestId(), requested)),
                    token -> CreatedToken.newBuilder()
                            .setToken(view(token))
                            .setCaFingerprint(RotaCertificates.fingerprint(issuer.trusted()))
                            .addAllCoordinators(issuer.coordinators())
                            .setOwnAddress(issuer.ownAddress())
                            .setReplaces(coordinators.replaces(q.getCoordinator()))
                            .build());
        });
    }

    public CompletableFuture<TokenList> list(Identity caller, ListTokensRequest q) {
        return gate.call(
                caller,
                Role.ADMIN,
                by -> gate.read(caller, () -> view(records.get().tokens().values())));
    }

    /** Returns the deleted token, or nothing for a repeated request. */
    public CompletableFuture<TokenList> delete(Identity caller, DeleteTokenRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            Requests.requestId(q.getRequestId());
            Requests.text("an id", q.getId(), 64);
            return gate.respond(records.transaction(() -> remove(q)), this::view);
        });
    }

    private JoinToken add(String requestId, JoinToken token) throws Refusal {
        issuer.requireAuthority();
        JoinToken earlier = records.get().tokens().get(token.id());
        if (earlier != null && records.isRepeated(requestId)) {
            return earlier;
        }
        if (earlier != null || records.isRepeated(requestId)) {
            throw Requests.usage("this token or request id was used before; choose a new one");
        }
        if (token.principal().kind() == Principal.Kind.COORDINATOR) {
            coordinators.requireVacant(token.principal().name());
        }
        Access access = records.get().withoutTokens(t -> t.expired(clock.now().minus(RETENTION)));
        if (access.tokens().size() >= MAX_TOKENS) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.TOO_MANY_TOKENS,
                    "there are already " + MAX_TOKENS + " tokens; delete some with 'rota tokens delete'");
        }
        records.put(requestId, access.with(token));
        return token;
    }

    private List<JoinToken> remove(DeleteTokenRequest q) throws Refusal {
        if (records.isRepeated(q.getRequestId())) {
            return List.of();
        }
        JoinToken token = records.get().tokens().get(q.getId());
        if (token == null) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND, RefusalCode.NO_TOKEN, "no token has this id; see 'rota tokens list'");
        }
        records.put(q.getRequestId(), records.get().withoutTokens(token::equals));
        return List.of(token);
    }

    private JoinToken token(CreateTokenRequest q, String by) throws Refusal {
        Requests.requestId(q.getRequestId());
        if (!q.getTokenSha256().matches("[0-9a-f]{64}")) {
            throw Requests.usage("expected the SHA-256 of the token as 64 hexadecimal digits");
        }
        Duration lifetime = Duration.ofSeconds(Integer.toUnsignedLong(q.getLifetimeSeconds()));
        if (lifetime.isZero() || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw Requests.usage("a token is valid for 1 second to " + MAX_LIFETIME.toDays() + " days");
        }
        // One field has all of an operator's clusters, because an earlier release would ignore a new field, and so the
        // limit.
        List<String> clusters =
                q.getCluster().isEmpty() ? List.of() : List.of(q.getCluster().split(",", -1));
        for (String cluster : clusters) {
            EnrollmentService.requireName(cluster);
        }
        if (clusters.size() > 1 && q.getOperator().isEmpty()) {
            throw Requests.usage("only an operator's token takes several clusters");
        }
        for (String name : List.of(q.getOperator(), q.getNode(), q.getCoordinator())) {
            if (!name.isEmpty()) {
                EnrollmentService.requireName(name);
            }
        }
        Requests.text("a zone", q.getZone(), 63);
        Principal principal;
        String role = q.getRole();
        if (!q.getCoordinator().isEmpty()) {
            if (!(q.getOperator() + role + q.getNode() + q.getCluster() + q.getZone()).isEmpty()) {
                throw Requests.usage("a coordinator's token takes no --operator, --role, --node, --cluster or --zone");
            }
            if (lifetime.compareTo(COORDINATOR_LIFETIME) > 0) {
                throw Requests.usage("a coordinator's token is valid for at most 1 hour");
            }
            principal = new Principal(Principal.Kind.COORDINATOR, q.getCoordinator());
            role = CoordinatorPromotion.PENDING;
        } else if (q.getOperator().isEmpty()
                && (q.getRole().isEmpty()
                        || (Recipe.isName(q.getRole()) && Role.of(q.getRole()).isEmpty()))) {
            principal = new Principal(Principal.Kind.AGENT, q.getNode());
        } else if (q.getOperator().isEmpty() || Role.of(q.getRole()).isEmpty()) {
            throw Requests.usage("an operator's token needs --operator NAME and --role viewer, operator or admin");
        } else if (!(q.getNode() + q.getZone()).isEmpty()) {
            throw Requests.usage("--node and --zone cannot be combined with --operator");
        } else {
            principal = new Principal(Principal.Kind.OPERATOR, q.getOperator());
            role = grant(Role.of(role).orElseThrow(), clusters).label();
        }
        return new JoinToken(
                q.getTokenSha256(),
                principal,
                role,
                q.getOperator().isEmpty() ? q.getCluster() : "",
                q.getZone(),
                by,
                clock.now().truncatedTo(ChronoUnit.MILLIS).plus(lifetime),
                "");
    }

    private TokenList view(Collection<JoinToken> tokens) {
        return TokenList.newBuilder()
                .addAllTokens(tokens.stream()
                        .sorted(Comparator.comparing(JoinToken::expiresAt))
                        .map(this::view)
                        .toList())
                .build();
    }

    private Token view(JoinToken t) {
        return Token.newBuilder()
                .setId(t.id())
                .setKind(t.principal().kind().label())
                .setName(t.principal().name())
                .setRole(t.role())
                .setCluster(t.cluster())
                .setZone(t.zone())
                .setCreatedBy(t.by())
                .setExpiresAt(TimeCodec.timestamp(t.expiresAt()))
                .setState(t.used() ? "used" : t.expired(clock.now()) ? "expired" : "valid")
                .build();
    }

    private RoleGrant grant(Role role, List<String> clusters) throws Refusal {
        for (String cluster : clusters) {
            gate.requireCluster(cluster);
        }
        try {
            return RoleGrant.of(role, clusters);
        } catch (IllegalArgumentException e) {
            Refusal refusal = Requests.usage(String.valueOf(e.getMessage()));
            refusal.initCause(e);
            throw refusal;
        }
    }
}
