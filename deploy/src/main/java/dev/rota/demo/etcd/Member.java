package dev.rota.demo.etcd;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.load.etcd.Gateway;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One etcd member on loopback, in a directory of its own. Members alternate between configuration by file, flags and environment. */
public final class Member {
    private final Site site;
    private final int number;
    private final int clientPort;
    private final int peerPort;

    Member(Site site, int number) {
        this.site = site;
        this.number = number;
        this.clientPort = site.ports().next();
        this.peerPort = site.ports().next();
    }

    /** Its name in etcd and in Rota. */
    public String name() {
        return "n" + number;
    }

    /** Its client API. */
    public Gateway gateway() {
        return new Gateway("http://127.0.0.1:" + clientPort);
    }

    /** A field of its status, such as {@code version} or {@code leader}; empty if it does not answer. */
    public String status(String field) throws InterruptedException {
        return status().map(status -> Json.text(status, field)).orElse("");
    }

    /** Its id in the cluster; empty if it does not answer. */
    public String id() throws InterruptedException {
        return status().map(status -> Json.text(Json.object(status, "header"), "member_id"))
                .orElse("");
    }

    /** Its process, if it runs. The pid file outlives a killed member, and its number may be reused. */
    public Optional<ProcessHandle> process() {
        return Processes.handleIn(pidFile())
                .filter(process -> process.info().commandLine().orElse("").contains("/" + name() + "/"));
    }

    /** Starts it without Rota; it may not answer yet when this returns. */
    public void start() throws IOException {
        Processes.Child child = site.processes().start(name(), List.of(command().toString()), Map.of(), root());
        Files.writeString(pidFile(), child.process().pid() + "\n");
    }

    public Path root() {
        return site.directory().resolve(name());
    }

    /** While this file exists, the release that it names is started with a configuration file that does not exist. */
    Path fault() {
        return root().resolve("start-fails");
    }

    Map<String, String> agentParameters() {
        return Map.of(
                "root", root().toString(),
                "command", command().toString(),
                "pid", pidFile().toString(),
                "log", site.directory().resolve("log/" + name() + ".log").toString());
    }

    boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), clientPort)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /** Writes the configuration and the start script. */
    void configure(List<Member> cluster) throws IOException {
        Map<String, String> settings = new TreeMap<>(Map.of(
                "name", name(),
                "data-dir", root().resolve("data").toString(),
                "listen-client-urls", gateway().url(),
                "advertise-client-urls", gateway().url(),
                "listen-peer-urls", peerUrl(),
                "initial-advertise-peer-urls", peerUrl(),
                "initial-cluster",
                        cluster.stream().map(m -> m.name() + "=" + m.peerUrl()).collect(Collectors.joining(","))));
        Map<String, String> variables = new TreeMap<>(site.processes().mark());
        StringBuilder flags = new StringBuilder();
        switch (number % 3) {
            case 1 -> {
                // In a configuration file, etcd 3.4 defaults to no gateway.
                StringBuilder yaml = new StringBuilder("enable-grpc-gateway: true\n");
                settings.forEach((name, value) -> yaml.append(name + ": '" + value + "'\n"));
                Files.writeString(root().resolve("etcd.yaml"), yaml);
                flags.append(" --config-file etcd.yaml");
            }
            case 2 -> settings.forEach((name, value) -> flags.append(" --" + name + " '" + value + "'"));
            default ->
                settings.forEach((name, value) ->
                        variables.put("ETCD_" + name.replace('-', '_').toUpperCase(Locale.ROOT), value));
        }
        StringBuilder script = new StringBuilder("#!/bin/sh\ncd '" + root() + "' || exit\n");
        variables.forEach((name, value) -> script.append("export " + name + "='" + value + "'\n"));
        script.append("if [ -e start-fails ] && [ current -ef \"releases/$(cat start-fails)\" ]; then\n")
                .append("  set -- --config-file missing.yaml\nfi\n")
                .append("exec current/etcd" + flags + " \"$@\"\n");
        Files.writeString(command(), script);
        Files.setPosixFilePermissions(command(), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Optional<JsonObject> status() throws InterruptedException {
        return gateway().call("maintenance/status", Map.of());
    }

    private Path pidFile() {
        return root().resolve("etcd.pid");
    }

    private Path command() {
        return root().resolve("run-etcd");
    }

    private String peerUrl() {
        return "http://127.0.0.1:" + peerPort;
    }
}
