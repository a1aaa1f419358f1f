package dev.rota.coordinator.web;

import com.google.protobuf.Empty;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.console.Person;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import dev.rota.coordinator.web.oidc.SignInAttempt;
import dev.rota.coordinator.web.view.Links;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpStatus;

/** Starts, moves and ends sessions. */
final class SignInRoutes {
    /** Strict would drop the cookie on the way from a ticket or from the previous leader. No GET with it changes anything. */
    private static final String ATTRIBUTES = "; Path=/; Secure; HttpOnly; SameSite=Lax";

    private static final Pattern LOCAL_PATH = Pattern.compile("/(?:[a-z][\\w./%?=&+:*-]*)?");

    /** Holds the secret of a sign-in at the provider, and the page to return to. */
    private static final String ATTEMPT_COOKIE = "__Host-rota-oidc";

    private static final Pattern ATTEMPT = Pattern.compile("([0-9a-f]{64})\\.((?:[0-9a-f]{2}){1,2000})");
    private static final int ATTEMPT_SECONDS = 900;
    static final String PROVIDER_START = "/oidc/start";
    static final String PROVIDER_CALLBACK = "/oidc/callback";

    private final IdentityProvider provider;
    private final SessionService sessions;
    private final CoordinatorMembers members;

    SignInRoutes(ConsoleServices services) {
        this.provider = services.provider();
        this.sessions = services.sessions();
        this.members = services.members();
    }

    /** Does not use up the link, because chat systems fetch links for their previews. */
    Reply offer(Exchange exchange) {
        String token = exchange.field("token");
        String leader = members.consoles().get(members.leaderName());
        if (leader != null
                && !members.leaderName().equals(members.own())
                && sessions.holder(token).isPresent()) {
            return Reply.redirect(leader + SessionService.LINK_PATH + Links.encode(token));
        }
        return Reply.of(HttpStatus.OK_200, "text/html", Templates.render("signIn", Map.of("token", token)));
    }

    Reply signIn(Exchange exchange) throws Refusal {
        String token = exchange.field("token");
        String cookie = exchange.audited(
                sessions.holder(token),
                "SignIn",
                Empty.getDefaultInstance(),
                () -> Exchange.await(sessions.signIn(token)));
        return withCookie(Reply.redirect("/"), cookie);
    }

    /** Sends the browser to the identity provider. Only the leader can store the session, so the attempt begins there. */
    Reply startAtProvider(Exchange exchange) throws Refusal {
        String path = LOCAL_PATH.matcher(exchange.field("path")).matches() ? exchange.field("path") : "/";
        String origin = members.consoles().get(members.leaderName());
        if (provider.configured() && (origin == null || !members.leads())) {
            boolean otherConsole =
                    origin != null && !origin.equals(members.consoles().get(members.own()));
            if (!otherConsole) {
                throw members.notLeader();
            }
            return Reply.redirect(origin + Links.with(PROVIDER_START, "path", path));
        }
        // The cookie must be set for the host to which the provider returns, which may not be the name that the person
        // typed.
        if (provider.configured()
                && !("https://" + exchange.header("Host")).equals(origin)
                && exchange.field("moved").isEmpty()) {
            return Reply.redirect(origin + Links.with(PROVIDER_START, "path", path, "moved", "1"));
        }
        String secret = sessions.secret();
        return Reply.redirect(provider.begin(attempt(secret)).toString())
                .with(
                        "Set-Cookie",
                        ATTEMPT_COOKIE + "=" + secret + "."
                                + HexFormat.of().formatHex(path.getBytes(StandardCharsets.UTF_8)) + "; Max-Age="
                                + ATTEMPT_SECONDS + ATTRIBUTES);
    }

    /** Starts the session of a user who returns from the identity provider. The provider accepts each code only once. */
    Reply returnFromProvider(Exchange exchange) throws Refusal {
        Matcher cookie = ATTEMPT.matcher(exchange.cookie(ATTEMPT_COOKIE));
        boolean begunHere = cookie.matches();
        Person account;
        try {
            account = provider.finish(attempt(begunHere ? cookie.group(1) : ""), exchange::field);
        } catch (Refusal e) {
            throw e.kind() == Refusal.Kind.DENIED
                    ? exchange.denied(Optional.empty(), "SignIn", String.valueOf(e.getMessage()))
                    : e;
        }
        Identity.Operator person = new Identity.Operator(
                sessions.name(account),
                account.grant()
                        .orElseThrow(() -> exchange.denied(
                                Optional.empty(), "SignIn", "no group of " + account.name() + " has a role in Rota")));
        String session = exchange.audited(
                Optional.of(person),
                "SignIn",
                Empty.getDefaultInstance(),
                () -> Exchange.await(sessions.signIn(account)));
        String path = new String(HexFormat.of().parseHex(cookie.group(2)), StandardCharsets.UTF_8);
        return withCookie(Reply.redirect(LOCAL_PATH.matcher(path).matches() ? path : "/"), session);
    }

    private SignInAttempt attempt(String secret) {
        return new SignInAttempt(
                secret, URI.create(members.consoles().getOrDefault(members.own(), "") + PROVIDER_CALLBACK));
    }

    /** Takes over a session from the page of another coordinator. */
    Reply resume(Exchange exchange) throws Refusal {
        String key = exchange.field("key");
        if (!fromConsole(exchange)) {
            throw exchange.denied(
                    sessions.holder(key), "ResumeSession", "the request does not come from a coordinator's console");
        }
        if (!members.leads() && sessions.holder(key).isPresent()) {
            return passOn(key, exchange.field("path"));
        }
        Optional<String> cookie = exchange.audited(
                sessions.holder(key),
                "ResumeSession",
                Empty.getDefaultInstance(),
                () -> Exchange.await(sessions.handOver(key)));
        String path = exchange.field("path");
        Reply reply = Reply.redirect(LOCAL_PATH.matcher(path).matches() ? path : "/");
        return cookie.map(issued -> withCookie(reply, issued)).orElse(reply);
    }

    /** A redirect would reach the leader without the Origin header. */
    private Reply passOn(String key, String path) {
        String leader = members.leaderName();
        String origin = leader.equals(members.own()) ? "" : members.consoles().getOrDefault(leader, "");
        return Reply.page(
                Templates.render("handover", Map.of("origin", origin, "leader", leader, "key", key, "path", path)));
    }

    /** Tells a load balancer, or the page of another coordinator, whether this one leads. */
    Reply leader(Exchange exchange) {
        Reply reply = Reply.empty(members.leads() ? HttpStatus.OK_200 : HttpStatus.SERVICE_UNAVAILABLE_503);
        return fromConsole(exchange) ? reply.with("Access-Control-Allow-Origin", exchange.header("Origin")) : reply;
    }

    Reply signOut(Visit visit, Exchange exchange) throws Refusal {
        var unused =
                visit.change("SignOut", (caller, q) -> sessions.signOut(exchange.cookie()), Empty.getDefaultInstance());
        return Reply.redirect("/").with("Set-Cookie", Exchange.COOKIE + "=; Max-Age=0" + ATTRIBUTES);
    }

    private boolean fromConsole(Exchange exchange) {
        return members.consoles().containsValue(exchange.header("Origin"));
    }

    private static Reply withCookie(Reply reply, String cookie) {
        return reply.with("Set-Cookie", Exchange.COOKIE + "=" + cookie + ATTRIBUTES);
    }
}
