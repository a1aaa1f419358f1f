package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A product that the demo can upgrade: creates its cluster, applies load, injects and repairs faults, and verifies the result. The methods
 * are called in the order listed here. {@link #close} is always called, even after a failure.
 */
public interface Product extends AutoCloseable {
    /** Name of the recipe, and of the product in the report. */
    String name();

    /** The directory of the recipe; empty for a built-in one. */
    default Optional<Path> recipes() {
        return Optional.empty();
    }

    /** Name of the cluster in the coordinator's configuration. */
    String cluster();

    /** Names of the nodes, in order. */
    List<String> nodes();

    /** Version the cluster runs at first. */
    String installedVersion();

    /** The target version if none is given. */
    String defaultTarget();

    /**
     * Checks the prerequisites, and creates the releases and node directories. Starts nothing.
     *
     * @throws Unavailable if a prerequisite is missing on this machine
     */
    void prepare() throws IOException, InterruptedException, Unavailable;

    /** The releases from the installed one to the target, oldest first. Available after {@link #prepare}. */
    List<ReleaseFile> releases();

    /** The options of {@code rota releases add} that say where a release comes from. */
    default List<String> releaseSource(ReleaseFile release) throws IOException {
        return List.of("--file", release.artifact().toString());
    }

    /** The hosts of the nodes and their agents; empty if they run directly on this machine. */
    default Optional<SystemdHosts> systemdHosts() {
        return Optional.empty();
    }

    /**
     * Writes release notes for the coordinator, including those of skipped releases.
     *
     * @return their directory; empty if the product has none
     */
    default Optional<Path> notes() throws IOException {
        return Optional.empty();
    }

    /** Facts about the cluster that release notes depend on, such as {@code storage} and {@code mnesia}. */
    default Map<String, String> assumptions() {
        return Map.of();
    }

    /** Enables external checks of the cluster, if the product has any. Call it before the coordinators start. */
    default void watch() {}

    /** The external checks: {@code probe} and {@code blockers} in the coordinators' configuration. */
    default Map<String, Object> watching() {
        return Map.of();
    }

    /** Starts the cluster and its load balancer, and waits until it serves clients. */
    void startCluster() throws IOException, InterruptedException;

    /** Values for the recipe's parameters in the configuration of that node's agent. */
    Map<String, String> agentParameters(String node);

    /** Extra environment variables for a node's agent, such as a PATH with the node's programs. */
    default Map<String, String> agentEnvironment(String node) {
        return Map.of();
    }

    /** Kills the product's processes on a node and waits for them to exit. */
    default void kill(String node) throws IOException, InterruptedException {
        throw new UnsupportedOperationException(name() + " does not support simulated power loss");
    }

    /** The prefix that runs a command on a node's host; empty if that is this machine. */
    default List<String> enter(String node) {
        return List.of();
    }

    /** Starts the clients and waits until they are active. */
    void startLoad() throws IOException, InterruptedException;

    /** Stops the clients and verifies every acknowledged write. */
    LoadFigures stopLoad() throws IOException, InterruptedException;

    /**
     * Makes that phase fail on that node until {@link #heal} is called.
     *
     * @param target version the cluster is going to be upgraded to
     * @throws IllegalArgumentException when the product has no such fault
     */
    default void injectFault(String phase, String node, String target) throws IOException {
        throw new IllegalArgumentException("faults cannot be injected into this product");
    }

    /** Removes all injected faults. */
    default void heal() throws IOException {}

    /** The shell command equivalent to {@link #heal}, for display. */
    default String healCommand() {
        return "true";
    }

    /** One line for each node with its response to a direct query. */
    List<String> describeNodes() throws InterruptedException;

    /** The cluster's problems, given that every node must run this version. */
    default List<String> verify(String version) throws InterruptedException {
        Map<String, String> versions = new LinkedHashMap<>();
        nodes().forEach(node -> versions.put(node, version));
        return verify(versions);
    }

    /** The cluster's problems, given that the nodes must run these versions. */
    List<String> verify(Map<String, String> versions) throws InterruptedException;

    /** What this product adds to the report; values are numbers, strings, lists and maps. */
    Map<String, Object> reportExtras();

    /** Stops every process of the product, including those an agent started; returns when they are gone. */
    void shutDown() throws InterruptedException;

    @Override
    default void close() {
        try {
            shutDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
