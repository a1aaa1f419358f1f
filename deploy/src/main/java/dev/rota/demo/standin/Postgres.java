package dev.rota.demo.standin;

import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Debian's PostgreSQL server on loopback, with a superuser {@code rota}. If started by root, it runs as {@code nobody}. */
public final class Postgres {
    public static final String USER = "rota";

    public static final String PASSWORD = "s3cret";

    private static final String SERVER = "postgres";
    private static final String PROGRAMS = "usr/lib/postgresql/15/bin/";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Site site;
    private final Tools tools;
    private final Path home;
    private final int port;

    /** Describes a server with its data in {@code home}. Creates no files. */
    public Postgres(Site site, Tools tools, Path home) {
        this.site = site;
        this.tools = tools;
        this.home = home;
        this.port = site.ports().next();
    }

    /** Port on 127.0.0.1. */
    public int port() {
        return port;
    }

    /** Creates the data directory, starts the server and waits until it responds. */
    public void start() throws IOException, InterruptedException {
        Files.createDirectories(home);
        Path password = Files.writeString(home.resolve("password"), PASSWORD + "\n");
        if (root()) {
            // The work directory is private to its owner, and the server must traverse it.
            Files.setPosixFilePermissions(site.directory(), PosixFilePermissions.fromString("rwx--x--x"));
            site.processes()
                    .run(List.of("chown", "-R", "nobody", home.toString()), home, WITHIN)
                    .orThrow("chown");
        }
        run(asNobody(
                "initdb",
                "-D",
                home.resolve("data").toString(),
                "-U",
                USER,
                "--pwfile=" + password,
                "-A",
                "scram-sha-256",
                "-N",
                "-E",
                "UTF8",
                "--locale=C.UTF-8"));
        site.processes()
                .start(
                        SERVER,
                        asNobody(
                                "postgres",
                                "-D",
                                home.resolve("data").toString(),
                                "-p",
                                String.valueOf(port),
                                "-k",
                                "",
                                "-h",
                                "127.0.0.1",
                                "-c",
                                "shared_buffers=16MB"),
                        Map.of(),
                        home);
        Until.holds(
                "PostgreSQL answers",
                WITHIN,
                () -> client("psql", connection("postgres"), "-c", "select 1").exit() == 0);
    }

    /** A connection string for that database, with the password. */
    public String connection(String database) {
        return "postgresql://%s:%s@127.0.0.1:%d/%s".formatted(USER, PASSWORD, port, database);
    }

    /** Runs statements as the user; returns the rows, columns separated by tabs. */
    public String sql(String database, String statements) throws IOException, InterruptedException {
        return client(
                        "psql",
                        connection(database),
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-q",
                        "-A",
                        "-t",
                        "-F",
                        "\t",
                        "-c",
                        statements)
                .orThrow("psql");
    }

    /** Runs a program of PostgreSQL, such as {@code pg_dump}. */
    public Processes.Outcome client(String program, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(tools.command(PROGRAMS + program));
        command.addAll(List.of(words));
        return site.processes().run(command, home, WITHIN);
    }

    /** The command prefix for a PostgreSQL program. */
    public List<String> command(String program) {
        return tools.command(PROGRAMS + program);
    }

    public void stop() throws InterruptedException {
        site.processes().stop(SERVER);
    }

    private List<String> asNobody(String program, String... words) {
        List<String> command = new ArrayList<>(
                root() ? List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : List.of());
        command.addAll(command(program));
        command.addAll(List.of(words));
        return command;
    }

    private static boolean root() {
        return "root".equals(System.getProperty("user.name"));
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        site.processes().run(command, home, WITHIN).orThrow(command.toString());
    }
}
