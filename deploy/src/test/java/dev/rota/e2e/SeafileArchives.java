package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Site;
import dev.rota.demo.Until;
import dev.rota.demo.seafile.SeafileSetup;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.ReleaseArchive;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Takes the upgrade scripts and schemas from real release archives. The servers remain stand-ins. */
final class SeafileArchives extends SeafileSetup {
    private static final Duration WITHIN = Duration.ofMinutes(3);

    private final List<Path> archives;
    private final Optional<Path> mysql;

    /** {@code mysql} is the directory of MySQL's programs; without it the server is MariaDB. */
    SeafileArchives(String packageName, List<Path> archives, String ccnetDatabase, Optional<Path> mysql) {
        super(packageName, archives.stream().map(SeafileArchives::version).toList(), ccnetDatabase);
        this.archives = archives;
        this.mysql = mysql;
    }

    /** The directory that a variable names; skips the test if it is not set. */
    static Path directory(String variable) {
        String value = System.getenv().getOrDefault(variable, "");
        assumeTrue(!value.isEmpty(), variable + " is not set; see deploy/doc/contributing/product-tests.md");
        return Path.of(value).toAbsolutePath();
    }

    /** The newest archive of that major version; skips the test if there is none. */
    static Path find(String packageName, int major) throws IOException {
        List<Path> found = findAll(packageName, major);
        assumeTrue(!found.isEmpty(), "ROTA_SEAFILE_ARCHIVES has no archive of " + packageName + " " + major);
        return found.get(found.size() - 1);
    }

    /** The archives of that major version, oldest first. */
    static List<Path> findAll(String packageName, int major) throws IOException {
        String glob = packageName + "_" + major + ".*_*.tar.gz";
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory("ROTA_SEAFILE_ARCHIVES"), glob)) {
            return StreamSupport.stream(files.spliterator(), false)
                    .sorted(Comparator.comparingInt(
                            file -> Integer.parseInt(version(file).replaceFirst(".*\\.", ""))))
                    .toList();
        }
    }

    static String version(Path archive) {
        return String.valueOf(archive.getFileName()).split("_", -1)[1];
    }

    @Override
    protected void addUpgradeScripts(Site site, ReleaseArchive archive, String version)
            throws IOException, InterruptedException {
        run(
                        site,
                        List.of("tar", "-xf"),
                        archives.get(versions().indexOf(version)).toString())
                .orThrow("tar");
        Path release = site.directory().resolve(packageName() + "-" + version);
        for (String part : List.of("upgrade", "pro/pro.py", "seahub/tools", "seahub/thirdpart/pymysql")) {
            if (Files.exists(release.resolve(part))) {
                try (Stream<Path> files = Files.walk(release.resolve(part))) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        archive.file(site.directory().relativize(file).toString(), file);
                    }
                }
            }
        }
    }

    @Override
    protected void installPrograms(Tools tools, Path bin) throws IOException {
        Tools.program(bin, "php", tools.php());
        Tools.program(
                bin,
                "python3",
                List.of(
                        "sh",
                        "-c",
                        "case $1 in */gunicorn) exec php \"$@\" ;; *) exec /usr/bin/python3 \"$@\" ;; esac",
                        "sh"));
        Tools.program(bin, "curl", tools.command("curl"));
        if (mysql.isEmpty()) {
            MariaDb.installPrograms(tools, bin);
            return;
        }
        for (String name : List.of("mysql", "mysqldump", "mysqld")) {
            Tools.program(bin, name, program(tools, name));
        }
    }

    @Override
    protected void startDatabase(Site site, Tools tools, MariaDb database) throws IOException, InterruptedException {
        if (mysql.isPresent()) {
            startMySql(site, tools, database);
        } else {
            database.start();
        }
        Path release = site.directory().resolve(packageName() + "-" + versions().get(0));
        List<String> schemas = List.of("sql/mysql/ccnet.sql", "sql/mysql/seafile.sql", "seahub/sql/mysql.sql");
        for (int i = 0; i < schemas.size(); i++) {
            sql(site, database, "mysql", "CREATE DATABASE `" + databases().get(i) + "` CHARACTER SET utf8");
            sql(site, database, databases().get(i), Files.readString(release.resolve(schemas.get(i))));
        }
        Path events = release.resolve("pro/python/seafevents/mysql.sql");
        if (Files.exists(events)) {
            sql(site, database, "seahub_db", Files.readString(events));
        }
    }

    /** Starts MySQL with the port and the user that were planned for MariaDB. */
    private void startMySql(Site site, Tools tools, MariaDb planned) throws IOException, InterruptedException {
        Path home = Files.createDirectories(site.directory().resolve("mariadb"));
        Path grants = Files.writeString(
                home.resolve("grants.sql"),
                "CREATE USER %1$s IDENTIFIED BY '%2$s';\nGRANT ALL ON *.* TO %1$s;\n"
                        .formatted(MariaDb.USER, MariaDb.PASSWORD));
        List<String> server = new ArrayList<>(program(tools, "mysqld"));
        server.addAll(List.of(
                "--no-defaults", "--user=" + System.getProperty("user.name"), "--datadir=" + home.resolve("data")));
        run(site, server, "--initialize", "--init-file=" + grants).orThrow("initializing MySQL");
        server.addAll(List.of(
                "--bind-address=127.0.0.1",
                "--port=" + planned.port(),
                "--socket=" + home.resolve("sock"),
                "--mysqlx=OFF"));
        site.processes().start("mysql", server, Map.of(), home);
        String login = "--defaults-file=" + planned.options();
        Until.holds(
                "MySQL answers",
                WITHIN,
                () -> run(site, program(tools, "mysql"), login, "-e", "DO 1").exit() == 0);
    }

    /** Runs statements with the server's own client, and returns the rows. */
    String sql(Site site, MariaDb server, String database, String statements) throws IOException, InterruptedException {
        Files.writeString(site.directory().resolve("input.sql"), statements);
        List<String> client = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" <input.sql", "sh"));
        client.addAll(program(new Tools(site), "mysql"));
        return run(site, client, "--defaults-file=" + server.options(), "-NB", database)
                .orThrow("mysql");
    }

    private List<String> program(Tools tools, String name) {
        return mysql.map(bin -> List.of(bin.resolve(name).toString())).orElseGet(() -> tools.command(name));
    }

    private static Outcome run(Site site, List<String> command, String... arguments)
            throws IOException, InterruptedException {
        List<String> words =
                Stream.concat(command.stream(), Stream.of(arguments)).toList();
        return site.processes().run(words, site.directory(), WITHIN);
    }
}
