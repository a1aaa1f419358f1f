package dev.rota.demo.ejabberd;

import dev.rota.load.Endpoints;
import dev.rota.load.api.ApiCall;
import dev.rota.load.api.ApiClient;
import dev.rota.load.api.ApiFigures;
import dev.rota.load.api.ApiLoad;
import dev.rota.load.xmpp.XmppFigures;
import dev.rota.load.xmpp.XmppLoad;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;

/**
 * The load: chatting users, two API clients that together query accounts 40 times a second, and one that writes 10 times a second. A write
 * changes a field of a user's vCard, and every node must end with the last accepted value. Writes leave table sizes unchanged, because the
 * gate before a leave compares them.
 */
public final class Clients implements AutoCloseable {
    static final Duration ANSWER_WITHIN = Duration.ofSeconds(2);

    private static final String PASSWORD = "secret";
    private static final String DOMAIN = "localhost";
    /** On Mnesia, archiving a message rewrites all the user's rows, so the cost grows with the square of this rate. */
    private static final Duration CHAT_EVERY = Duration.ofSeconds(2);

    private static final Duration ASK_EVERY = Duration.ofMillis(50);
    private static final Duration WRITE_EVERY = Duration.ofMillis(100);
    private static final int ASKING = 2;

    private final int users;
    private final Map<String, InetSocketAddress> nodes;
    private final XmppLoad xmpp;
    private final ApiLoad api;
    /** The valid values of each user's vCard: the last accepted one, and later ones whose outcome is unknown. */
    private final Map<Integer, Set<String>> written = new ConcurrentHashMap<>();

    /** Creates clients that connect only through the balancer. */
    public Clients(int users, Nodes nodes, Balancer balancer) {
        this(
                users,
                Node.addresses(nodes.all(), Node::http),
                Endpoints.of(balancer.c2s()),
                Endpoints.of(balancer.http()),
                ANSWER_WITHIN);
    }

    /** Clients of these endpoints. {@code nodes} has each node's own API, for setting up and checking the data. */
    Clients(int users, Map<String, InetSocketAddress> nodes, Endpoints c2s, Endpoints http, Duration answerWithin) {
        this.users = users;
        this.nodes = nodes;
        this.xmpp = new XmppLoad(c2s, DOMAIN, users, PASSWORD, CHAT_EVERY);
        this.api = new ApiLoad(new ApiClient(http, answerWithin));
    }

    /** Creates the accounts, each with a vCard. */
    public void register() {
        for (int u = 0; u < users; u++) {
            register("u" + u);
            ask(firstNode(), "set_vcard", card(u, "new"));
            written.put(u, Set.of("new"));
        }
    }

    void register(String user) {
        String json = "{\"user\":\"%s\",\"host\":\"%s\",\"password\":\"%s\"}".formatted(user, DOMAIN, PASSWORD);
        String answer = ask(firstNode(), "register", json).orElse("no answer");
        if (!answer.contains("successfully registered")) {
            throw new IllegalStateException("registering " + user + " on " + firstNode() + ": " + answer);
        }
    }

    private String firstNode() {
        return nodes.keySet().iterator().next();
    }

    private Optional<String> ask(String node, String command, String json) {
        return Nodes.ask(Objects.requireNonNull(nodes.get(node)), command, json);
    }

    /** Starts one more API client, whose requests are counted with the others. */
    void add(String name, Duration pace, LongFunction<ApiCall> calls) {
        api.start(name, pace, calls);
    }

    Set<String> deliveredMessages() {
        return xmpp.delivered();
    }

    /** The clients' part of the report. */
    Map<String, Object> figures(XmppFigures xmpp, ApiFigures api, List<String> lost) {
        Map<String, Object> extras = new LinkedHashMap<>();
        extras.put(
                "xmpp",
                Map.of(
                        "sessions", xmpp.sessions(),
                        "disconnects", xmpp.disconnects(),
                        "resumed", xmpp.resumed(),
                        "reconnectMaxMs", xmpp.reconnectMaxMs(),
                        "authFailures", xmpp.authFailures(),
                        "sent", xmpp.sent(),
                        "received", xmpp.received(),
                        "duplicates", xmpp.duplicates(),
                        "bounced", xmpp.bounced(),
                        "lost", xmpp.lost()));
        extras.put("wrongAnswers", api.wrongAnswers());
        extras.put("maxLatencyMs", api.maxLatencyMs());
        extras.put("downtimeMs", api.downtimeMs());
        extras.put("accounts", users);
        if (!api.failures().isEmpty()) {
            extras.put("failures", api.failures());
        }
        if (!lost.isEmpty()) {
            extras.put("lost", lost);
        }
        return extras;
    }

    /** Starts the clients; returns when all sessions are up. */
    public void start() throws InterruptedException {
        xmpp.start();
        for (int k = 0; k < ASKING; k++) {
            int first = k;
            api.start(
                    "api-asks-" + k,
                    ASK_EVERY,
                    i -> ApiCall.question(
                            "/api/check_account", account((int) ((i * ASKING + first) % users), ""), "0"));
        }
        api.start("api-writes", WRITE_EVERY, this::write);
    }

    private ApiCall write(long i) {
        int u = (int) (i % users);
        String value = "v" + i;
        return new ApiCall(
                "/api/set_vcard", card(u, value), "0", () -> written.put(u, Set.of(value)), () -> doubtful(u, value));
    }

    private void doubtful(int u, String value) {
        Set<String> possible = new TreeSet<>(written.getOrDefault(u, Set.of()));
        possible.add(value);
        written.put(u, possible);
    }

    /** Stops the API clients and returns their figures. */
    public ApiFigures stopApi() throws InterruptedException {
        return api.stop();
    }

    /** Closes the sessions and returns their figures. */
    public XmppFigures stopXmpp() throws InterruptedException {
        return xmpp.stop();
    }

    /** Accounts that cannot be used on some node. */
    public List<String> missingAccounts() {
        List<String> missing = new ArrayList<>();
        for (String node : nodes.keySet()) {
            for (int u = 0; u < users; u++) {
                String answer = ask(node, "check_password", account(u, ",\"password\":\"" + PASSWORD + "\""))
                        .orElse("no answer");
                if (!answer.equals("0")) {
                    missing.add("u" + u + " on " + node + ": " + answer);
                }
            }
        }
        return missing;
    }

    /** The accepted writes that some node lacks. Stopped nodes are ignored, unless all are stopped. */
    public List<String> lostWrites() {
        List<String> lost = new ArrayList<>();
        List<String> running = nodes.keySet().stream()
                .filter(node -> ask(node, "status", "{}").isPresent())
                .toList();
        for (String node : running.isEmpty() ? nodes.keySet() : running) {
            written.forEach((u, values) -> {
                String answer =
                        ask(node, "get_vcard", account(u, ",\"name\":\"FN\"")).orElse("no answer");
                if (values.stream().noneMatch(v -> answer.contains("\"" + v + "\""))) {
                    lost.add("card of u" + u + " on " + node + ": " + answer + " instead of " + values);
                }
            });
        }
        return lost;
    }

    @Override
    public void close() {
        api.close();
        xmpp.close();
    }

    private static String account(int u, String more) {
        return "{\"user\":\"u" + u + "\",\"host\":\"" + DOMAIN + "\"" + more + "}";
    }

    private static String card(int u, String value) {
        return account(u, ",\"name\":\"FN\",\"content\":\"" + value + "\"");
    }
}
