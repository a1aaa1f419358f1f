package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.collect.Iterables;
import dev.rota.demo.Processes;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** A test fixture: packages and earlier releases of Rota. A package is built on first use, and all JVMs share it until an input changes. */
final class RotaPackages {
    private static final Path REPOSITORY =
            Path.of(System.getProperty("rota.repository", "..")).toAbsolutePath();
    private static final int UNAVAILABLE = 77;

    /** Prints a checksum of the names, sizes and times of everything that goes into a package. */
    private static final String INPUTS = """
            cd "$0"
            find {proto,agent,cli,coordinator}/target/*.jar {agent,cli,coordinator}/target/lib LICENSE \\
              deploy/{bin,doc,lib,monitoring,packaging,package.sh} -type f -printf '%p %s %T@\\n' | sort | cksum
            """;

    private RotaPackages() {}

    static Path deb() throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "deb");
    }

    /** The same programs labelled with another version. It has no class-data archives, which take most of the build time. */
    static Path deb(String version) throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "deb", "--version", version, "--no-class-data");
    }

    static Path rpm() throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "rpm");
    }

    /** Like {@link #deb(String)}. */
    static Path rpm(String version) throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "rpm", "--version", version, "--no-class-data");
    }

    static Path tarball() throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "tar");
    }

    static Path sbom() throws IOException, InterruptedException {
        return build(REPOSITORY, "--only", "sbom");
    }

    /** The names of the released commits, oldest first. */
    static List<String> releases() throws IOException {
        return Files.readAllLines(REPOSITORY.resolve("deploy/lib/releases.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    static String previous() throws IOException {
        return Iterables.getLast(releases());
    }

    /** The releases before the previous one, oldest first. */
    static List<String> older() throws IOException {
        return releases().subList(0, releases().size() - 1);
    }

    /** The directory of a build of a released commit. Its programs are in {@code deploy/bin}. */
    static Path released(String commit) throws IOException, InterruptedException {
        return Path.of(run(List.of(REPOSITORY.resolve("deploy/lib/released.sh").toString(), commit), 1));
    }

    /** The package of the last release, built by its own script, without class-data archives. */
    static Path releasedDeb() throws IOException, InterruptedException {
        return build(released(previous()), "--only", "deb", "--no-class-data");
    }

    /** The version in the name of a .deb. */
    static String version(Path deb) {
        return String.valueOf(deb.getFileName()).split("_", 3)[1];
    }

    /** Makes a package available to all hosts, and returns its path there. */
    static String share(SystemdHosts hosts, Path file) throws IOException {
        Files.copy(file, hosts.shared().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        return "/shared/" + file.getFileName();
    }

    /** A file lock excludes only other processes, so the method is also synchronized. */
    private static synchronized Path build(Path tree, String... options) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(tree.resolve("deploy/target/test-packages")
                .resolve(String.join("-", options).replace("--", "")));
        try (FileChannel lock =
                FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            Path link = directory.resolve("package");
            Path stamp = directory.resolve("inputs");
            String inputs = run(List.of("bash", "-eo", "pipefail", "-c", INPUTS, tree.toString()), 1);
            if (!Files.exists(link)
                    || !Files.exists(stamp)
                    || !Files.readString(stamp).equals(inputs)) {
                Files.deleteIfExists(link);
                List<String> command = new ArrayList<>(
                        List.of(tree.resolve("deploy/package.sh").toString(), "--no-build", directory.toString()));
                command.addAll(List.of(options));
                // The last line names SHA256SUMS.
                Files.createSymbolicLink(link, Path.of(run(command, 2)));
                Files.writeString(stamp, inputs);
            }
            return link.toRealPath();
        }
    }

    /** Returns a line of the output, counted from its end. Skips the test if this machine lacks a tool or the commit. */
    private static String run(List<String> command, int fromEnd) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Processes.Outcome outcome = new Processes.Outcome(process.waitFor(), output);
        assumeFalse(outcome.exit() == UNAVAILABLE, output);
        List<String> lines = outcome.orThrow(command.get(0)).lines().toList();
        return lines.get(lines.size() - fromEnd);
    }
}
