package dev.rota.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The hosts of {@code deploy/hosts/hosts.sh}. Coordinators and the command line run on this machine, in the hosts' network. */
public final class SystemdHosts implements Network, AutoCloseable {
    private static final String SUBNET = "10.77.0.";
    private static final int FIRST_ADDRESS = 11;
    private static final int UNAVAILABLE = 77;
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private final Site site;
    private final List<String> names;
    private final Map<String, Relay> relays = new ConcurrentHashMap<>();

    /** Describes hosts with these names; starts nothing. */
    public SystemdHosts(Site site, List<String> names) {
        this.site = site;
        this.names = List.copyOf(names);
    }

    /**
     * Boots the hosts, after building the image if it is not cached.
     *
     * @param outliveJvm whether they keep running when this JVM ends without closing them
     * @throws Unavailable if this machine cannot run them
     */
    public void up(String image, boolean outliveJvm) throws IOException, InterruptedException, Unavailable {
        up(harness("up", image), outliveJvm);
    }

    /**
     * Boots hosts that have neither Java nor Rota. They end with this JVM.
     *
     * @throws Unavailable if this machine cannot run them
     */
    public void upBare(String image) throws IOException, InterruptedException, Unavailable {
        up(harness("up", image, "--bare"), false);
    }

    private void up(List<String> command, boolean outliveJvm) throws IOException, InterruptedException, Unavailable {
        if (!outliveJvm) {
            command.addAll(
                    List.of("--owner", String.valueOf(ProcessHandle.current().pid())));
        }
        if (IsolatedJvm.isCurrent()) {
            command.add("--here");
        }
        command.addAll(names);
        Processes.Outcome outcome = execute(command);
        if (outcome.exit() == UNAVAILABLE) {
            throw new Unavailable(outcome.output());
        }
        outcome.orThrow("hosts.sh up");
    }

    /** Runs a bash script on a host as root. The script stops at its first failing command. */
    public Processes.Outcome run(String host, String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = harness("exec", host, "bash", "-ec", script, host);
        command.addAll(List.of(arguments));
        return execute(command);
    }

    /** Like {@link #run}, but returns the trimmed output and throws {@link IllegalStateException} if the script fails. */
    public String sh(String host, String script, String... arguments) throws IOException, InterruptedException {
        return run(host, script, arguments).orThrow(host + ": " + script).strip();
    }

    /** Writes a small text file on a host. An existing file keeps its owner and mode. */
    public void write(String host, String file, String text) throws IOException, InterruptedException {
        sh(host, "mkdir -p \"${1%/*}\"; printf %s \"$2\" > \"$1\"", file, text);
    }

    /** Installs packages from the image's mirror. */
    public void install(String host, String... packages) throws IOException, InterruptedException {
        sh(host, "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install \"$@\"", packages);
    }

    /** Runs a script of {@code deploy/hosts} that takes the site and some of its hosts. */
    public void provision(String script, List<String> hosts) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(script(site.repository(), script), directory().toString()));
        command.addAll(hosts);
        execute(command).orThrow(script);
    }

    /** Disconnects a host and kills all its processes. */
    public void crash(String host) throws IOException, InterruptedException {
        execute(harness("crash", host)).orThrow("hosts.sh crash");
    }

    /** Boots a crashed host. Its services may still be starting when this returns. */
    public void boot(String host) throws IOException, InterruptedException {
        execute(harness("boot", host)).orThrow("hosts.sh boot");
    }

    /** Cuts a host's power, copies its disk, and boots it. */
    public void snapshot(String host) throws IOException, InterruptedException {
        execute(harness("snapshot", host)).orThrow("hosts.sh snapshot");
    }

    /** Cuts a host's power, and boots it from its {@link #snapshot}. */
    public void revert(String host) throws IOException, InterruptedException {
        execute(harness("revert", host)).orThrow("hosts.sh revert");
    }

    /** Reboots a host gracefully. Its services may still be starting when this returns. */
    public void reboot(String host) throws IOException, InterruptedException {
        execute(harness("reboot", host)).orThrow("hosts.sh reboot");
    }

    /** The command line that runs a program on a host. */
    public List<String> command(String host, String program) {
        return harness("exec", host, program);
    }

    /** A port of a host, reachable only from the hosts' network. */
    public InetSocketAddress address(String host, int port) {
        return new InetSocketAddress(SUBNET + (FIRST_ADDRESS + names.indexOf(host)), port);
    }

    /** The same port on several hosts, by host name. */
    public Map<String, InetSocketAddress> addresses(List<String> hosts, int port) {
        Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
        hosts.forEach(host -> addresses.put(host, address(host, port)));
        return addresses;
    }

    /** The root directory of the hosts' image, which must not be modified. */
    public Path image() {
        return directory().resolve("image");
    }

    /** A directory of this machine that every host mounts at {@code /shared}, writable. */
    public Path shared() {
        return directory().resolve("shared");
    }

    @Override
    public String host(String coordinator) {
        return SUBNET + 1;
    }

    @Override
    public List<String> enter(String coordinator) {
        return enterAsOperator();
    }

    @Override
    public List<String> enterAsOperator() {
        return harness("run");
    }

    @Override
    public synchronized String fromThisJvm(String address) throws IOException {
        if (IsolatedJvm.isCurrent()) {
            return address;
        }
        Relay relay = relays.get(address);
        if (relay == null) {
            relay = new Relay(enterAsOperator(), address);
            relays.put(address, relay);
        }
        return relay.address();
    }

    /** Saves the journal of each running host in the log directory, then removes the hosts. */
    @Override
    public void close() {
        if (!Files.isDirectory(directory())) {
            return;
        }
        try {
            try {
                for (Relay relay : relays.values()) {
                    relay.close();
                }
                for (String host : names) {
                    Files.writeString(
                            site.directory().resolve("log/journal-" + host + ".log"),
                            run(host, "journalctl --no-pager -o short-precise -n 20000")
                                    .output());
                }
            } finally {
                remove(site.repository(), site.directory());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the hosts of a work directory, if it has any. */
    static void remove(Path repository, Path workDirectory) throws IOException, InterruptedException {
        Path directory = directory(workDirectory);
        if (Files.isDirectory(directory)) {
            List<String> command = List.of(script(repository, "hosts.sh"), "down", directory.toString());
            try (Processes processes = new Processes(workDirectory)) {
                processes.run(command, workDirectory, TIMEOUT).orThrow("hosts.sh down");
            }
        }
    }

    static String script(Path repository, String name) {
        return repository.toAbsolutePath().resolve("deploy/hosts").resolve(name).toString();
    }

    private static Path directory(Path workDirectory) {
        return workDirectory.resolve("systemd-hosts");
    }

    private Path directory() {
        return directory(site.directory());
    }

    private List<String> harness(String verb, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(script(site.repository(), "hosts.sh"), verb, directory().toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private Processes.Outcome execute(List<String> command) throws IOException, InterruptedException {
        return site.processes().run(command, site.directory(), TIMEOUT);
    }
}
