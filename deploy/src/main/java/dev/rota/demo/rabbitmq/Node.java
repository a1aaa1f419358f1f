package dev.rota.demo.rabbitmq;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * Where one node lives.
 *
 * @param number 1 for the first
 * @param home directory of everything the node has
 * @param amqp port of its clients
 * @param http port of its management API
 * @param distribution port for the other nodes
 * @param commands first of the ports for commands that talk to it
 */
record Node(int number, Path home, int amqp, int http, int distribution, int commands) {
    /** How many commands can talk to the node at a time. */
    static final int COMMANDS = 10;

    /** The name of the program that runs a node, and of Debian's unit. */
    static final String SERVER = "rabbitmq-server";

    /** Name of its host in Rota's words. */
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

    /** Programs that are about this node, such as {@code rabbitmqctl}. */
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
