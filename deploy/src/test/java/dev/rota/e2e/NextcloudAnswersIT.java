package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nextcloud's recipe takes nothing for an answer that is none: real PHP, the stand-in's occ on SQLite, and each call failing in turn. */
@Tag("web")
class NextcloudAnswersIT {
    private static final String STAFF = "[\"staff\",\"board of five\"]";
    private static final String UPDATE = "back up and update the apps";
    private static final String RESTORE_STEP = "restore the previous code of the apps";

    /** Runs its arguments, unless the file {@code fails} has the number of this call; complains while there is a file {@code noisy}. */
    private static final String PHP = """
            echo >>calls
            if [ "$(wc -l <calls)" = "$(cat fails)" ]; then printf 'An unhandled exception has been thrown:\\n#1 {main}\\n'; exit 1; fi
            complain() { [ ! -e noisy ] || printf '\\nDeprecated: {closure}(): [{1}] in /var/www on line 0\\n'; }
            complain
            "$@"
            code=$?
            complain
            exit $code
            """;

    @TempDir
    private Path directory;

    private RecipeCommands commands;
    private final Map<String, String> values = new TreeMap<>(
            Map.of("rollout.id", "cloud-7", "cluster.name", "cloud", "module.names", "mail", "artifact.file", ""));

    @BeforeEach
    void installation() throws IOException, InterruptedException {
        commands = new RecipeCommands(directory);
        directory = directory.toRealPath();
        List<String> php = new ArrayList<>(List.of("env", "-C", directory.toString(), "sh", "-c", PHP, "php"));
        php.addAll(commands.tools().php());
        commands.program("php", php);
        commands.program("sqlite3", commands.tools().command("sqlite3"));
        commands.write("fails", "0");
        Path standin = commands.site().repository().resolve("deploy/standin/nextcloud");
        commands.write("cloud/occ", Files.readString(standin.resolve("occ")));
        commands.write("cloud/lib/standin.php", Files.readString(standin.resolve("standin.php")));
        commands.write("cloud/data/.ncdata", "");
        commands.write("cloud/version.php", """
                <?php
                $OC_Version = [30, 0, 4, 1];
                $OC_VersionString = '30.0.4';
                $OC_VersionCanBeUpgradedFrom = ['nextcloud' => []];
                """);
        configure("");
        mail("cloud/apps", "1.0");
        mail("store", "2.0");
        sql("""
                create table oc_appconfig (appid, configkey, configvalue, primary key (appid, configkey));
                insert into oc_appconfig values ('files', 'enabled', 'yes'), ('core', 'backgroundjobs_mode', 'webcron');
                create table opened (app);
                create trigger watch after insert on oc_appconfig when new.configvalue = 'yes' begin insert into opened values (new.appid); end;
                """);
        set("mail", "enabled", STAFF);
        values.put("root", directory.resolve("cloud").toString());
        values.put(
                "reloads",
                Files.createDirectories(directory.resolve("cloud/reloads")).toString());
    }

    private void configure(String more) throws IOException {
        commands.write(
                "cloud/config/config.php",
                "<?php $CONFIG = ['version' => '30.0.4.1', 'dbtype' => 'sqlite3', 'appstore' => '%s/store', %s];"
                        .formatted(directory, more));
    }

    private void mail(String place, String version) throws IOException {
        commands.write(
                place + "/mail/appinfo/info.xml",
                "<version>" + version + "</version><nextcloud min-version=\"30\" max-version=\"30\"/>");
    }

    private String sql(String statements) throws IOException, InterruptedException {
        return commands.run(List.of("env", "sqlite3", "cloud/data/owncloud.db", statements))
                .orThrow(statements)
                .strip();
    }

    private void set(String app, String key, String value) throws IOException, InterruptedException {
        sql("replace into oc_appconfig values ('%s', '%s', '%s')".formatted(app, key, value));
    }

