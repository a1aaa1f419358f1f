package dev.rota.crash;

import com.google.common.collect.ObjectArrays;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.util.List;

/**
 * A network namespace for each coordinator, joined by a bridge, so that one can be partitioned from the others. Everything is created
 * inside this program's own namespaces, and disappears with them.
 */
final class Namespaces implements Network {
    private static final String SUBNET = "10.77.0.";
    private static final String BRIDGE = "rota-crash";

    private final List<String> names;

    private Namespaces(List<String> names) {
        this.names = List.copyOf(names);
    }

    /**
     * Creates the namespaces.
     *
     * @throws IOException if the kernel or the user's privileges do not allow it
     */
    static Namespaces make(List<String> names) throws IOException, InterruptedException {
        Namespaces made = new Namespaces(names);
        ip("link", "add", BRIDGE, "type", "bridge");
        ip("addr", "add", SUBNET + "254/24", "dev", BRIDGE);
        ip("link", "set", BRIDGE, "up");
        for (String name : names) {
            String port = "rota-" + name;
            ip("netns", "add", name);
            ip("link", "add", port, "type", "veth", "peer", "name", "eth0", "netns", name);
            ip("link", "set", port, "master", BRIDGE, "up");
            ip("-n", name, "addr", "add", made.host(name) + "/24", "dev", "eth0");
            ip("-n", name, "link", "set", "eth0", "up");
            ip("-n", name, "link", "set", "lo", "up");
        }
        return made;
    }

    @Override
    public String host(String coordinator) {
        int at = names.indexOf(coordinator);
        if (at < 0) {
            throw new IllegalArgumentException("no namespace was made for " + coordinator);
        }
        return SUBNET + (at + 1);
    }

    @Override
    public List<String> enter(String coordinator) {
        return List.of("ip", "netns", "exec", coordinator);
    }

    /** Blocks all traffic between this coordinator and the others. */
    void cut(String coordinator) throws IOException, InterruptedException {
        between("add", coordinator);
    }

    /** Undoes {@link #cut}. */
    void mend(String coordinator) throws IOException, InterruptedException {
        between("del", coordinator);
    }

    private void between(String verb, String coordinator) throws IOException, InterruptedException {
        for (String other : names) {
            if (!other.equals(coordinator)) {
                ip("-n", coordinator, "route", verb, "blackhole", host(other) + "/32");
                ip("-n", other, "route", verb, "blackhole", host(coordinator) + "/32");
            }
        }
    }

    private static void ip(String... words) throws IOException, InterruptedException {
        Processes.system(ObjectArrays.concat("ip", words));
    }
}
