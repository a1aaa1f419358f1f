package dev.rota.demo;

import java.nio.file.Path;

/**
 * The environment of one run.
 *
 * @param repository the checked-out repository (its {@code deploy} directory has the scripts)
 * @param directory work directory of this run; everything a product writes goes below it
 * @param nodeCount how many nodes the cluster has
 * @param ports loopback ports that were free when the run began
 * @param processes starts and stops child processes
 */
public record Site(Path repository, Path directory, int nodeCount, Ports ports, Processes processes) {
    /** Where downloaded packages are kept between builds; the same directory as {@code cache_directory} in {@code lib/build.sh}. */
    public Path cache() {
        String chosen = System.getenv().getOrDefault("ROTA_CACHE", "");
        if (!chosen.isEmpty()) {
            return Path.of(chosen).toAbsolutePath();
        }
        // Servers that drop root's privileges could not read its home directory.
        return "root".equals(System.getProperty("user.name"))
                ? Path.of("/var/cache/rota-tests")
                : Path.of(System.getProperty("user.home"), ".cache/rota-tests");
    }
}
