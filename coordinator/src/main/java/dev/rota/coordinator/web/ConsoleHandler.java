package dev.rota.coordinator.web;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.console.SessionService;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.RolloutAction;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.FormFields;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.eclipse.jetty.util.Promise;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes the console's requests. Everything but assets and signing in needs a session, and every POST its CSRF token. */
public final class ConsoleHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleHandler.class);
    private static final int MAX_FIELDS = 50;
    private static final int MAX_FORM_BYTES = 32 << 10;
    /** A script may have 64 KB, and a form takes three bytes for a special character and six for a line break. */
    private static final int MAX_SCRIPT_FORM_BYTES = 6 * (64 << 10);

    private static final int MAX_DISCARDED_BYTES = 1 << 20;

    private static final Set<String> DOWNLOADS = Set.of("GET /rollouts/*/log", "GET /rollouts/*/report");

    private final ResponseLimits limits = new ResponseLimits();
    private final ConsoleServices services;
    private final SignInRoutes signIn;
    private final Map<String, Reply> assets = Map.of(
            "GET /console.css", asset("console.css", "text/css"),
            "GET /console.js", asset("console.js", "text/javascript"),
            "GET /icon.svg", asset("icon.svg", "image/svg+xml"));

    /** By method and path, with {@code *} for the second segment. */
    private final Map<String, Route> routes = new HashMap<>();

    private interface Route {
        Reply serve(Visit visit) throws Refusal;
    }

    public ConsoleHandler(ConsoleServices services) {
        this.services = services;
        this.signIn = new SignInRoutes(services);
        ClusterPages clusters = new ClusterPages(services);
        PlanPages plans = new PlanPages(services);
        RecoveryPages recovery = new RecoveryPages(services);
        NotePages notes = new NotePages(services);
        RolloutPages rollouts = new RolloutPages(services);
        RecordPages records = new RecordPages(services);
        ScriptPages scripts = new ScriptPages(services);
        CalendarActions calendar = new CalendarActions(services);
        routes.put("GET /", clusters::overview);
        routes.put("GET /clusters/*", clusters::cluster);
        routes.put("GET /clusters/*/backups", clusters::backups);
        routes.put("POST /clusters/*/plan", plans::create);
        routes.put("POST /clusters/*/restart", plans::createRestart);
        routes.put("POST /clusters/*/reconfigure", plans::createReconfiguration);
        routes.put("POST /clusters/*/reload", plans::createReload);
        routes.put("POST /clusters/*/backup", plans::createBackup);
        routes.put("POST /clusters/*/check", clusters::checkReleases);
        routes.put("POST /clusters/*/fetch", plans::fetchAndCreate);
        routes.put("GET /clusters/*/recover", recovery::show);
        routes.put("POST /clusters/*/recover", recovery::perform);
        routes.put("GET /clusters/*/remedy", recovery::follow);
        routes.put("GET /plans/*", plans::show);
        routes.put("GET /plans/*/apply", plans::confirmApply);
        routes.put("POST /plans/*/apply", plans::apply);
        routes.put("POST /plans/*/approve", plans::approve);
        routes.put("GET /plans/*/reject", plans::confirmReject);
        routes.put("POST /plans/*/reject", plans::reject);
        routes.put("POST /plans/*/rehearse", plans::rehearse);
        routes.put("GET /notes/*", notes::note);
        routes.put("GET /reviews/*", notes::review);
        routes.put("POST /reviews/*", notes::record);
        routes.put("GET /rollouts/*", rollouts::show);
        routes.put("GET /rollouts/*/log", rollouts::log);
        routes.put("GET /rollouts/*/report", rollouts::report);
        for (RolloutAction action : RolloutAction.values()) {
            routes.put("GET /rollouts/*/" + action.label(), visit -> rollouts.confirm(visit, action));
            routes.put("POST /rollouts/*/" + action.label(), visit -> rollouts.perform(visit, action));
        }
        routes.put("GET /calendar", records::calendar);
        routes.put("POST /windows", calendar::addWindow);
        routes.put("POST /windows/*/remove", calendar::removeWindow);
        routes.put("GET /scripts", scripts::list);
        routes.put("POST /scripts", scripts::submit);
        routes.put("POST /scripts/*/control", scripts::controlStanding);
        routes.put("GET /runs/*", scripts::show);
        routes.put("POST /runs/*/control", scripts::control);
        routes.put("POST /freezes", calendar::addFreeze);
        routes.put("POST /freezes/*/remove", calendar::removeFreeze);
        routes.put("POST /pause-all", calendar::pauseAll);
        routes.put("POST /resume-all", calendar::resumeAll);
        routes.put("GET /releases", records::releases);
        routes.put("GET /history", records::history);
        routes.put("GET /audit", records::audit);
        routes.put("GET /session", visit -> {
            var unused = visit.read(services.queries()::confirmLeadership);
            return Reply.empty(HttpStatus.OK_200);
        });
    }

    /** The routes that need a session. */
    public Set<String> routes() {
        return Set.copyOf(routes.keySet());
    }

    private static Reply asset(String name, String type) {
        return Reply.of(HttpStatus.OK_200, type, Templates.asset(name));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        Consumer<Fields> respond = fields -> {
            Exchange exchange = new Exchange(request, fields, services.trail());
            send(reply(exchange), response, Callback.from(exchange::sent, callback));
        };
        int maxBytes = Request.getPathInContext(request).equals("/scripts") ? MAX_SCRIPT_FORM_BYTES : MAX_FORM_BYTES;
        Runnable refuse = () -> send(
                outside(
                        new Exchange(request, Fields.EMPTY, services.trail()),
                        HttpStatus.BAD_REQUEST_400,
                        "the form is too large or damaged, so nothing was done"),
                response,
                callback);
        if (request.getLength() > maxBytes && request.getLength() <= MAX_DISCARDED_BYTES) {
            // Closing a connection with unread input resets it, and the client may then lose the answer.
            Content.Source.consumeAll(request, Callback.from(refuse, callback::failed));
        } else if (request.getMethod().equals("POST")) {
            // Asynchronous, so that a client that delays its form occupies no thread.
            FormFields.onFields(
                    request,
                    StandardCharsets.UTF_8,
                    MAX_FIELDS,
                    maxBytes,
                    Promise.Invocable.from(InvocationType.BLOCKING, respond, failure -> refuse.run()));
        } else {
            respond.accept(Request.extractQueryParameters(request));
        }
        return true;
    }

    private Reply reply(Exchange exchange) {
        String route = exchange.method() + " " + exchange.path();
        try {
            return switch (route) {
                case "GET /sign-in" -> signIn.offer(exchange);
                case "POST /sign-in" -> signIn.signIn(exchange);
                case "GET " + SignInRoutes.PROVIDER_START -> signIn.startAtProvider(exchange);
                case "GET " + SignInRoutes.PROVIDER_CALLBACK -> signIn.returnFromProvider(exchange);
                case "POST /resume" -> signIn.resume(exchange);
                case "GET /leader", "HEAD /leader" -> signIn.leader(exchange);
                default -> {
                    Reply asset = assets.get(route);
                    yield asset == null ? signedIn(exchange, route) : asset;
                }
            };
        } catch (Refusal e) {
            boolean denied = e.kind() == Refusal.Kind.DENIED;
            // The leader's name and address must not be shown to unauthenticated clients.
            String message = RefusalCode.NOT_LEADER.matches(e.code())
                    ? "this coordinator is not the leader"
                    : String.valueOf(e.getMessage());
            return outside(exchange, denied ? HttpStatus.UNAUTHORIZED_401 : status(e), message);
        } catch (RuntimeException e) {
            LOG.error("the console failed to serve {}", route, e);
            return outside(
                    exchange, HttpStatus.INTERNAL_SERVER_ERROR_500, "internal error in the coordinator; see its log");
        }
    }

    private Reply signedIn(Exchange exchange, String route) throws Refusal {
        Visit visit = new Visit(exchange, authenticate(exchange), services);
        String pattern = route.replaceFirst("^(\\w+ /[^/]+/)[^/]+", "$1*");
        // A POST has a short response, and an abort must get through however many pages are open.
        if (!exchange.method().equals("POST")) {
            Optional<Runnable> release = limits.admit(visit.operator().name(), DOWNLOADS.contains(pattern));
            if (release.isEmpty()) {
                return outside(
                        exchange, HttpStatus.TOO_MANY_REQUESTS_429, "too many pages or downloads are in progress");
            }
            exchange.whenSent(release.get());
        }
        Reply reply = serve(visit, exchange, pattern);
        // Not in the HTML, which people save and attach to tickets.
        return pattern.equals("GET /session")
                ? reply.with("Rota-Session-Key", SessionService.key(exchange.cookie()))
                : reply;
    }

    private Reply serve(Visit visit, Exchange exchange, String route) {
        try {
            if (exchange.method().equals("POST")) {
                visit.requireCsrfToken();
            }
            if (route.equals("POST /sign-out")) {
                return signIn.signOut(visit, exchange);
            }
            Route found = routes.get(route);
            if (found == null) {
                throw new Refusal(Refusal.Kind.NOT_FOUND, "there is no such page");
            }
            return found.serve(visit);
        } catch (Refusal e) {
            return visit.page(
                            "refusal",
                            Map.of("refusal", e, "posted", exchange.method().equals("POST")))
                    .withStatus(status(e));
        }
    }

    private Identity.Operator authenticate(Exchange exchange) throws Refusal {
        try {
            if (exchange.cookie().isEmpty()) {
                throw new Refusal(Refusal.Kind.DENIED, "you are not signed in");
            }
            return services.sessions().authenticate(exchange.cookie());
        } catch (Refusal e) {
            // Every open page of an ended session polls once more, which is not an intrusion attempt.
            throw exchange.method().equals("POST")
                    ? exchange.denied(Optional.empty(), "SubmitForm", String.valueOf(e.getMessage()))
                    : e;
        }
    }

    /** A page that shows nothing of the installation. */
    private Reply outside(Exchange exchange, int status, String message) {
        boolean page = exchange.method().equals("GET") && !exchange.path().startsWith("/oidc/");
        String provider = services.provider().configured()
                ? Links.with(SignInRoutes.PROVIDER_START, "path", page ? exchange.target() : "")
                : "";
        boolean signsIn =
                status == HttpStatus.UNAUTHORIZED_401 || exchange.path().startsWith("/oidc/");
        return Reply.of(
                status,
                "text/html",
                Templates.render("signedOut", Map.of("message", message, "denied", signsIn, "provider", provider)));
    }

    static int status(Refusal e) {
        return switch (e.kind()) {
            case USAGE -> HttpStatus.BAD_REQUEST_400;
            case DENIED -> HttpStatus.FORBIDDEN_403;
            case NOT_FOUND -> HttpStatus.NOT_FOUND_404;
            case REFUSED -> HttpStatus.CONFLICT_409;
            case UNAVAILABLE -> HttpStatus.SERVICE_UNAVAILABLE_503;
        };
    }

    private void send(Reply reply, Response response, Callback callback) {
        HttpFields.Mutable headers = response.getHeaders();
        // The addresses of the other coordinators are for signed-in operators only.
        String peers = reply.signedIn()
                ? services.members().consoles().values().stream()
                        .map(ConsoleHandler::source)
                        .collect(Collectors.joining())
                : "";
        headers.put(
                "Content-Security-Policy",
                "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none'; frame-ancestors 'none'"
                        + "; connect-src 'self'" + peers + "; form-action 'self'" + peers);
        headers.put("X-Content-Type-Options", "nosniff");
        // With no-referrer, browsers would also blank the Origin header that a handover needs.
        headers.put("Referrer-Policy", "strict-origin");
        headers.put("Cross-Origin-Opener-Policy", "same-origin");
        headers.put("Cache-Control", "no-store");
        reply.headers().forEach(headers::put);
        response.setStatus(reply.status());
        Content.Sink.write(response, true, reply.body(), callback);
    }

    /** A content security policy cannot name an IPv6 address, only its port on any host. */
    private static String source(String origin) {
        return " " + origin.replaceFirst("\\[.*]", "*");
    }
}
