package dev.rota.demo.rabbitmq;

import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where RabbitMQ comes from, how a node is installed and started, and which recipe operates it. */
interface Distribution {
    /** The version that the nodes run at first. */
    String version();

    /** The directory of the recipe; empty for the built-in one. */
    Optional<Path> recipes();

    /** Fetches RabbitMQ and Erlang, and returns the releases to upgrade to. */
    List<ReleaseFile> fetch() throws IOException, InterruptedException, Unavailable;

    /** Installs RabbitMQ for a node, and Erlang's {@code erl} and {@code epmd} in its {@code bin}; returns the directory of RabbitMQ's scripts. */
    Path install(Node node) throws IOException, InterruptedException;

    /** Starts a node; it may not answer yet when this returns. */
    void start(Node node) throws IOException, InterruptedException;

    /** The recipe's parameters for a node. */
    Map<String, String> agentParameters(Node node);
}
