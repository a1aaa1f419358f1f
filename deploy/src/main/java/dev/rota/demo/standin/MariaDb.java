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

/** Debian's MariaDB server on loopback, with a user {@code rota} that has all privileges. */
public final class MariaDb {
    public static final String USER = "rota";

    public static final String PASSWORD = "s3cret";

    /** A small redo log, because the server writes all of it at startup. */
    private static final String LOG = "--innodb-log-file-size=8M";

    private static final String SERVER = "mariadb";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Site site;
    private final Tools tools;
    private final Path home;
    private final int port;

    /** Describes a server with its data in {@code home}. Creates no files. */
    public MariaDb(Site site, Tools tools, Path home) {
        this.site = site;
        this.tools = tools;
        this.home = home;
        this.port = site.ports().next();
    }

    /** Puts the clients into that directory, and the server programs that a rehearsal needs. */
    public static void installPrograms(Tools tools, Path bin) throws IOException {
        for (String program : List.of("mysql", "mysqldump", "mariadbd")) {
            Tools.program(bin, program, tools.command(program));
        }
        List<String> installer = new ArrayList<>(tools.command("mariadb-install-db"));
        installer.add("--basedir=" + tools.tree().resolve("usr"));
        Tools.program(bin, "mariadb-install-db", installer);
    }

    /** Port on 127.0.0.1. */
    public int port() {
        return port;
    }

    /** Creates the data directory, starts the server and waits until it responds. */
    public void start() throws IOException, InterruptedException {
        Files.createDirectories(home);
        String base = "--basedir=" + tools.tree().resolve("usr");
        String data = "--datadir=" + home.resolve("data");
        String me = "--user=" + System.getProperty("user.name");
        run(
                List.of(),
                "mariadb-install-db",
                "--no-defaults",
                base,
                data,
                me,
                LOG,
                "--auth-root-authentication-method=normal",
                "--skip-test-db");
        List<String> server = new ArrayList<>(tools.command("mariadbd"));
        server.addAll(List.of(
                "--no-defaults",
                base,
                data,
                me,
                "--socket=" + socket(),
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--innodb-buffer-pool-size=16M",
                LOG,
                "--pid-file=" + home.resolve("pid")));
        site.processes().start(SERVER, server, Map.of(), home);
        Until.holds("MariaDB answers", WITHIN, () -> tryRoot("select 1").exit() == 0);
        tryRoot("create user " + USER + "@localhost identified by '" + PASSWORD + "'; create user " + USER
                        + "@'127.0.0.1' identified by '" + PASSWORD + "'; grant all on *.* to " + USER
                        + "@localhost; grant all on *.* to " + USER + "@'127.0.0.1'")
                .orThrow("making the user of MariaDB");
    }

    /** Runs statements as the user; returns the rows, columns separated by tabs. */
    public String sql(String database, String statements) throws IOException, InterruptedException {
        List<String> more = database.isEmpty() ? List.of() : List.of(database);
        return run(more, "mariadb", "--defaults-extra-file=" + options(), "-N", "-B", "-e", statements);
    }

    /** Like {@link #sql}, but discards the result and reports an interrupt as an {@link IOException}. */
    public void change(String database, String statement) throws IOException {
        try {
            sql(database, statement);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + statement, e);
        }
    }

    /** A shell command that runs statements, which must have no quotes, as the user. */
    public String command(String database, String statements) throws IOException {
        return String.join(" ", tools.command("mariadb")) + " --defaults-extra-file=" + options() + " " + database
                + " -e '" + statements + "'";
    }

    /** An option file with which the server's clients and dump programs reach it as the user; only its owner may read it. */
    public Path options() throws IOException {
        Path file = home.resolve("client.cnf");
        if (!Files.exists(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(
                    file, "[client]\nhost=127.0.0.1\nport=%d\nuser=%s\npassword=%s\n".formatted(port, USER, PASSWORD));
        }
        return file;
    }

    /** Dumps the schemas and rows of these databases as SQL. Equal content gives equal text. */
    public String dump(List<String> databases) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("--databases"));
        words.addAll(databases);
        return run(
                words,
                "mysqldump",
                "--defaults-extra-file=" + options(),
                "--skip-comments",
                "--order-by-primary",
                "--skip-extended-insert");
    }

    /** Kills the server without waiting for it to flush data that it can recover. */
    public void kill() throws InterruptedException {
        site.processes().kill(SERVER);
    }

    public void stop() throws InterruptedException {
        site.processes().stop(SERVER);
    }

    private Path socket() {
        return home.resolve("sock");
    }

    public Processes.Outcome tryRoot(String statements) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(tools.command("mariadb"));
        command.addAll(List.of("--no-defaults", "-uroot", "-S", socket().toString(), "-e", statements));
        return site.processes().run(command, home, WITHIN);
    }

    private String run(List<String> last, String program, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(tools.command(program));
        command.addAll(List.of(words));
        command.addAll(last);
        return site.processes().run(command, home, WITHIN).orThrow(program);
    }
}
