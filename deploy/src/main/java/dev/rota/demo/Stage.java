package dev.rota.demo;

import dev.rota.demo.console.UserShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The product's cluster, the coordinators and the agents of one run. Closing it leaves no process behind. */
public class Stage implements AutoCloseable {
    private final Site site;
    private final Product product;
    private final Installation rota;
    private boolean closed;

    /**
     * Describes a run with one coordinator. Starts nothing.
     *
     * @param recipes a directory of recipes that override the built-in ones
     */
    public Stage(Path repository, Path directory, String product, int nodes, Optional<Path> recipes)
            throws IOException {
        this(repository, directory, product, nodes, recipes, 1, Network.LOOPBACK);
    }

    /**
     * Describes a run. Starts nothing.
     *
     * @param recipes a directory of recipes that override the built-in ones
     * @param coordinators the number of coordinators
     */
    public Stage(
            Path repository,
            Path directory,
            String product,
            int nodes,
            Optional<Path> recipes,
            int coordinators,
            Network network)
            throws IOException {
        this(repository, directory, site -> Products.of(product, site), nodes, recipes, coordinators, network);
    }

    /** Describes a run of the product that the factory creates. A product on systemd hosts uses their network. */
    public Stage(
            Path repository,
            Path directory,
            Function<Site, Product> factory,
            int nodes,
            Optional<Path> recipes,
            int coordinators,
            Network network)
            throws IOException {
        this.site = new Site(repository, directory, nodes, new Ports(), new Processes(directory));
        this.product = factory.apply(site);
        this.rota = new Installation(site, this.product, recipes.or(this.product::recipes), coordinators, network);
    }

    /** Starts the product's cluster, the coordinators and the agents; returns when every node is seen serving. */
    public void bringUp() throws IOException, InterruptedException, Unavailable {
        product.prepare();
        rota.prepare();
        product.startCluster();
        rota.start();
    }

    public Product product() {
        return product;
    }

    /** Coordinator, agents and command line. */
    public Installation rota() {
        return rota;
    }

    public Path directory() {
        return site.directory();
    }

    /** Writes the file to source, and returns instructions for a cluster that was set up and not upgraded. */
    List<String> afterSetup(Optional<Path> notes) throws IOException {
        List<String> lines = new ArrayList<>(List.of("demo: to use rota in this shell, run:", "  " + source()));
        List<String> releases = new ArrayList<>();
        for (ReleaseFile release : product.releases()) {
            if (!release.version().equals(product.installedVersion())) {
                releases.add("  " + release.version() + "  " + shell().line(rota.releaseOptions(release)));
            }
        }
        if (!releases.isEmpty()) {
            lines.add("demo: releases that you can add:");
            lines.addAll(releases);
        }
        notes.ifPresent(path -> lines.addAll(List.of(
                "demo: to import the release notes:",
                "  " + shell().line(List.of("rota", "releases", "import", product.name(), path.toString())))));
        lines.addAll(howToStop());
        return lines;
    }

    /**
     * Writes the file to source, and returns commands for a cluster that was left running after a rollout.
     *
     * @param held whether the rollout waits for an operator
     * @param installed the version that all nodes run; empty if the rollout did not succeed
     */
    List<String> afterRollout(boolean held, Optional<String> installed) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("demo: everything is still running; to " + (held ? "resolve the hold:" : "explore it:"));
        lines.add("  " + source());
        String cluster = product.cluster();
        if (held) {
            lines.add("  rota why " + cluster);
            if (!product.healCommand().equals("true")) {
                lines.add("  " + shell().abbreviate(product.healCommand()));
            }
            lines.add("  rota rollouts retry " + cluster);
            lines.add("  rota rollouts watch " + cluster);
        } else {
            lines.add("  rota status");
            lines.add("  rota nodes " + cluster);
            lines.add("  rota why " + cluster);
            installed
                    .flatMap(this::nextTarget)
                    .ifPresent(next -> lines.add("  rota plan " + cluster + " --to " + next));
        }
        lines.addAll(howToStop());
        return lines;
    }

    private Optional<String> nextTarget(String installed) {
        List<String> targets = Products.targets(product.name());
        return targets.stream().skip(targets.indexOf(installed) + 1L).findFirst();
    }

    private List<String> howToStop() {
        String script = site.repository().resolve("deploy/demo.sh").toString();
        return List.of(
                "demo: to stop everything and remove its files:",
                "  " + shell().line(List.of(script, "--stop", site.directory().toString())));
    }

    private String source() throws IOException {
        return shell().writeEnvironment(rota.commandLine(), rota.environment());
    }

    private UserShell shell() {
        return new UserShell(site.directory());
    }

    /** Ends every process of this run: agents and coordinators first, so that nothing starts the product again. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        for (String node : product.nodes()) {
            stop(() -> rota.stopAgent(node));
        }
        product.close();
        site.processes().close();
        stop(() -> new WorkDirectory(site.directory()).endProcesses());
    }

    private interface Stop {
        void run() throws InterruptedException;
    }

    private static void stop(Stop stop) {
        try {
            stop.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
