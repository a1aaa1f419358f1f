package dev.rota.demo;

import dev.rota.internal.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a host for each node, with the real apt and dpkg in its own chroot and mount namespace. A reboot kills all of the host's
 * processes, and then restarts its agent.
 */
public final class Hosts {
    private static final List<String> NEEDED = List.of("apt-get", "dpkg-deb", "bash", "unshare", "nsenter");
    /** The package versions expected on every host after patching. One of the packages is held. */
    private static final Map<String, String> UPDATES =
            new TreeMap<>(Map.of("demo-kernel", "1.1", "demo-libc", "1.1", "demo-tls", "1.0.1", "demo-held", "1.0"));

    private static final long LOOK_EVERY_MS = 100;
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Site site;
    private final Product product;
    private final Installation rota;
    private final Map<String, Integer> reboots = new ConcurrentHashMap<>();

    /** Describes a host for each of the product's nodes. Creates no files. */
    Hosts(Site site, Product product, Installation rota) {
        this.site = site;
        this.product = product;
        this.rota = rota;
    }

    /**
     * Creates and boots the hosts, and builds their package updates.
     *
     * @throws Unavailable if apt is missing or this user cannot use chroot
     */
    public void prepare() throws IOException, InterruptedException, Unavailable {
        for (String program : NEEDED) {
            if (List.of("/usr/bin/", "/bin/").stream().noneMatch(d -> Files.isExecutable(Path.of(d + program)))) {
                throw new Unavailable("the patch demo needs apt's tools, and this system lacks " + program);
            }
        }
        List<String> words = new ArrayList<>(List.of("make", all().toString()));
        words.addAll(product.nodes());
        run(List.of(), words);
        for (String node : product.nodes()) {
            boot(node);
            run(enter(node), List.of("set-up"));
        }
        run(List.of(), List.of("release", all().toString()));
    }

    private String script() {
        return site.repository().resolve("deploy/standin/hosts.sh").toString();
    }

    private void boot(String node) throws IOException, InterruptedException, Unavailable {
        Processes.Child made = site.processes()
                .start(
                        first(node),
                        List.of(
                                "unshare",
                                "--mount",
                                script(),
                                "boot",
                                all().toString(),
                                node,
                                site.repository().toString(),
                                site.directory().toString(),
                                Files.createDirectories(site.cache()).toString(),
                                System.getProperty("java.home")),
                        Map.of(),
                        site.directory());
        Path booted = Path.of("/proc", String.valueOf(made.process().pid()), "root/run/booted");
        Until.holds(
                node + " is up",
                WITHIN,
                () -> Files.exists(booted) || !made.process().isAlive());
        if (!made.process().isAlive()) {
            throw new Unavailable(
                    "cannot create a host's root directory, which needs root and permission to mount; see "
                            + made.log());
        }
    }

    /** The prefix that runs a command on a node's host. */
    List<String> enter(String node) {
        long pid = site.processes().running(first(node)).orElseThrow().process().pid();
        return List.of("nsenter", "--target", String.valueOf(pid), "--mount", "--root", "--wd", "--");
    }

    private static String first(String node) {
        return "host-" + node;
    }

    private void run(List<String> enter, List<String> words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(enter);
        command.add(script());
        command.addAll(words);
        site.processes().run(command, site.directory(), WITHIN).orThrow("building the nodes' packages");
    }

    /** The parameters of the system recipe for a node's agent. Only the reboot command differs from a real host. */
    Map<String, String> parameters(String node) {
        return Map.of("reboot", "touch " + home(node).resolve("reboot-asked"));
    }

    /**
     * Reboots the hosts that requested it: kills their processes and restarts their agents. Starting the product is left to the agent.
     *
     * @throws IOException also if a host fails to boot
     */
    public void reboot() throws IOException, InterruptedException {
        for (String node : product.nodes()) {
            if (Files.deleteIfExists(home(node).resolve("reboot-asked"))) {
                turnOff(node);
                try {
                    boot(node);
                } catch (Unavailable e) {
                    throw new IOException(node + " did not come up after the reboot", e);
                }
                reboots.merge(node, 1, Integer::sum);
                rota.startAgent(node);
            }
        }
    }

    /** Kills all processes of a host. The product is killed separately, because it was first started outside the host's namespace. */
    private void turnOff(String node) throws IOException, InterruptedException {
        Path host = namespace(site.processes()
                        .running(first(node))
                        .orElseThrow()
                        .process()
                        .toHandle())
                .orElseThrow();
        product.kill(node);
        List<ProcessHandle> left;
        do {
            left = ProcessHandle.allProcesses()
                    .filter(process -> namespace(process).equals(Optional.of(host)))
                    .toList();
            left.forEach(ProcessHandle::destroyForcibly);
            left.forEach(process -> process.onExit().join());
        } while (!left.isEmpty());
    }

    private static Optional<Path> namespace(ProcessHandle process) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc", String.valueOf(process.pid()), "ns/mnt")));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Handles reboot requests in the background until this process exits. */
    void rebootWhenTold() {
        DaemonThreads.start("power", () -> {
            try {
                while (true) {
                    reboot();
                    TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Each node's package versions and reboot count, for the report. */
    Map<String, Object> figures() throws IOException, InterruptedException {
        Map<String, Object> packages = new LinkedHashMap<>();
        for (String name : UPDATES.keySet()) {
            Map<String, String> versions = new LinkedHashMap<>();
            for (String node : product.nodes()) {
                versions.put(node, version(node, name));
            }
            packages.put(name, versions);
        }
        return Map.of(
                "packages",
                packages,
                "reboots",
                product.nodes().stream().mapToInt(this::reboots).sum());
    }

    /** The differences from the expected state after all nodes are patched. */
    List<String> wrong() throws IOException, InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (String node : product.nodes()) {
            for (Map.Entry<String, String> update : UPDATES.entrySet()) {
                String version = version(node, update.getKey());
                if (!version.equals(update.getValue())) {
                    wrong.add(node + ": expected " + update.getKey() + " " + update.getValue() + ", found " + version);
                }
            }
            if (reboots(node) != 1) {
                wrong.add(node + ": expected 1 reboot, found " + reboots(node));
            }
            if (!automaticUpdates(node)) {
                wrong.add("the automatic updates of " + node + " are still suspended");
            }
        }
        return wrong;
    }

    public int reboots(String node) {
        return reboots.getOrDefault(node, 0);
    }

    public String version(String node, String name) throws IOException, InterruptedException {
        return site.processes()
                .run(
                        List.of(
                                "dpkg-query",
                                "--admindir=" + home(node).resolve("system/var/lib/dpkg"),
                                "-W",
                                "-f",
                                "${Version}",
                                name),
                        site.directory(),
                        WITHIN)
                .orThrow("dpkg-query");
    }

    /** Whether the node's nightly automatic updates are enabled, as they are initially. */
    public boolean automaticUpdates(String node) {
        return Files.exists(home(node).resolve("system/etc/cron.d/nightly-updates"));
    }

    private Path home(String node) {
        return all().resolve(node);
    }

    private Path all() {
        return site.directory().resolve("hosts");
    }
}
