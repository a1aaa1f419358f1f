package dev.rota.demo.rabbitmq;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rota.demo.Http;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Creates, starts, queries and stops the cluster's nodes on loopback. */
final class Nodes {
    /** The credentials of RabbitMQ's default user, which may connect only from localhost. */
    static final String AUTHORIZATION = "Basic Z3Vlc3Q6Z3Vlc3Q=";

    private static final String EPMD = "epmd";
    private static final String LOOPBACK_ONLY = "-kernel inet_dist_use_interface {127,0,0,1}";
    private static final List<String> COMMANDS = List.of(
            "rabbitmqctl",
            "rabbitmq-diagnostics",
            "rabbitmq-queues",
            "rabbitmq-upgrade",
            "rabbitmq-plugins",
            Node.SERVER);
    private static final Duration START_WITHIN = Duration.ofMinutes(3);

    private final Site site;
    private final Distribution distribution;
    private final int epmdPort;
    private final List<Node> all = new ArrayList<>();

    Nodes(Site site, Distribution distribution) {
        this.site = site;
        this.distribution = distribution;
        this.epmdPort = site.ports().next();
        for (int i = 1; i <= site.nodeCount(); i++) {
            all.add(new Node(
                    i,
                    site.directory().resolve("n" + i),
                    site.ports().next(),
                    site.ports().next(),
                    site.ports().next(),
                    site.ports().block(Node.COMMANDS)));
        }
    }

    List<Node> all() {
        return List.copyOf(all);
    }

    Node named(String name) {
        return all.stream()
                .filter(n -> n.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + name));
    }

    /** Writes every node's directory; starts nothing. */
    void make() throws IOException, InterruptedException {
        String cookie = UUID.randomUUID().toString();
        for (Node node : all) {
            Files.createDirectories(node.data());
            Path cookieFile = node.home().resolve(".erlang.cookie");
            Files.writeString(cookieFile, cookie);
            Files.setPosixFilePermissions(cookieFile, PosixFilePermissions.fromString("r--------"));
            Files.writeString(node.home().resolve("enabled_plugins"), "[rabbitmq_management].\n");
            Files.writeString(node.home().resolve("rabbitmq.conf"), configuration(node));
            programs(node, distribution.install(node));
        }
    }

    private String configuration(Node node) {
        StringBuilder text = new StringBuilder("""
                listeners.tcp.1 = 127.0.0.1:%d
                management.tcp.ip = 127.0.0.1
                management.tcp.port = %d
                cluster_partition_handling = pause_minority
                cluster_formation.peer_discovery_backend = classic_config
                """.formatted(node.amqp(), node.http()));
        all.forEach(
                n -> text.append("cluster_formation.classic_config.nodes.%d = %s%n".formatted(n.number(), n.member())));
        return text.toString();
    }

    /** Wraps RabbitMQ's scripts with this node's environment. */
    private void programs(Node node, Path scripts) throws IOException {
        List<String> environment = new ArrayList<>(List.of("env"));
        environment(node).forEach((name, value) -> environment.add(name + "=" + value));
        for (String command : COMMANDS) {
            List<String> words = new ArrayList<>(environment);
            words.add(scripts.resolve(command).toString());
            Tools.program(node.bin(), command, words);
        }
    }

    private Map<String, String> environment(Node node) {
        Map<String, String> variables = new TreeMap<>();
        variables.put("HOME", node.home().toString());
        variables.putAll(Tools.path(node.bin()));
        variables.put("ERL_EPMD_PORT", String.valueOf(epmdPort));
        variables.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        variables.put("ERL_CRASH_DUMP_BYTES", "0");
        variables.put("RUNNING_UNDER_SYSTEMD", "true");
        variables.put("RABBITMQ_NODENAME", node.member());
        variables.put("RABBITMQ_DIST_PORT", String.valueOf(node.distribution()));
        variables.put("RABBITMQ_CTL_DIST_PORT_MIN", String.valueOf(node.commands()));
        variables.put("RABBITMQ_CTL_DIST_PORT_MAX", String.valueOf(node.commands() + Node.COMMANDS - 1));
        variables.put("RABBITMQ_CTL_ERL_ARGS", LOOPBACK_ONLY + " +sbwt none +sbwtdcpu none +sbwtdio none");
        variables.put("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", LOOPBACK_ONLY);
        variables.put("RABBITMQ_MNESIA_BASE", node.data().toString());
        variables.put("RABBITMQ_LOG_BASE", node.home().resolve("log").toString());
        variables.put("RABBITMQ_PID_FILE", node.pidFile().toString());
        variables.put(
                "RABBITMQ_CONFIG_FILE", node.home().resolve("rabbitmq.conf").toString());
        variables.put(
                "RABBITMQ_CONF_ENV_FILE",
                node.home().resolve("rabbitmq-env.conf").toString());
        variables.put(
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                node.home().resolve("enabled_plugins").toString());
        variables.putAll(site.processes().mark());
        return variables;
    }

    /** Starts epmd and all nodes, and waits until they have discovered each other. */
    void start() throws IOException, InterruptedException {
        site.processes()
                .start(
                        EPMD,
                        List.of(
                                all.get(0).bin().resolve(EPMD).toString(),
                                "-address",
                                "127.0.0.1",
                                "-port",
                                String.valueOf(epmdPort)),
                        Map.of(),
                        site.directory());
        for (Node node : all) {
            distribution.start(node);
        }
        for (Node node : all) {
            Until.holds(node.name() + " sees all members", START_WITHIN, () -> members(node) == all.size());
        }
    }

    /** How many nodes run, as this one sees it; 0 when it does not answer. */
    private long members(Node node) throws InterruptedException {
        String answer = ask(node, "/nodes?columns=name,running");
        return all.stream()
                .filter(n -> answer.contains("\"" + n.member() + "\",\"running\":true"))
                .count();
    }

    /** The stable feature flags that are not enabled, as this node sees them. */
    List<String> disabledFlags(Node node) throws InterruptedException {
        String answer = ask(node, "/feature-flags");
        if (answer.isEmpty()) {
            return List.of("(no answer)");
        }
        return JsonParser.parseString(answer).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(flag -> Json.text(flag, "stability").equals("stable")
                        && !Json.text(flag, "state").equals("enabled"))
                .map(flag -> Json.text(flag, "name"))
                .toList();
    }

    /** The response of the node's API; empty if there is none. */
    String ask(Node node, String path) throws InterruptedException {
        return Http.get(node.api() + path, AUTHORIZATION).orElse("");
    }

    /** Kills every node. Their data is no longer needed. */
    void end() throws InterruptedException {
        for (Node node : all) {
            Processes.stopByFile(node.pidFile(), Duration.ZERO);
        }
        site.processes().stop(EPMD);
    }
}
