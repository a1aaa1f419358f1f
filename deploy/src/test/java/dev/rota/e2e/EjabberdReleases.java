package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Real releases as packages for Debian 12, in {@code $ROTA_EJABBERD_RELEASES/VERSION/}. A missing one skips the test. */
public final class EjabberdReleases {
    private static final String VARIABLE = "ROTA_EJABBERD_RELEASES";

    private EjabberdReleases() {}

    public static boolean has(String version) {
        return System.getenv(VARIABLE) != null && Files.isDirectory(Path.of(System.getenv(VARIABLE), version));
    }

    static List<Path> packages(String version) throws IOException {
        assumeTrue(has(version), VARIABLE + " names no directory with the packages of ejabberd " + version);
        try (Stream<Path> files = Files.list(Path.of(System.getenv(VARIABLE), version))) {
            return files.sorted().toList();
        }
    }

    public static void addToCatalogue(Installation rota, String version) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("releases", "add", "ejabberd", version));
        packages(version).forEach(file -> words.addAll(List.of("--file", file.toString())));
        rota.rota(words.toArray(String[]::new)).orThrow("rota releases add");
    }

    /** Copies the packages to the hosts, and returns the command that installs them without Rota. */
    static String installation(PackagedCluster cluster, String version) throws IOException {
        Path directory = Files.createDirectories(cluster.hosts().shared().resolve(version));
        for (Path file : packages(version)) {
            Files.copy(file, directory.resolve(file.getFileName()));
        }
        return "DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 apt-get install -qy -o Dpkg::Options::=--force-confold /shared/"
                + version + "/*.deb";
    }
}
