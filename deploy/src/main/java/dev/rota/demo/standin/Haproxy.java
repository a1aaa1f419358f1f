package dev.rota.demo.standin;

import dev.rota.demo.Http;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Debian's haproxy. Its statistics page, with a password, lets a recipe take a server out. Only a failed connection is tried on another
 * server: a request is never sent twice, so draining has to be right.
 */
public final class Haproxy {
    /** The backend of {@link #startWeb}. */
    private static final String WEB = "web";

    private static final String PROCESS = "haproxy";
    private static final String USER = "rota";
    private static final int STATUS_FIELD = 17;
    private static final int SEE_OTHER = 303;

    private final Site site;
    private final int port;
    private final int page;
    private final String password = UUID.randomUUID().toString();

    /** Allocates two ports. Starts nothing. */
    public Haproxy(Site site) {
        this.site = site;
        this.port = site.ports().next();
        this.page = site.ports().next();
    }

    /** The port for HTTP clients. */
    public int port() {
        return port;
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** The recipe parameters for the statistics page. */
    public Map<String, String> pageParameters() {
        return Map.of("balancer", pageUrl(), "balancer_authorization", authorization(password));
    }

    /** The recipe parameters for the statistics page and the backend of {@link #startWeb}. */
    public Map<String, String> parameters() {
        Map<String, String> parameters = new HashMap<>(pageParameters());
        parameters.put("balancer_backend", WEB);
        return parameters;
    }

    /**
     * Starts it in front of web servers, and waits until it uses all of them.
     *
     * @param servers their addresses, by name
     * @param check a path that a working server answers with 200
     */
    public void startWeb(Tools tools, Map<String, String> servers, String check)
            throws IOException, InterruptedException {
        start(tools.command("haproxy"), """
                frontend clients
                  mode http
                  bind 127.0.0.1:%d
                  default_backend %s
                backend %s
                  mode http
                  balance roundrobin
                  option httpchk GET %s
                %s
                """.formatted(
                        port,
                        WEB,
                        WEB,
                        check,
                        servers.entrySet().stream()
                                .map(server -> "  server " + server.getKey() + " " + server.getValue() + " check")
                                .collect(Collectors.joining("\n"))));
        Until.holds(
                "haproxy sees every server",
                Duration.ofMinutes(1),
                () -> serving().equals(servers.keySet()));
    }

    /** Starts it with these frontend and backend sections. */
    public void start(List<String> program, String sections) throws IOException {
        Path file = Files.writeString(
                site.directory().resolve("haproxy.cfg"), configuration("127.0.0.1:" + page, password, sections));
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("-db", "-f", file.toString()));
        site.processes().start(PROCESS, command, Map.of(), site.directory());
    }

    public void stop() throws InterruptedException {
        site.processes().stop(PROCESS);
    }

    /** The web servers that are up; none when haproxy does not answer. */
    public Set<String> serving() throws InterruptedException {
        return serving(List.of(WEB)).orElse(Set.of());
    }

    /** The servers that are up in all these backends; empty when haproxy does not answer. */
    public Optional<Set<String>> serving(List<String> backends) throws InterruptedException {
        return Http.get(pageUrl() + ";csv", authorization(password)).map(table -> {
            Set<String> up = up(table, backends.get(0));
            backends.forEach(backend -> up.retainAll(up(table, backend)));
            return up;
        });
    }

    /** Submits the page's form: {@code maint} disables a server, and {@code ready} enables it. */
    public void order(String action, String backend, String server) throws IOException, InterruptedException {
        int status =
                Http.form(pageUrl(), authorization(password), "s=" + server + "&action=" + action + "&b=" + backend);
        if (status != SEE_OTHER) {
            throw new IOException("the balancer answered " + status + " to " + action + " of " + server);
        }
    }

    /** The value of the header that the page requires. */
    public static String authorization(String password) {
        return "Basic " + Base64.getEncoder().encodeToString((USER + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** A complete configuration, with the page at that address. */
    public static String configuration(String page, String password, String sections) {
        return """
                global
                  maxconn 4000
                defaults
                  timeout connect 1s
                  timeout client 10m
                  timeout server 10m
                  timeout check 2s
                  retries 3
                  option redispatch 1
                  default-server inter 500ms fastinter 100ms downinter 100ms fall 2 rise 1
                frontend page
                  mode http
                  bind %s
                  stats enable
                  stats uri /balancer
                  stats auth %s:%s
                  stats admin if TRUE
                %s""".formatted(page, USER, password, sections);
    }

    private String pageUrl() {
        return "http://127.0.0.1:" + page + "/balancer";
    }

    private static Set<String> up(String table, String backend) {
        return table.lines()
                .map(line -> line.split(",", STATUS_FIELD + 2))
                .filter(row ->
                        row.length > STATUS_FIELD && row[0].equals(backend) && row[STATUS_FIELD].startsWith("UP"))
                .map(row -> row[1])
                .filter(server -> !server.equals("BACKEND"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
