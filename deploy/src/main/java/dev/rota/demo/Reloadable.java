package dev.rota.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A product that can reload modules while it runs, and supplies changed ones. */
public interface Reloadable {
    /** Adds reloadable modules to the cluster. Call it before the cluster is prepared. */
    default void withModules() {}

    /**
     * Builds new versions of some modules, each with an externally visible change.
     *
     * @param directory receives only their files
     * @return the module names
     */
    List<String> changeModules(Path directory) throws IOException, InterruptedException;

    /** A node's response from that module, which differs between module versions. */
    String answer(String node, String module) throws InterruptedException;

    /**
     * Times the product's own commands for reloading these modules on a node, without changing them.
     *
     * @return milliseconds by command; empty if the product has no such commands
     */
    Map<String, Long> ownCommands(String node, List<String> modules) throws IOException, InterruptedException;
}
