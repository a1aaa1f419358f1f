package dev.rota.coordinator.service.console;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.ConsoleSession;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.ProviderNames;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.access.IdentityService;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.wire.operator.v1.ConsoleLink;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Creates sign-in links and the sessions that they start. The journal has only digests of their secrets. Thread-safe.
 *
 * <p>A cookie is {@code KEY.SECRET}. Browsers keep cookies per host, so a page's script carries the key to a new leader, which issues
 * one cookie for it. See decision 065.
 */
public final class SessionService {
    /** The path of a link, up to its token. */
    public static final String LINK_PATH = "/sign-in?token=";

    private static final Duration LINK_LIFETIME = Duration.ofMinutes(5);
    private static final Duration SESSION_LIFETIME = Duration.ofHours(12);
    private static final int SECRET_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final RequestGate gate;
    private final StateReader state;
    private final Proposer proposer;
    private final CoordinatorMembers members;
    private final Clock clock;

    public SessionService(
            RequestGate gate, StateReader state, Proposer proposer, CoordinatorMembers members, Clock clock) {
        this.gate = gate;
        this.state = state;
        this.proposer = proposer;
        this.members = members;
        this.clock = clock;
    }

    /** Lets one browser sign in with the identity and role of the caller's certificate. */
    public CompletableFuture<ConsoleLink> createLink(
            Identity caller, KnownCertificate certificate, CreateConsoleLinkRequest q) {
        return gate.call(caller, Role.VIEWER, Requirement.NONE, by -> {
            Requests.requestId(q.getRequestId());
            if (!q.getTokenSha256().matches("[0-9a-f]{64}")) {
                throw Requests.usage("expected the SHA-256 of the token as 64 hexadecimal digits");
            }
            gate.requireLeader();
            String origin = members.consoles().get(members.own());
            if (origin == null) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NO_CONSOLE,
                        "coordinator " + members.own() + " serves no console; add 'web: {listen: HOST:PORT}' to its"
                                + " configuration and restart it");
            }
            ConsoleSession link = session(q.getTokenSha256(), certificate, LINK_LIFETIME);
            return gate.respond(
                    proposer.submit(() -> add(q.getRequestId(), link)),
                    added -> ConsoleLink.newBuilder()
                            .setUrl(origin + LINK_PATH)
                            .setExpiresAt(TimeCodec.timestamp(added.expiresAt()))
                            .setName(by)
                            .setRole(certificate.role())
                            .build());
        });
    }

    private ConsoleSession add(String requestId, ConsoleSession link) throws Refusal {
        ConsoleSession earlier = sessions().all().get(link.id());
        boolean repeated = state.get().requests().containsKey(requestId);
        if (repeated
                && earlier != null
                && earlier.isLink()
                && earlier.certificate().equals(link.certificate())) {
            return earlier;
        }
        if (repeated || earlier != null) {
            throw Requests.usage("this token or request id was used before; choose a new one");
        }
        put(requestId, sessions().with(link, clock.now()));
        return link;
    }

    /** The owner of a link's token or a session's key, for the audit log. It must not be used for authentication. */
    public Optional<Identity> holder(String secret) {
        return Optional.ofNullable(sessions().all().get(Digest.sha256(secret))).map(SessionService::operator);
    }

    /** Uses up a link, and returns the cookie of a new session. */
    public CompletableFuture<String> signIn(String token) {
        String key = secret();
        String cookie = key + "." + secret();
        return change(() -> {
            ConsoleSession link = valid(token, ConsoleSession::isLink, "this link has expired or was already used");
            ConsoleSession session = session(Digest.sha256(key), link.certificate(), SESSION_LIFETIME);
            put(
                    "",
                    sessions()
                            .without(link.id())
                            .with(session.withCookie(members.own(), Digest.sha256(cookie)), clock.now()));
            return cookie;
        });
    }

    /** The name under which a user acts. */
    public String name(Person person) {
        return AccountChanges.name(state.get().registry().access(), person);
    }

    /** Starts a session for a user with a role whom the identity provider has authenticated, and returns its cookie. */
    public CompletableFuture<String> signIn(Person person) {
        String key = secret();
        String cookie = key + "." + secret();
        return change(() -> {
            Instant now = clock.now().truncatedTo(ChronoUnit.MILLIS);
            if (ProviderNames.needsNewLevel(person.name())) {
                gate.requireLevel(FeatureLevel.KEPT_WRITES, "a name with an apostrophe");
            }
            Principal operator = Principal.operator(name(person));
            Registry registry = keepsAccounts()
                    ? AccountChanges.confirmed(state.get().registry(), person, now)
                    : state.get().registry();
            // This sign-in may itself have revoked the person's earlier role.
            Instant issued = registry.access()
                    .revocationOf(operator)
                    .map(revocation -> revocation.at().plusMillis(1))
                    .filter(now::isBefore)
                    .orElse(now);
            KnownCertificate proof = new KnownCertificate(
                    operator, person.grant().orElseThrow().label(), issued, now.plus(SESSION_LIFETIME), false);
            ConsoleSession session = session(Digest.sha256(key), proof, SESSION_LIFETIME)
                    .withCookie(members.own(), Digest.sha256(cookie));
            var unused = proposer.propose(new Entry.RegistryChanged(
                    "", "", registry.withConsole(registry.console().with(session, now))));
            return cookie;
        });
    }

    /** Continues a session on this coordinator. Empty if that was done before: the browser then has its cookie already. */
    public CompletableFuture<Optional<String>> handOver(String key) {
        String cookie = key + "." + secret();
        return change(() -> {
            ConsoleSession session = valid(key, s -> !s.isLink(), "your session has ended");
            if (session.cookies().containsKey(members.own())) {
                return Optional.empty();
            }
            put("", sessions().with(session.withCookie(members.own(), Digest.sha256(cookie)), clock.now()));
            return Optional.of(cookie);
        });
    }

    /** The operator whose session a cookie belongs to. Any coordinator answers, from its own state. */
    public Identity.Operator authenticate(String cookie) throws Refusal {
        String digest = Digest.sha256(cookie);
        return operator(valid(key(cookie), s -> s.cookies().containsValue(digest), "your session has ended"));
    }

    /** Ends the session of an authenticated cookie on every coordinator. */
    public CompletableFuture<Boolean> signOut(String cookie) {
        return change(() -> {
            put("", sessions().without(Digest.sha256(key(cookie))));
            return true;
        });
    }

    /** The part of a cookie that {@link #handOver} takes. */
    public static String key(String cookie) {
        return cookie.substring(0, Math.max(0, cookie.indexOf('.')));
    }

    private ConsoleSession valid(String secret, Predicate<ConsoleSession> expected, String otherwise) throws Refusal {
        ConsoleSession session = sessions()
                .find(Digest.sha256(secret), clock.now())
                .filter(expected)
                .orElseThrow(() -> new Refusal(Refusal.Kind.DENIED, otherwise));
        Access access = state.get().registry().access();
        if (ProviderNames.valid(session.certificate().principal().name())) {
            requireCurrent(access, session.certificate());
        }
        IdentityService.requireNotRevoked(access, session.certificate());
        return session;
    }

    private void requireCurrent(Access access, KnownCertificate proof) throws Refusal {
        if (access.revocationOf(proof).isPresent()) {
            throw new Refusal(
                    Refusal.Kind.DENIED, RefusalCode.REVOKED, "your session has ended, because rights were withdrawn");
        }
        boolean confirmed = access.account(proof.principal().name())
                .filter(account -> account.isConfirmed(clock.now()))
                .isPresent();
        if (keepsAccounts() && !confirmed) {
            throw new Refusal(Refusal.Kind.DENIED, "the identity provider has not renewed your session");
        }
    }

    private boolean keepsAccounts() {
        return members.featureLevel() >= FeatureLevel.KEPT_WRITES;
    }

    private ConsoleSession session(String id, KnownCertificate certificate, Duration lifetime) {
        Instant end = clock.now().truncatedTo(ChronoUnit.MILLIS).plus(lifetime);
        return new ConsoleSession(
                id,
                certificate,
                end.isBefore(certificate.expiresAt()) ? end : certificate.expiresAt(),
                new TreeMap<>());
    }

    private static Identity.Operator operator(ConsoleSession session) {
        KnownCertificate certificate = session.certificate();
        return new Identity.Operator(
                certificate.principal().name(),
                RoleGrant.parse(certificate.role()).orElseThrow());
    }

    private <T> CompletableFuture<T> change(Futures.Refusable<T> body) {
        return members.leads() ? proposer.submit(body) : CompletableFuture.failedFuture(members.notLeader());
    }

    private ConsoleSessions sessions() {
        return state.get().registry().console();
    }

    private void put(String requestId, ConsoleSessions changed) throws Refusal {
        var unused = proposer.propose(
                new Entry.RegistryChanged(requestId, "", state.get().registry().withConsole(changed)));
    }

    /** A random value that cannot be guessed. */
    public String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
