package dev.rota.demo.nextcloud;

import com.google.common.hash.Hashing;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.standin.ReleaseArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Archives of the stand-in, laid out as Nextcloud's are. */
final class Releases {
    /** The newest releases of three consecutive majors. The first is installed. */
    static final List<String> VERSIONS = List.of("25.0.13", "26.0.13", "27.1.11");

    /** Each major's migration. It is not idempotent, and no other major runs on the resulting schema. */
    private static final Map<String, String> STATEMENTS = Map.of(
            "26", "ALTER TABLE oc_files ADD COLUMN mtime BIGINT NOT NULL DEFAULT 0;\n",
            "27",
                    "ALTER TABLE oc_files CHANGE content body VARCHAR(64);\nCREATE TABLE oc_file_locks (id INT PRIMARY KEY);\n");

    static final int FIRST_MAJOR = 25;
    private static final int LEAST_PHP = 80000;

    private Releases() {}

    static List<ReleaseFile> build(Site site) throws IOException {
        Path directory = Files.createDirectories(site.directory().resolve("artifacts"));
        List<ReleaseFile> releases = new ArrayList<>();
        for (String version : VERSIONS) {
            Path file = directory.resolve("nextcloud-" + version + ".tar.gz");
            build(site, version, LEAST_PHP, file);
            releases.add(ReleaseFile.of(version, file));
        }
        return List.copyOf(releases);
    }

    /** Builds a release. {@code leastPhp} is its minimum PHP version, {@code 80000} for 8.0. */
    static Path build(Site site, String version, int leastPhp, Path file) throws IOException {
        Path standin = site.repository().resolve("deploy/standin/nextcloud");
        String major = version.replaceFirst("\\..*", "");
        int before = Integer.parseInt(major) - 1;
        try (ReleaseArchive archive = new ReleaseArchive(file)) {
            for (String name : List.of("occ", "index.php", "cron.php")) {
                archive.file("nextcloud/" + name, standin.resolve(name));
            }
            archive.text("nextcloud/status.php", "<?php\nrequire __DIR__ . '/index.php';\n");
            archive.file("nextcloud/lib/standin.php", standin.resolve("standin.php"));
            archive.file("nextcloud/lib/base.php", standin.resolve("base.php"));
            archive.text("nextcloud/lib/versioncheck.php", """
                    <?php
                    if (PHP_VERSION_ID < %1$d) {
                        http_response_code(500);
                        echo 'This Nextcloud needs PHP %1$d or newer, and this is ' . PHP_VERSION_ID;
                        exit(1);
                    }
                    """.formatted(leastPhp));
            archive.text("nextcloud/version.php", """
                    <?php
                    $OC_Version = [%s, 1];
                    $OC_VersionString = '%s';
                    $OC_VersionCanBeUpgradedFrom = ['nextcloud' => ['%d.0' => true, '%d.1' => true, '%s.0' => true, '%s.1' => true]];
                    $vendor = 'nextcloud';
                    """.formatted(
                            version.replace(".", ", "), version, before, before, major, major));
            archive.text("nextcloud/core/Migrations/" + major + ".sql", STATEMENTS.getOrDefault(major, ""));
            for (int since = FIRST_MAJOR; since <= Integer.parseInt(major); since++) {
                archive.text("nextcloud/core/Migrations/Version" + migration(since) + ".php", "<?php\n");
            }
            archive.text(
                    "nextcloud/apps/files/appinfo/info.xml",
                    app("files", version, Integer.parseInt(major), Integer.parseInt(major)));
            archive.text("nextcloud/themes/README", "");
            addListedFiles(archive, Integer.parseInt(major));
            archive.text("nextcloud/config/CAN_INSTALL", "");
            archive.text("nextcloud/config/config.sample.php", "<?php\n");
        }
        return file;
    }

    /** The name under which the database lists a major's migration. */
    static String migration(int major) {
        return major + "000Date20" + major + "0101000000";
    }

    /** Files and an app that differ between majors, and the release's lists of them. */
    private static void addListedFiles(ReleaseArchive archive, int major) throws IOException {
        String htaccess = "# release " + major + "\nOptions -Indexes\n";
        String userIni = "; release " + major + "\noutput_buffering=0\n";
        String app = "only_in_" + major;
        archive.text("nextcloud/.htaccess", htaccess);
        archive.text("nextcloud/.user.ini", userIni);
        archive.text("nextcloud/apps/" + app + "/appinfo/info.xml", app(app, "1.0", major, major));
        archive.text("nextcloud/core/shipped.json", "{\"shippedApps\":[\"files\",\"" + app + "\"]}");
        archive.text(
                "nextcloud/core/signature.json",
                "{\"hashes\":{\".htaccess\":\"%s\",\".user.ini\":\"%s\"}}"
                        .formatted(sha512(htaccess), sha512(userIni)));
    }

    private static String sha512(String text) {
        return Hashing.sha512().hashString(text, StandardCharsets.UTF_8).toString();
    }

    /** An app's metadata: its version and the majors that it supports. */
    static String app(String id, String version, int first, int last) {
        return """
                <info>
                  <id>%s</id>
                  <version>%s</version>
                  <dependencies><nextcloud min-version="%d" max-version="%d"/></dependencies>
                </info>
                """.formatted(id, version, first, last);
    }
}
