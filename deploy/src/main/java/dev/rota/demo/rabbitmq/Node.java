package dev.rota.demo.rabbitmq;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * The paths and ports of one node.
 *
 * @param number 1 for the first
 * @param home the directory of all the node's files
 * @param amqp the client port
 * @param http the management API port
 * @param distribution the port for other nodes
 * @param commands the first port for command-line tools
 */
record Node(int number, Path home, int amqp, int http, int distribution, int commands) {
    /** How many commands can talk to the node at a time. */
    static final int COMMANDS = 10;

    /** The name of the program that runs a node, and of Debian's unit. */
    static final String SERVER = "rabbitmq-server";

    /** The node's name in Rota. */
    String name() {
        return "n" + number;
    }

    /** Name inside RabbitMQ's cluster. */
    String member() {
        return "rabbit" + number + "@localhost";
    }

    Path data() {
        return home.resolve("data");
    }

    Path pidFile() {
        return home.resolve("rabbitmq.pid");
    }

    /** The directory of this node's programs, such as {@code rabbitmqctl}. */
    Path bin() {
        return home.resolve("bin");
    }

    /** The program that runs this node in the foreground. */
    Path server() {
        return bin().resolve(SERVER);
    }

    /** The recipe's directory of releases. */
    Path root() {
        return home.resolve("root");
    }

    InetSocketAddress clients() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), amqp);
    }

    String api() {
        return "http://127.0.0.1:" + http + "/api";
    }
}
