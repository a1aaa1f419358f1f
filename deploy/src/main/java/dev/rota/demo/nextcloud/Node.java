package dev.rota.demo.nextcloud;

import dev.rota.demo.Site;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Tools;
import dev.rota.demo.standin.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One app server: its programs, its web server as a unit, and an installation with a configuration of its own. */
final class Node {
    /** The unit of its web server. */
    static final String WEB = "apache2";

    private static final Duration COMMAND_WITHIN = Duration.ofSeconds(30);

    private final Site site;
    private final String name;
    private final int port;
    private final Path home;

    Node(Site site, String name) {
        this.site = site;
        this.name = name;
        this.port = site.ports().next();
        this.home = site.directory().resolve(name);
    }

    String name() {
        return name;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** The installation. */
    Path root() {
        return home.resolve("nextcloud");
    }

    Path releases() {
        return home.resolve("releases");
    }

    /** The working directory for apps, backups and database dumps. */
    Path reloads() {
        return home.resolve("reloads");
    }

    void occ(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(home + "/bin/php", root() + "/occ"));
        command.addAll(List.of(words));
        site.processes().run(command, home, COMMAND_WITHIN).orThrow("occ");
    }

    Units units() throws IOException {
        return new Units(site, home);
    }

    Map<String, String> environment() {
        return Tools.path(home.resolve("bin"));
    }

    Map<String, String> parameters() {
        return Map.of(
                "root", root().toString(),
                "user", System.getProperty("user.name"),
                "url", "http://" + address(),
                "web", WEB,
                "releases", releases().toString(),
                "reloads", reloads().toString());
    }

    /** Creates the programs, an installed release and its configuration, as Nextcloud's own setup would. */
    void make(Tools tools, MariaDb database, Path artifact, String version, Path store)
            throws IOException, InterruptedException {
        Path bin = home.resolve("bin");
        Tools.program(bin, "php", tools.php());
        MariaDb.installPrograms(tools, bin);
        site.processes()
                .run(List.of("tar", "-xzf", artifact.toString(), "-C", home.toString()), home, COMMAND_WITHIN)
                .orThrow("tar");
        Files.delete(root().resolve("config/CAN_INSTALL"));
        Files.createDirectories(root().resolve("data"));
        Files.writeString(root().resolve("data/file"), "of " + name + "\n");
        Files.createDirectories(root().resolve("apps/calendar/appinfo"));
        Files.writeString(root().resolve("apps/calendar/appinfo/info.xml"), Releases.app("calendar", "4.2.0", 25, 26));
        Files.copy(database.options(), root().resolve("config/rota-dump.secret"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(root().resolve("config/config.php"), """
                <?php
                $CONFIG = [
                  'version' => '%s.1',
                  'installed' => true, 'maintenance' => false, 'dbhost' => '127.0.0.1', 'dbport' => %d,
                  'dbtype' => 'mysql', 'dbname' => 'nextcloud', 'dbuser' => '%s', 'dbpassword' => '%s', 'appstore' => '%s'];
                """.formatted(
                        version, database.port(), MariaDb.USER, MariaDb.PASSWORD, store));
        units().define(
                        WEB,
                        "%s %s %s %s"
                                .formatted(
                                        bin.resolve("php"),
                                        site.repository().resolve("deploy/standin/nextcloud/apache.php"),
                                        root(),
                                        address()),
                        Map.of(),
                        "ExecReload=kill -HUP $MAINPID");
    }
}
