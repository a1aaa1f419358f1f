package dev.rota.demo;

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
 * Nodes that have packages of their own, as if each were a host: the real apt and dpkg, each in a root directory (chroot) and mount
 * namespace of its own. A host that is told to reboot loses all of its processes without a warning, and then has its agent started again.
 */
public final class Hosts {
    private static final List<String> NEEDED = List.of("apt-get", "dpkg-deb", "bash", "unshare", "nsenter");
    /** What every host ought to have when it is patched; one of them is held. */
    private static final Map<String, String> UPDATES =
            new TreeMap<>(Map.of("demo-kernel", "1.1", "demo-libc", "1.1", "demo-tls", "1.0.1", "demo-held", "1.0"));

    private static final long LOOK_EVERY_MS = 100;
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Site site;
    private final Product product;
    private final Installation rota;
    private final Map<String, Integer> reboots = new ConcurrentHashMap<>();

    /** The nodes of a product, whose agents are those of an installation; nothing is made yet. */
    Hosts(Site site, Product product, Installation rota) {
        this.site = site;
        this.product = product;
        this.rota = rota;
    }

    /**
     * Makes and boots the hosts, and makes updates for them.
     *
     * @throws Unavailable where there is no apt, or where this user cannot have root directories of his own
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

    /** Words that run a command on a node's host, which follows them. */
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
        site.processes()
                .run(command, Map.of(), site.directory(), WITHIN, line -> {})
                .orThrow("building the nodes' packages");
    }

    /** Parameters of the recipe of operating systems, for the agent of a node: only what turns the power off is not as anywhere. */
    Map<String, String> parameters(String node) {
        return Map.of("reboot", "touch " + home(node).resolve("reboot-asked"));
    }

    /**
     * Reboots those that were told to: all they run is killed, and their agents are started again. What a recipe starts is left to the
     * agent.
     *
     * @throws IOException also when a host does not come up again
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

    /** Kills everything that runs on a host. The product's first process was started before there was an agent, beside the host. */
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

    /** Has {@link #reboot} done at once whenever a host is told to, until this process ends. */
    void rebootWhenTold() {
        Thread power = new Thread(
                () -> {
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
                },
                "power");
        power.setDaemon(true);
        power.start();
    }

    /** For the report: the packages each node has now, and how often it was rebooted. */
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

    /** What is not as it ought to be when all nodes are patched. */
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

    /** How often a node was rebooted. */
    public int reboots(String node) {
        return reboots.getOrDefault(node, 0);
    }

    /** The version of a package on a node. */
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
                        Map.of(),
                        site.directory(),
                        WITHIN,
                        line -> {})
                .orThrow("dpkg-query");
    }

    /** Whether the node has its packages updated by itself every night, as it had in the beginning. */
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
