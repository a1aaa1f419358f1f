package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.demo.Processes;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A test fixture: packages of the current jars. Each is built on first use, once per test run. */
final class RotaPackages {
    private static final Path REPOSITORY =
            Path.of(System.getProperty("rota.repository", "..")).toAbsolutePath();
    private static final int UNAVAILABLE = 77;
    private static final Map<List<String>, Path> BUILT = new HashMap<>();

    private RotaPackages() {}

    static Path deb() throws IOException, InterruptedException {
        return build("--only", "deb");
    }

    /** The same programs labelled with another version. It has no class-data archives, which take most of the build time. */
    static Path deb(String version) throws IOException, InterruptedException {
        return build("--only", "deb", "--version", version, "--no-class-data");
    }

    static Path rpm() throws IOException, InterruptedException {
        return build("--only", "rpm");
    }

    /** Like {@link #deb(String)}. */
    static Path rpm(String version) throws IOException, InterruptedException {
        return build("--only", "rpm", "--version", version, "--no-class-data");
    }

    static Path tarball() throws IOException, InterruptedException {
        return build("--only", "tar");
    }

    static Path sbom() throws IOException, InterruptedException {
        return build("--only", "sbom");
    }

    /** Makes a package available to all hosts, and returns its path there. */
    static String share(SystemdHosts hosts, Path file) throws IOException {
        Files.copy(file, hosts.shared().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        return "/shared/" + file.getFileName();
    }

    /** Skips the test if this machine lacks a tool and cannot install it. */
    private static synchronized Path build(String... options) throws IOException, InterruptedException {
        Path file = BUILT.get(List.of(options));
        if (file == null) {
            Path directory = REPOSITORY.resolve("deploy/target/test-packages");
            List<String> command = new ArrayList<>(
                    List.of(REPOSITORY.resolve("deploy/package.sh").toString(), "--no-build", directory.toString()));
            command.addAll(List.of(options));
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            Processes.Outcome outcome = new Processes.Outcome(process.waitFor(), output);
            assumeFalse(outcome.exit() == UNAVAILABLE, output);
            // The last line names SHA256SUMS.
            List<String> lines = outcome.orThrow("package.sh").lines().toList();
            file = Path.of(lines.get(lines.size() - 2));
            BUILT.put(List.of(options), file);
        }
        return file;
    }
}
