package dev.rota.demo.ejabberd;

import dev.rota.demo.Site;
import dev.rota.demo.standin.Haproxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@link Haproxy} in front of ejabberd, with one address for XMPP clients and one for API calls. */
public final class Balancer {
    private static final List<String> BACKENDS = List.of("http", "c2s");

    private final Haproxy haproxy;
    private final Kit kit;
    private final int c2s;

    Balancer(Site site, Kit kit) {
        this.haproxy = new Haproxy(site);
        this.kit = kit;
        this.c2s = site.ports().next();
    }

    /** Where XMPP clients connect. */
    InetSocketAddress c2s() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), c2s);
    }

    /** The address for API calls. */
    public InetSocketAddress http() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), haproxy.port());
    }

    Map<String, String> parameters() {
        return haproxy.pageParameters();
    }

    void start(List<Node> nodes) throws IOException {
        haproxy.start(
                List.of(kit.program("haproxy").toString()),
                sections(c2s(), http(), Node.addresses(nodes, Node::c2s), Node.addresses(nodes, Node::http)));
    }

    void stop() throws InterruptedException {
        haproxy.stop();
    }

    /** Restarts haproxy, which resets the states that {@link #order} has set. */
    public void restart(List<Node> nodes) throws IOException, InterruptedException {
        stop();
        start(nodes);
    }

    /** The nodes that get both requests and sessions; empty when haproxy does not answer. */
    public Optional<Set<String>> serving() throws InterruptedException {
        return haproxy.serving(BACKENDS);
    }

    /** Applies {@link Haproxy#order} to both backends. */
    public void order(String action, Node node) throws IOException, InterruptedException {
        for (String backend : BACKENDS) {
            haproxy.order(action, backend, node.name());
        }
    }

    static String sections(
            InetSocketAddress c2s,
            InetSocketAddress http,
            Map<String, InetSocketAddress> c2sServers,
            Map<String, InetSocketAddress> httpServers) {
        return """
                frontend c2s
                  mode tcp
                  bind %s
                  default_backend c2s
                frontend http
                  mode http
                  bind %s
                  default_backend http
                backend c2s
                  mode tcp
                  balance leastconn
                %s
                backend http
                  mode http
                  balance roundrobin
                  option httpchk
                  http-check send meth POST uri /api/status ver HTTP/1.1 hdr Host localhost hdr Content-Type application/json body {}
                %s
                """.formatted(text(c2s), text(http), servers(c2sServers, true), servers(httpServers, false));
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    private static String servers(Map<String, InetSocketAddress> servers, boolean sessions) {
        return servers.entrySet().stream()
                .map(server -> "  server " + server.getKey() + " " + text(server.getValue()) + " check"
                        + (sessions ? " on-marked-down shutdown-sessions" : ""))
                .collect(Collectors.joining("\n"));
    }
}
