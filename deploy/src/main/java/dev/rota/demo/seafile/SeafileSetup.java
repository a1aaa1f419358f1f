package dev.rota.demo.seafile;

import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.ReleaseArchive;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The releases and databases of a stand-in cluster. Tests override the protected methods to use Seafile's real scripts and schemas. */
public class SeafileSetup {
    private static final List<String> SERIES = List.of("7.0", "7.1", "8.0", "9.0", "10.0", "11.0", "12.0", "13.0");

    /** Like Seafile's SQL, this uses MariaDB's syntax, and alters a column (domain) and a table (FileAudit) that may not exist. */
    private static final Map<String, String> STATEMENTS = Map.of(
            "10.0.0/mysql/seafile.sql", "ALTER TABLE FileHistory ADD COLUMN mtime BIGINT NOT NULL DEFAULT 0;\n",
            "10.0.0/mysql/seahub.sql", "CREATE TABLE org_saml_config (id INT PRIMARY KEY);\n",
            "11.0.0/mysql/ccnet.sql", "ALTER TABLE EmailUser ADD COLUMN IF NOT EXISTS reference_id VARCHAR(255);\n",
            "11.0.0/mysql/seafile.sql", "ALTER TABLE FileHistory CHANGE content body VARCHAR(64);\n",
            "11.0.0/mysql/seahub.sql", """
                    ALTER TABLE org_saml_config CHANGE domain domain VARCHAR(190);
                    ALTER TABLE base_filecomment ADD UNIQUE KEY uuid (uuid);
                    """,
            "11.0.0/mysql/seafevents.sql", "ALTER TABLE FileAudit ADD INDEX by_user (user);\n",
            "12.0.0/mysql/seafile.sql", "ALTER TABLE FileHistory ADD COLUMN kind INT;\n",
            "13.0.0/mysql/ccnet.sql", "ALTER TABLE EmailUser ADD COLUMN department INT;\n");

    private final String packageName;
    private final List<String> versions;
    private final String ccnetDatabase;

    /** Describes an edition's releases; the first version is the installed one. */
    public SeafileSetup(String packageName, List<String> versions, String ccnetDatabase) {
        this.packageName = packageName;
        this.versions = List.copyOf(versions);
        this.ccnetDatabase = ccnetDatabase;
    }

    /** {@code seafile-server} or {@code seafile-pro-server}. */
    public final String packageName() {
        return packageName;
    }

    /** The versions, oldest first. */
    public final List<String> versions() {
        return versions;
    }

    /** The databases of ccnet, Seafile and Seahub, in that order. */
    public final List<String> databases() {
        return List.of(ccnetDatabase, "seafile_db", "seahub_db");
    }

    public final List<ReleaseFile> buildReleases(Site site) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(site.directory().resolve("artifacts"));
        List<ReleaseFile> releases = new ArrayList<>();
        for (String version : versions) {
            Path file = directory.resolve(packageName + "_" + version + "_x86-64.tar.gz");
            try (ReleaseArchive archive = new ReleaseArchive(file)) {
                addServers(site, archive, version);
                addUpgradeScripts(site, archive, version);
            }
            releases.add(ReleaseFile.of(version, file));
        }
        return List.copyOf(releases);
    }

    private void addServers(Site site, ReleaseArchive archive, String version) throws IOException {
        String top = packageName + "-" + version + "/";
        Path scripts = site.repository().resolve("deploy/standin/seafile");
        for (String script : List.of("seafile.sh", "seahub.sh", "seafile-background-tasks.sh", "seafile-monitor.sh")) {
            archive.file(top + script, scripts.resolve(script));
        }
        archive.file(top + "seafile/bin/seaf-server", scripts.resolve("seaf-server"));
        archive.file(top + "seahub/thirdpart/bin/gunicorn", scripts.resolve("gunicorn"));
        archive.file(top + "seahub/thirdpart/bin/http.php", scripts.resolveSibling("http.php"));
        archive.text(top + "seahub/seahub/settings.py", "SEAFILE_VERSION = '" + version + "'\n");
        archive.text(top + "seahub/media/avatars/default.png", "");
    }

    /** Adds the directory {@code upgrade}, and what its scripts use, to a release. */
    protected void addUpgradeScripts(Site site, ReleaseArchive archive, String version)
            throws IOException, InterruptedException {
        String top = packageName + "-" + version + "/";
        Path scripts = site.repository().resolve("deploy/standin/seafile");
        archive.text(top + "pro/pro.py", "");
        archive.file(top + "upgrade/minor-upgrade.sh", scripts.resolve("minor-upgrade.sh"));
        archive.file(top + "upgrade/db_update_helper.py", scripts.resolve("db_update_helper.py"));
        for (int i = 1; i < SERIES.size(); i++) {
            String name = "upgrade_" + SERIES.get(i - 1) + "_" + SERIES.get(i) + ".sh";
            archive.file(top + "upgrade/" + name, scripts.resolve("upgrade.sh"));
        }
        for (Map.Entry<String, String> sql : new TreeMap<>(STATEMENTS).entrySet()) {
            archive.text(top + "upgrade/sql/" + sql.getKey(), sql.getValue());
        }
    }

    /** Starts the server with the schema of the installed release. */
    protected void startDatabase(Site site, Tools tools, MariaDb database) throws IOException, InterruptedException {
        database.start();
        database.sql("", """
                create database `%1$s`; create database seafile_db; create database seahub_db;
                create table `%1$s`.EmailUser (email varchar(190) primary key);
                insert into `%1$s`.EmailUser values ('admin@example.com');
                create table seafile_db.FileHistory (name varchar(190) primary key, content varchar(64));
                create table seahub_db.base_filecomment (id int primary key, uuid int)
                """.formatted(ccnetDatabase));
    }

    /** Fills the directory that is first in a node's PATH. */
    protected void installPrograms(Tools tools, Path bin) throws IOException {
        Tools.program(bin, "python3", tools.php());
        Tools.program(bin, "curl", tools.command("curl"));
        MariaDb.installPrograms(tools, bin);
    }
}