    private String shell(String line) throws IOException, InterruptedException {
        return commands.run(List.of("sh", "-c", line)).orThrow(line);
    }

    /** Settings, the app's code, and what Rota has noted. */
    private String state() throws IOException, InterruptedException {
        assertThat(sql("select * from opened"))
                .as("apps that everybody has had, if only for a moment")
                .isEmpty();
        return sql("select * from oc_appconfig order by 1, 2") + "\n"
                + shell("cd cloud && grep -rI '' config apps reloads | sort");
    }

    private Outcome execute(Phase phase, String title) throws IOException, InterruptedException {
        return commands.execute("nextcloud", phase, title.equals(RESTORE_STEP), title, values);
    }

    /** The state after that action: the same whether PHP complains or not, and whichever call fails, if the action is then tried again. */
    private String whateverFails(Phase phase, String title) throws IOException, InterruptedException {
        shell("rm -rf before calls noisy && cp -a cloud before && echo 0 >fails");
        execute(phase, title).orThrow(title);
        String undisturbed = state();
        int calls = Files.readAllLines(directory.resolve("calls")).size();
        for (int call = calls; call >= 0; call--) {
            shell("rm -r cloud calls && cp -a before cloud && touch noisy && echo " + call + " >fails");
            Outcome first = execute(phase, title);
            if (first.exit() != 0) {
                assertThat(first.output()).as("what went wrong is shown").contains("An unhandled exception");
                execute(phase, title).orThrow(title);
            }
            assertThat(state()).as("%s, with call %d failing", title, call).isEqualTo(undisturbed);
        }
        return undisturbed;
    }

    @Test
    void anErrorIsNotKeptAsWhoHasAnApp() throws IOException, InterruptedException {
        assertThat(whateverFails(Phase.DRAIN, "record the enabled third-party apps"))
                .contains("rota|mail|cloud-7 - " + STAFF);
        assertThat(whateverFails(Phase.INSTALL, "disable third-party apps for a major upgrade"))
                .contains("mail|enabled|no", "rota|mail|cloud-7 30.0.4.1 " + STAFF);
        assertThat(whateverFails(Phase.CLEANUP, "list the apps that are still disabled"))
                .contains("rota|mail|");
        assertThat(whateverFails(Phase.UNDRAIN, "enable apps that an abandoned upgrade disabled"))
                .contains("mail|enabled|" + STAFF);
    }

    @Test
    void anAppThatWouldStayOffIsNamedBeforeTheStop() throws IOException, InterruptedException {
        String title = "the enabled apps exist for the new major release";
        String shipped = "releases/31.0.1/nextcloud/core/shipped.json";
        values.put("releases", directory.resolve("releases").toString());
        values.put("release.version", "31.0.1");
        commands.write(shipped, "{\"shippedApps\": [\"files\"]}");
        assertThat(execute(Phase.CHECK, title).orThrow("without Nextcloud's own code"))
                .contains("the app store cannot be asked for newer versions of mail");
        commands.write(
                "cloud/lib/base.php",
                Files.readString(commands.site().repository().resolve("deploy/standin/nextcloud/base.php")));

        set("rota_without", "mail", "30");
        Outcome refused = execute(Phase.CHECK, title);
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.output())
                .contains("has no version that does: mail.", "occ config:app:set rota_without mail --value=31");

        commands.write("store/mail/appinfo/info.xml", "<nextcloud min-version=\"31\" max-version=\"31\"/>");
        assertThat(execute(Phase.CHECK, title).orThrow("with a version in the store"))
                .isBlank();

