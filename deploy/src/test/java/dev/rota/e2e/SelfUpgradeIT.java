package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rota upgrades itself from real packages on systemd hosts. The product is a small server inside the agent's control group, where a
 * daemon that a step started would be.
 */
class SelfUpgradeIT {
    /** Later than this tree. {@link SystemPackagesIT} uses the same packages. */
    private static final String NEXT = "99.0.1";

    private static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: [echo, "3.0"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: none
            health: [{tcp: "127.0.0.1:8080"}]
            installed: /opt/shop
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{run: ["true"]}]}
              start: {do: [{wait: true, until: [{tcp: "127.0.0.1:8080"}]}]}
            """;
    private static final String RESTART = "restart web --stable 0s --gate-wait 0s --gate-every 200ms --apply";
    private static final String PRODUCT = """
            setsid perl -MIO::Socket::INET -e '
              $server = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1) or die;
              $SIG{PIPE} = "IGNORE";
              while ($client = $server->accept) { print $client "$$\\n"; close $client }' < /dev/null &> /dev/null &
            echo $! > /sys/fs/cgroup/system.slice/rota-agent.service/cgroup.procs
            until cat < /dev/tcp/127.0.0.1/8080; do sleep 0.1; done &> /dev/null
            setsid bash -c 'while sleep 0.5; do
              read -t 5 pid < /dev/tcp/127.0.0.1/8080 || pid=failed; echo $pid
            done' < /dev/null &> /root/answers &
            """;

    /** The RPM database of a Debian host knows nothing that the package requires, so a stub provides it. */
    private static final String INSTALL_RPM = """
            cd /root
            { printf '%s\\n' 'Name: base' 'Version: 1' 'Release: 1' 'Summary: stub' 'License: MIT'
              rpm -qp --requires "$1" | sed '/^rpmlib/d; s/^/Provides: /'
              printf '%s\\n' %description stub %files; } > base.spec
            rpmbuild --quiet -bb -D '_topdir /root/base' base.spec
            rpm --install base/RPMS/*/*.rpm "$1"
            """;

    /** Packages of a version 999.0 whose agent exits at once. */
    private static final String BROKEN_PACKAGES = """
            cd /root
            install -D /bin/false broken/usr/lib/rota/bin/rota-agent
            printf '%s\\n' 'Name: rota' 'Version: 999.0' 'Release: 1' 'Summary: broken' 'License: MIT' 'AutoReqProv: no' \\
              %description broken %install 'cp -a /root/broken/usr %{buildroot}' %files /usr/lib/rota > broken.spec
            rpmbuild --quiet -bb -D '_topdir /root/top' -D '__os_install_post %nil' broken.spec
            cp top/RPMS/*/rota-9*.rpm /shared/broken.rpm
            mkdir broken/DEBIAN
            printf '%s\\n' 'Package: rota' 'Version: 999.0' "Architecture: $(dpkg --print-architecture)" \\
              'Maintainer: test <test@localhost>' 'Description: broken' > broken/DEBIAN/control
            dpkg-deb --build broken /shared/broken.deb
            """;

    private final Path directory;
    private final List<String> rpmHosts = new ArrayList<>();
    private final List<String> coordinators = new ArrayList<>();
    private @Nullable SystemdHosts hosts;
    private String operatorHost = "";

    SelfUpgradeIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void removeHosts() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Tag("soak")
    void upgradesThreeCoordinatorsAndTheAgentsWhileTheProductServes()
            throws IOException, InterruptedException, ExecutionException {
        Path released = RotaPackages.releasedDeb();
        String previous = RotaPackages.version(released);
        install(released, List.of("h1", "h2", "h3"), List.of("h3", "n1"));
        Path deb = RotaPackages.deb();
        String version = RotaPackages.version(deb);
        Map<String, JsonObject> stored = storeState();

        String plan = rota("self-upgrade --package " + RotaPackages.share(hosts(), deb))
                .orThrow("self-upgrade");
        List<String> order = Pattern.compile("(?m)^ +\\d +(\\w+) +(coordinator c-\\1, )?agent +"
                        + Pattern.quote(previous) + " +" + Pattern.quote(version) + "$")
                .matcher(plan)
                .results()
                .map(row -> row.group(1))
                .toList();
        assertThat(order).as(plan).hasSize(4).endsWith("n1");
        assertThat(plan).contains("not possible: Rota does not downgrade itself");

        // The first coordinator does not start with the new version, and no other host is touched.
        String fault = "/etc/systemd/system/rota-coordinator.service.d/fault.conf";
        hosts().write(order.get(0), fault, "[Service]\nExecStartPre=/bin/false\n");
        Processes.Outcome held = rota(plan.substring(plan.lastIndexOf("apply ")).strip());
        assertThat(held.exit()).as(held.output()).isEqualTo(7);
        assertThat(held.output()).contains(order.get(0) + " failed to install", "rota-coordinator.service");
        for (String host : order.subList(1, 4)) {
            assertThat(packageVersion(host)).as(host).startsWith(previous);
        }

        hosts().sh(order.get(0), "rm \"$1\"; systemctl daemon-reload", fault);
        rota("rollouts retry self-upgrade").orThrow("retry");
        rota("rollouts watch self-upgrade").orThrow("watch");

        assertUpgraded(version, order, List.of("h3", "n1"));
        // An election during the rollout can change who has to step down.
        for (String host : coordinators) {
            String log = hosts().sh(host, "journalctl -u rota-coordinator");
            assertThat(log).contains("Stopping rota-coordinator");
            String running = log.substring(0, log.indexOf("Stopping rota-coordinator"));
            assertThat(running.lastIndexOf("this coordinator is the leader"))
                    .as("%s was stopped as the leader:%n%s", host, log)
                    .isLessThanOrEqualTo(running.lastIndexOf("this coordinator is not the leader"));
        }
        for (Map.Entry<String, JsonObject> before : stored.entrySet()) {
            assertKept(before.getKey(), before.getValue(), json(before.getKey()));
        }
        assertThat(Json.list(json("nodes web"), "nodes"))
                .map(JsonElement::getAsJsonObject)
                .map(node -> Json.text(node, "name") + "/" + Json.text(node, "zone"))
                .containsExactly("h3/", "n1/b");
        rota(RESTART).orThrow("restart");
    }

    @Test
    @Tag("packages")
    void upgradesASingleCoordinatorFromAnRpmAndAnAgentFromADeb()
            throws IOException, InterruptedException, ExecutionException {
        rpmHosts.add("h1");
        List<String> all = List.of("h1", "n1");
        install(RotaPackages.deb(), List.of("h1"), all);
        // A second agent on n1, which must be restarted as well.
        String join = rota("tokens create --cluster more 2> /dev/null").orThrow("token");
        hosts().sh("n1", join.strip() + " --recipe shop --recipes /etc/rota/recipes --instance more");
        poll(
                "the second agent serves",
                () -> rota("nodes more --output json").output().contains("\"serving\": true"));
        String newPackage = RotaPackages.share(hosts(), RotaPackages.deb(NEXT));
        String rpm = RotaPackages.share(hosts(), RotaPackages.rpm(NEXT));

        Processes.Outcome refused = rota("self-upgrade --package " + newPackage);
        assertThat(refused.exit()).as(refused.output()).isEqualTo(3);
        assertThat(refused.output()).contains("h1 needs a package for rpm");
        String output = rota("self-upgrade --apply --package " + newPackage + " --package " + rpm)
                .orThrow("self-upgrade");
        assertThat(output).contains("with one coordinator", "n1-more");
        assertUpgraded(NEXT, all, all);

        hosts().sh("h1", BROKEN_PACKAGES);
        Processes.Outcome held = rota("self-upgrade --apply --package /shared/broken.deb --package /shared/broken.rpm");
        assertThat(held.exit()).as(held.output()).isEqualTo(7);
        assertThat(held.output()).contains("the new rota-agent does not start on this host");
        rota("rollouts abort self-upgrade").orThrow("abort");
        assertUpgraded(NEXT, all, all);
    }

    /** Fills the journal, and returns what some commands then answer. */
    private Map<String, JsonObject> storeState() throws IOException, InterruptedException {
        rota("releases add shop 3.1 --file /etc/os-release --full-stop --reason 'new tables'")
                .orThrow("release");
        rota("windows add move --start 2099-01-04T02:00 --duration 4h --zone Europe/Berlin")
                .orThrow("window");
        rota(RESTART).orThrow("restart");
        Map<String, JsonObject> answers = new HashMap<>();
        for (String command :
                List.of("releases show shop 3.1", "windows show move", "rollouts show web-1", "audit --limit 500")) {
            answers.put(command, json(command));
        }
        assertThat(answers.toString()).contains("new tables", "2099-01-04", "succeeded", "add-node");
        // The changelog announces this wording.
        JsonObject rollout = answers.get("rollouts show web-1");
        rollout.addProperty("census", Json.text(rollout, "census").replace("no loss in", "compared"));
        return answers;
    }

    /** A later answer may have more fields and longer lists. */
    private static void assertKept(String path, JsonElement before, @Nullable JsonElement after) {
        JsonElement now = Objects.requireNonNull(after, path + " is missing");
        if (before instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, value) -> assertKept(
                            path + "." + name, value, now.getAsJsonObject().get(name)));
        } else if (before.isJsonArray()) {
            List<JsonElement> items = before.getAsJsonArray().asList();
            assertThat(now.getAsJsonArray()).as(path).hasSizeGreaterThanOrEqualTo(items.size());
            for (int i = 0; i < items.size(); i++) {
                assertKept(path + "." + i, items.get(i), now.getAsJsonArray().get(i));
            }
        } else {
            assertThat(now).as(path).isEqualTo(before);
        }
    }

    private void assertUpgraded(String version, List<String> all, List<String> products)
            throws IOException, InterruptedException, ExecutionException {
        assertThat(rota("self-upgrade --to " + version).orThrow("self-upgrade"))
                .contains("already run Rota " + version);
        for (String host : all) {
            assertThat(packageVersion(host)).as(host).startsWith(version);
        }
        for (String host : products) {
            assertThat(hosts().sh(host, "sort -u /root/answers"))
                    .as("the process ids that answered on " + host)
                    .isEqualTo(hosts().sh(host, "cat < /dev/tcp/127.0.0.1/8080"));
        }
        assertThat(rota("status").orThrow("status")).doesNotContain("DRIFT", "self-upgrade");
    }

    private String packageVersion(String host) throws IOException, InterruptedException, ExecutionException {
        return hosts().sh(
                        host,
                        rpmHosts.contains(host)
                                ? "rpm -q --qf '%{VERSION}' rota"
                                : "dpkg-query -W -f '${Version}' rota");
    }

    /** Installs and starts Rota. A coordinator's host without the product gets an agent with the recipe {@code rota}. Node n1 is added at run time. */
    private void install(Path debFile, List<String> controllers, List<String> products)
            throws IOException, InterruptedException, ExecutionException {
        List<String> all = Stream.concat(controllers.stream(), products.stream())
                .distinct()
                .toList();
        coordinators.addAll(controllers);
        operatorHost = all.get(all.size() - 1);
        Path repository = Path.of(System.getProperty("rota.repository", ".."));
        hosts = new SystemdHosts(
                new Site(repository, directory, all.size(), new Ports(), new Processes(directory)), all);
        try {
            hosts.upBare(rpmHosts.isEmpty() ? "bookworm" : "bookworm-dnf");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        String deb = RotaPackages.share(hosts(), debFile);
        onEach(all, host -> {
            if (rpmHosts.contains(host)) {
                hosts().sh(host, INSTALL_RPM, RotaPackages.share(hosts(), RotaPackages.rpm()));
            } else {
                hosts().sh(host, "dpkg --force-unsafe-io -i \"$1\"", deb);
            }
        });
        issueCertificates(all);

        String configuration = coordinatorConfiguration(
                controllers.stream().filter(host -> !products.contains(host)).toList(),
                products.stream().filter(host -> !host.equals("n1")).toList());
        onEach(all, host -> {
            hosts().write(host, "/etc/rota/recipes/shop.yaml", RECIPE);
            if (controllers.contains(host)) {
                hosts().write(host, "/etc/rota/coordinator.yaml", "name: c-" + host + "\n" + configuration);
                hosts().sh(host, """
                        [ "$0" = h1 ] || { mkdir -p /var/lib/rota; cp -r /shared/c-$0 /var/lib/rota/tls; }
                        chown -R rota: /var/lib/rota
                        systemctl enable --now rota-coordinator
                        """);
            }
        });
        poll(
                "every coordinator has started and the feature level is raised",
                () -> Pattern.compile("feature level ([7-9]|\\d\\d)")
                        .matcher(rota("coordinators list").output())
                        .find());
        rota("nodes add web n1 --zone b").orThrow("nodes add");
        onEach(all, host -> {
            hosts().write(host, "/etc/rota/agent.yaml", """
                    node: %s
                    coordinators: [%s]
                    tls: {ca: agent/ca.pem, cert: agent/cert.pem, key: agent/key.pem}
                    recipes: recipes
                    recipe: %s
                    """.formatted(
                            host, addresses("\""), products.contains(host) ? "shop" : "rota"));
            hosts().sh(host, "cp -r /shared/$0 /etc/rota/agent; systemctl enable --now rota-agent");
            if (products.contains(host)) {
                hosts().sh(host, PRODUCT);
            }
        });
        poll("all agents are connected", () -> {
            String status = rota("status").output();
            return Pattern.compile("(?m)^\\w+ +(rota|shop) +(\\d) +\\2 +\\2 ")
                            .matcher(status)
                            .results()
                            .count()
                    == (products.containsAll(controllers) ? 1 : 2);
        });
    }

    /** Each poll starts a JVM. */
    private static void poll(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(condition);
    }

    private void issueCertificates(List<String> agents) throws IOException, InterruptedException, ExecutionException {
        hosts().sh("h1", """
                data=/var/lib/rota
                rota-coordinator init --data $data --name c-h1 --address h1
                issue() { rota-coordinator issue "$@" --data $data --out "/shared/$2"; }
                issue operator ada --role admin
                for host in $1; do [ $host = h1 ] || issue coordinator c-$host --address $host; done
                for host in $2; do issue agent $host; done
                """, String.join(" ", coordinators), String.join(" ", agents));
    }

    private String coordinatorConfiguration(List<String> onlyRota, List<String> products) {
        StringBuilder text = new StringBuilder("data: /var/lib/rota\nlisten: 0.0.0.0:7443\nrecipes: recipes\n");
        if (coordinators.size() > 1) {
            text.append("coordinators:\n");
            coordinators.forEach(
                    host -> text.append("  - {name: c-H, address: \"H:7443\", peer: \"H:7444\"}\n".replace("H", host)));
        }
        text.append("clusters:\n").append(cluster("web", "shop", products));
        return onlyRota.isEmpty() ? text.toString() : text + cluster("control", "rota", onlyRota);
    }

    private static String cluster(String name, String recipe, List<String> nodes) {
        return "  " + name + ": {recipe: " + recipe + ", nodes: ["
                + nodes.stream().map(node -> "{name: " + node + "}").collect(Collectors.joining(", ")) + "]}\n";
    }

    private String addresses(String quote) {
        return coordinators.stream().map(host -> quote + host + ":7443" + quote).collect(Collectors.joining(","));
    }

    /** Runs the package's command line on a host that is itself upgraded. */
    private Processes.Outcome rota(String arguments) throws IOException, InterruptedException {
        return hosts().run(
                        operatorHost,
                        "ROTA_IDENTITY=/shared/ada ROTA_COORDINATOR=" + addresses("") + " rota " + arguments);
    }

    private JsonObject json(String arguments) throws IOException, InterruptedException {
        return Json.parse(rota(arguments + " --output json").orThrow(arguments));
    }

    private interface HostTask {
        void run(String host) throws IOException, InterruptedException;
    }

    private static void onEach(List<String> names, HostTask task)
            throws IOException, InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(names.size());
        try {
            List<Callable<String>> calls = new ArrayList<>();
            names.forEach(host -> calls.add(() -> {
                task.run(host);
                return host;
            }));
            for (Future<String> done : pool.invokeAll(calls)) {
                done.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private SystemdHosts hosts() {
        return Objects.requireNonNull(hosts);
    }
}
