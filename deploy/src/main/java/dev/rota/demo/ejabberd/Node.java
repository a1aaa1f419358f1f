package dev.rota.demo.ejabberd;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The paths and ports of one node.
 *
 * @param number 1 for the first
 * @param home the directory of all the node's files
 * @param c2s the XMPP client port
 * @param http the HTTP API port
 * @param distribution the first Erlang distribution port
 * @param epmd the port of the shared epmd
 */
public record Node(int number, Path home, int c2s, int http, int distribution, int epmd) {
    /** How many ports the node and the commands that talk to it may use for distribution. */
    static final int DISTRIBUTION_PORTS = 10;

    /** The node's name in Rota. */
    public String name() {
        return "n" + number;
    }

    /** Name inside ejabberd's cluster. */
    public String member() {
        return "ejabberd" + number + "@localhost";
    }

    /** The directory of the releases and the {@code current} link. */
    public Path root() {
        return home.resolve("opt");
    }

    public Path config() {
        return home.resolve("conf");
    }

    /** Directory of its Mnesia database. */
    public Path spool() {
        return home.resolve("database");
    }

    public Path logs() {
        return home.resolve("logs");
    }

    /** Link to the release in use. */
    Path current() {
        return root().resolve("current");
    }

    public Path control() {
        return current().resolve("bin/ejabberdctl");
    }

    public Path release(String version) {
        return root().resolve("releases").resolve(version);
    }

    /** Where that release has ejabberd's own modules. */
    Path ebin(String version) {
        return release(version).resolve("lib/ejabberd-" + version + "/ebin");
    }

    public String api() {
        return "http://127.0.0.1:" + http + "/api";
    }

    /** One port of each node, by node name. */
    static Map<String, InetSocketAddress> addresses(List<Node> nodes, Function<Node, Integer> port) {
        Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
        nodes.forEach(node ->
                addresses.put(node.name(), new InetSocketAddress(InetAddress.getLoopbackAddress(), port.apply(node))));
        return addresses;
    }
}