        configure("'appstoreenabled' => false");
        assertThat(execute(Phase.CHECK, title).output()).contains("is off or cannot be reached: mail.");
        for (String list : List.of("rota_without", "rota_wait")) {
            set(list, "mail", "31");
            assertThat(execute(Phase.CHECK, title).orThrow(list)).isBlank();
            set(list, "mail", "30");
        }
        commands.write(shipped, "{\"shippedApps\": [\"mail\"]}");
        assertThat(execute(Phase.CHECK, title).orThrow("when the release ships it"))
                .isBlank();
    }

    @Test
    void anErrorIsNotKeptAsWhoRunsBackgroundJobs() throws IOException, InterruptedException {
        assertThat(whateverFails(Phase.DRAIN, "record the background job mode")).contains("reloads/jobs:webcron");
    }

    @Test
    void aComplaintIsNoPartOfTheVersion() throws IOException, InterruptedException {
        configure("'version' => '29.0.9.2'");
        mail("store", "1.0");
        assertThat(whateverFails(Phase.RESTORE, "update this node to the version of the database"))
                .contains("'version' => '30.0.4.1',");
    }

    @Test
    void anErrorDoesNotHideThatAnUpgradeIsPending() throws IOException, InterruptedException {
        String title = "maintenance mode is off, and no upgrade is pending";
        set("mail", "installed_version", "0.9");
        assertThat(execute(Phase.CHECK, title).output()).contains("an upgrade is pending");
        for (int call = Files.readAllLines(directory.resolve("calls")).size(); call > 0; call--) {
            shell("rm calls && echo " + call + " >fails");
            assertThat(execute(Phase.CHECK, title).output()).doesNotContain("no upgrade pending");
        }
    }

    @Test
    void noDirectoryOfAppsIsLeftOutOfTheBackup() throws IOException, InterruptedException {
        mail("more apps", "1.0");
        Files.createDirectories(directory.resolve("cloud/reloads/rota-dump"));
        // With a gap in its numbers a list is an object in JSON.
        configure("'apps_paths' => [2 => ['path' => '" + directory + "/more apps']]");
        assertThat(whateverFails(Phase.BACKUP, "save apps that are in other directories"))
                .contains("apps-1.path:" + directory + "/more apps");
    }

    @Test
    void anAppOfSomeGroupsIsNeverOnForEverybody() throws IOException, InterruptedException {
        set("mail", "enabled", "no");
        set("rota", "mail", "cloud-6 29.0.9.2 " + STAFF);
        assertThat(whateverFails(Phase.INSTALL, UPDATE)).contains("mail|enabled|" + STAFF);
        assertThat(whateverFails(Phase.INSTALL, RESTORE_STEP)).contains("mail|enabled|no");
        execute(Phase.MIGRATE, "enable the compatible apps again").orThrow("switching on");
        assertThat(state()).contains("mail|enabled|" + STAFF);
    }

    @Test
    void anAppThatItsUpdateHasDisabledReturnsToItsGroups() throws IOException, InterruptedException {
        assertThat(whateverFails(Phase.INSTALL, UPDATE)).contains("mail|installed_version|2.0");
        set("mail", "enabled", "no");
        assertThat(whateverFails(Phase.INSTALL, RESTORE_STEP)).contains("mail|enabled|" + STAFF);
    }

    /** A dump of a file that is not there is an empty one to SQLite, and that of another installation would be put back over it. */
    @Test
    void whatIsBackedUpIsOfThisInstallation() throws IOException, InterruptedException {
        String title = "the files and the database to back up are those of this installation";
        assertThat(execute(Phase.CHECK, title).output()).contains("set the parameter database to sqlite");
        values.put("database", "sqlite");
        assertThat(execute(Phase.CHECK, title).output())
                .contains("set the parameter database_name to " + directory + "/cloud/data/owncloud.db");
        values.put("database_name", directory + "/cloud/data/owncloud.db");
        execute(Phase.CHECK, title).orThrow(title);

        shell("mkdir disk && ln cloud/data/owncloud.db disk/");
        configure("'datadirectory' => '" + directory + "/disk'");
        assertThat(execute(Phase.CHECK, title).output()).contains("set the parameter data to " + directory + "/disk");
        values.put("data", directory + "/cloud/config");
        execute(Phase.CHECK, title).orThrow(title);
    }
}
