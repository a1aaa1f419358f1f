package dev.rota.demo.ejabberd;

import dev.rota.demo.LoadFigures;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Until;
import dev.rota.load.Endpoints;
import dev.rota.load.api.ApiCall;
import dev.rota.load.api.ApiFigures;
import dev.rota.load.xmpp.XmppFigures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The load on a packaged cluster: {@link Clients}, plus a stream of messages to a user who is offline. */
final class PackagedLoad implements AutoCloseable {
    private static final int USERS = 20;
    private static final int INITIAL_MESSAGES = 10;
    private static final int LOSSES_SHOWN = 30;
    private static final Duration MESSAGE_INTERVAL = Duration.ofMillis(500);
    /** When Rota probes all nodes, three Docker daemons saturate two cores, and a replicated write takes seconds. */
    private static final Duration COMPOSE_ANSWER_WITHIN = Duration.ofSeconds(10);

    private final Clients clients;
    private final MessageAudit audit;
    private final Set<String> offline = ConcurrentHashMap.newKeySet();
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();
    private MessageAudit.Expected beforeRollout = new MessageAudit.Expected(Set.of(), Set.of());

    PackagedLoad(SystemdHosts hosts, List<String> nodes, PackagedSetup setup, NodeRuntime runtime) {
        List<String> entries = setup.haproxy() ? List.of(PackagedServices.HOST) : nodes;
        this.clients = new Clients(
                USERS,
                hosts.addresses(nodes, PackagedNodes.API_PORT),
                new Endpoints(List.copyOf(
                        hosts.addresses(entries, PackagedNodes.C2S_PORT).values())),
                new Endpoints(List.copyOf(
                        hosts.addresses(entries, PackagedNodes.API_PORT).values())),
                setup.compose() ? COMPOSE_ANSWER_WITHIN : Clients.ANSWER_WITHIN);
        this.audit = new MessageAudit(runtime, nodes, setup.postgresql());
    }

    /** Returns when the cluster holds accounts, offline messages and archived messages. */
    void start() throws IOException, InterruptedException {
        clients.register();
        clients.register("away");
        clients.start();
        clients.add("offline-messages", MESSAGE_INTERVAL, this::offlineMessage);
        Until.holds("offline messages are accepted", Duration.ofMinutes(1), () -> offline.size() >= INITIAL_MESSAGES);
        beforeRollout = accepted();
    }

    private ApiCall offlineMessage(long number) {
        String id = "away-" + number;
        String message = """
                {"type":"chat","from":"u0@localhost","to":"away@localhost","subject":"","body":"%s hello"}""".formatted(id);
        return new ApiCall("/api/send_message", message, "0", () -> offline.add(id), () -> {});
    }

    private MessageAudit.Expected accepted() {
        Set<String> archived = new HashSet<>(offline);
        archived.addAll(clients.deliveredMessages());
        return new MessageAudit.Expected(Set.copyOf(offline), archived);
    }

    LoadFigures stop() throws IOException, InterruptedException {
        XmppFigures xmpp = clients.stopXmpp();
        ApiFigures api = clients.stopApi();
        List<String> lost = lostWrites(false);
        figures.putAll(
                clients.figures(xmpp, api, lost.stream().limit(LOSSES_SHOWN).toList()));
        figures.put("offlineMessages", offline.size());
        figures.put("archivedMessages", accepted().archived().size());
        figures.put("refusedLogins", xmpp.authFailures());
        if (xmpp.authFailures() > 0) {
            problems.add(xmpp.authFailures() + " logins with a valid password were refused");
        }
        if (api.wrongAnswers() > 0) {
            problems.add(api.wrongAnswers() + " API requests got a wrong answer");
        }
        return new LoadFigures(api.requests(), api.failedRequests(), lost.size(), api.maxGapMs());
    }

    List<String> lostWrites(boolean onlyBeforeRollout) throws IOException, InterruptedException {
        List<String> lost = new ArrayList<>();
        clients.missingAccounts().forEach(account -> lost.add("account " + account));
        lost.addAll(audit.missing(onlyBeforeRollout ? beforeRollout : accepted()));
        if (!onlyBeforeRollout) {
            lost.addAll(clients.lostWrites());
        }
        return lost;
    }

    Map<String, Object> figures() {
        return figures;
    }

    /** Signs that a client reached a node without the cluster's data. */
    List<String> problems() {
        return problems;
    }

    @Override
    public void close() {
        clients.close();
    }
}
