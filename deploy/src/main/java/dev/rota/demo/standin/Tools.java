package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.internal.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs of Debian's packages, unpacked in {@link Site#cache} and kept from run to run. */
public final class Tools {
    private static final List<String> PACKAGES = List.of(
            "php8.2-cli",
            "php8.2-mysql",
            "php8.2-pgsql",
            "php8.2-sqlite3",
            "mariadb-server",
            "mariadb-client",
            "postgresql-15",
            "nginx-light",
            "haproxy",
            "sqlite3",
            "curl");
    private static final int CANNOT = 77;
    private static final Duration PREPARE_WITHIN = Duration.ofMinutes(10);

    private final Site site;
    private final Path tree;
    private final List<String> packages;

    /** Databases, PHP and proxies; nothing is fetched yet. */
    public Tools(Site site) {
        this(site, "standin", PACKAGES);
    }

    /** These packages, in a directory of their own in {@link Site#cache}; nothing is fetched yet. */
    public Tools(Site site, String directory, List<String> packages) {
        this.site = site;
        this.tree = site.cache().resolve(directory);
        this.packages = List.copyOf(packages);
    }

    /**
     * Downloads whatever is not cached.
     *
     * @throws Unavailable if this platform cannot provide the packages
     */
    public void prepare() throws IOException, InterruptedException, Unavailable {
        Path script = site.repository().resolve("deploy/lib/debian.sh").toAbsolutePath();
        List<String> command = new ArrayList<>(List.of(script.toString(), tree.toString()));
        command.addAll(packages);
        prepare(site.processes(), command, site.directory(), "fetching " + String.join(", ", packages));
    }

    /** Runs a script that fills the cache. Its last line says why, if it cannot on this platform. */
    public static void prepare(Processes processes, List<String> command, Path directory, String what)
            throws IOException, InterruptedException, Unavailable {
        Processes.Outcome outcome =
                processes.run(command, Map.of(), directory, PREPARE_WITHIN, line -> System.err.println("  " + line));
        if (outcome.exit() == CANNOT) {
            throw new Unavailable(outcome.output()
                    .lines()
                    .reduce((before, last) -> last)
                    .orElse("not supported on this platform")
                    .replaceFirst("^\\w+: cannot: ", ""));
        }
        outcome.orThrow(what);
    }

    /** The command prefix for a program of the packages, given by name or by its path below the tree. */
    public List<String> command(String program) {
        return List.of(
                tree.resolve("run").toString(),
                program.contains("/") ? tree.resolve(program).toString() : program);
    }

    /** The tree of the packages; its programs need {@link #command}. */
    public Path tree() {
        return tree;
    }

    /** PHP with the drivers of all databases. */
    public List<String> php() throws IOException {
        Path extensions;
        try (Stream<Path> found = Files.list(tree.resolve("usr/lib/php"))) {
            extensions = found.filter(p -> p.resolve("pdo.so").toFile().exists())
                    .findFirst()
                    .orElseThrow(() -> new IOException("PHP has no PDO in " + tree));
        }
        List<String> words = new ArrayList<>(command("php8.2"));
        words.addAll(List.of("-n", "-d", "extension_dir=" + extensions));
        for (String extension : List.of("pdo", "mysqlnd", "pdo_mysql", "pdo_pgsql", "pdo_sqlite", "posix", "ctype")) {
            words.addAll(List.of("-d", "extension=" + extension));
        }
        return List.copyOf(words);
    }

    /** An environment in which programs of that directory are found first. */
    public static Map<String, String> path(Path bin) {
        return Map.of(
                "PATH", bin + ":" + Optional.ofNullable(System.getenv("PATH")).orElse("/usr/sbin:/usr/bin:/sbin:/bin"));
    }

    /** Writes a wrapper script that runs the command with the script's arguments. */
    public static Path program(Path bin, String name, List<String> command) throws IOException {
        return write(bin, name, "#!/bin/sh\nexec", command);
    }

    /**
     * Writes a wrapper that prints {@code says} and fails while the fault file exists. {@code $1} in the file's name is the first argument.
     */
    public static Path program(Path bin, String name, List<String> command, Path fault, String says)
            throws IOException {
        String begin = "#!/bin/sh%nif [ -e \"%s\" ]; then echo '%s' >&2; exit 1; fi%nexec".formatted(fault, says);
        return write(bin, name, begin, command);
    }

    private static Path write(Path bin, String name, String begin, List<String> command) throws IOException {

        Path file = Files.createDirectories(bin).resolve(name);
        Files.writeString(file, begin + " " + ShellWords.join(command) + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }
}
