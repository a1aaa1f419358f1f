package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One version of a conda-forge package with its dependencies, installed in {@link Site#cache} and kept from run to run. */
public final class CondaEnvironment {
    private static final Duration INSTALL_WITHIN = Duration.ofMinutes(10);

    private final Site site;
    private final String specification;
    private final Path prefix;

    public CondaEnvironment(Site site, String name, String version) {
        this.site = site;
        this.specification = name + "=" + version;
        this.prefix = site.cache().resolve("conda-" + name + "-" + version);
    }

    /** The directory that contains {@code bin} and {@code lib}. */
    public Path prefix() {
        return prefix;
    }

    /**
     * Installs the package unless it is cached.
     *
     * @throws Unavailable if there is no client for conda-forge, or it cannot get the package
     */
    public void prepare() throws IOException, InterruptedException, Unavailable {
        Files.createDirectories(site.cache());
        // A file lock excludes only other processes.
        synchronized (CondaEnvironment.class) {
            try (FileChannel lock =
                    FileChannel.open(Path.of(prefix + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                Path complete = prefix.resolve(".complete");
                if (!Files.exists(complete)) {
                    install();
                    Files.createFile(complete);
                }
            }
        }
    }

    private void install() throws IOException, InterruptedException, Unavailable {
        String client = Stream.of("micromamba", "mamba", "conda")
                .filter(CondaEnvironment::isOnPath)
                .findFirst()
                .orElseThrow(() -> new Unavailable(specification
                        + " comes from conda-forge, and neither micromamba, mamba nor conda is on the PATH"));
        System.err.println("  conda-forge: fetching " + specification);
        run(List.of("rm", "-rf", prefix.toString())).orThrow("removing " + prefix);
        Processes.Outcome outcome = run(List.of(
                client,
                "create",
                "--quiet",
                "--yes",
                "--prefix",
                prefix.toString(),
                "--override-channels",
                "--channel",
                "conda-forge",
                specification));
        if (outcome.exit() != 0) {
            System.err.println(outcome.output());
            throw new Unavailable(client + " could not install " + specification + " from conda-forge");
        }
    }

    private Processes.Outcome run(List<String> command) throws IOException, InterruptedException {
        return site.processes().run(command, site.directory(), INSTALL_WITHIN);
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
