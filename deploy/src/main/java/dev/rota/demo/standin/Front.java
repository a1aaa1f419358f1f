package dev.rota.demo.standin;

import com.google.common.collect.Maps;
import dev.rota.demo.Http;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import dev.rota.load.Balancer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The small load balancer for the nodes of a product whose stand-in answers {@code /ready}. */
public final class Front {
    private static final String NAME = "balancer";
    private static final Duration WITHIN = Duration.ofSeconds(30);

    private final Site site;
    private final int port;
    private final int adminPort;

    public Front(Site site) {
        this.site = site;
        this.port = site.ports().next();
        this.adminPort = site.ports().next();
    }

    /** Address clients use. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Starts the balancer for these nodes and their addresses, and waits until all of them serve. */
    public void start(Map<String, String> nodes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dsun.net.httpserver.nodelay=true",
                "-Djdk.httpclient.keepalive.timeout=5",
                "-cp",
                System.getProperty("java.class.path"),
                Balancer.class.getName(),
                String.valueOf(port),
                String.valueOf(adminPort)));
        nodes.forEach((node, url) -> command.add(node + "=" + url));
        site.processes().start(NAME, command, Map.of(), site.directory());
        Until.holds(
                "the balancer sees every node",
                WITHIN,
                () -> nodes.keySet().stream().allMatch(serving()::contains));
    }

    /** The nodes that get requests. */
    public List<String> serving() throws InterruptedException {
        return List.copyOf(Maps.filterValues(backends(), "up"::equals).keySet());
    }

    /** How the balancer sees each node; empty when it does not answer. */
    public Map<String, String> backends() throws InterruptedException {
        Map<String, String> states = new LinkedHashMap<>();
        for (String line : Http.get(admin() + "/backends").orElse("").lines().toList()) {
            String[] words = line.split(" ", -1);
            states.put(words[0], words[1]);
        }
        return states;
    }

    /** The command that drains or undrains a node. Its arguments are {@code drain} or {@code undrain}, and the node. */
    public List<String> program() {
        return List.of(site.repository().resolve("deploy/standin/proxy").toString(), admin());
    }

    public void stop() throws InterruptedException {
        site.processes().stop(NAME);
    }

    public String admin() {
        return "http://127.0.0.1:" + adminPort;
    }
}
