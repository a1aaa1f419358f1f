package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of Nextcloud's recipe, run against directories that look like its own, with a PHP that notes how it is called. */
class NextcloudScriptsTest {
    @TempDir
    private Path top;

    private RecipeRun cloud;

    @BeforeEach
    void installation() throws IOException {
        cloud = new RecipeRun("nextcloud", top)
                .with("root", top.toString())
                .with("state.dir", top.toString())
                .with("reloads", top.resolve("reloads").toString());
        cloud.program(
                "php",
                "echo \"$*\" >>'" + top + "/calls'; cat '" + top + "/answer' 2>/dev/null; exit $(cat '" + top
                        + "/code')");
        cloud.text("code", "0");
    }

    private List<String> calls(Phase phase, boolean back, String title) throws IOException, InterruptedException {
        assertThat(cloud.run(phase, back, title).asWanted()).isTrue();
        return Files.readAllLines(top.resolve("calls")).stream()
                .map(call -> call.replace(top + "/", ""))
                .toList();
    }

    /** What the upgrade leaves to them must be done before the next major; running them says that cron does so, which may not be true. */
    @ParameterizedTest
    @CsvSource({"webcron, set core backgroundjobs_mode --value=webcron", "unset, delete core backgroundjobs_mode"})
    void backgroundJobsRunSeveralTimesAfterEachMajorAndContinueAsBefore(String before, String after)
            throws IOException, InterruptedException {
        cloud.text("answer", "PHP Warning: it is old\n" + before);
        calls(Phase.DRAIN, false, "record the background job mode");
        // On another app server they run already.
        cloud.text("answer", "cron\n");
        assertThat(calls(Phase.CLEANUP, false, "run background jobs"))
                .endsWith("-f cron.php", "-f cron.php", "-f cron.php", "occ config:app:" + after + " --no-interaction");
    }

    @Test
    void whatAnUpgradeLeavesToTheAdministratorIsDoneAfterIt() throws IOException, InterruptedException {
        cloud.text("code", "1");
        for (String title : List.of(
                "add missing indices",
                "add missing columns",
                "add missing primary keys",
                "check the database schema")) {
            calls(Phase.CLEANUP, false, title);
        }
        assertThat(top.resolve("calls"))
                .content()
                .contains(
                        "db:add-missing-indices",
                        "db:add-missing-columns",
                        "db:add-missing-primary-keys",
                        "db:schema:check");
    }

    /** They would take older files for changed ones otherwise, and bring back what was deleted; and again whenever another server answers. */
    @Test
    void clientsLearnThatDataWereRestoredFromEveryAppServerTheSame() throws IOException, InterruptedException {
        cloud.with("hop.id", "cloud-7.1.back");
        assertThat(calls(Phase.RESTORE, true, "notify clients of the restore"))
                .containsExactly("occ config:system:set data-fingerprint --value=cloud-7.1.back");
    }

    @Test
    void aDatabaseThatCannotBeDumpedIsFoundOutBeforeAnythingStops() throws IOException, InterruptedException {
        String title = "the database can be dumped";
        cloud.program("mysql", "cat >/dev/null");
        cloud.program("mysqldump", "exit 0");
        assertThat(cloud.run(Phase.CHECK, title).asWanted()).isTrue();
        cloud.program("mysqldump", "exit 2");
        assertThat(cloud.run(Phase.CHECK, title).asWanted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "2, true", "5, false"})
    void anUpgradeThatHasNothingLeftToDoIsNoFailure(String code, boolean wanted)
            throws IOException, InterruptedException {
        cloud.text("code", code);
        assertThat(cloud.run(Phase.MIGRATE, "upgrade the database").asWanted()).isEqualTo(wanted);
    }

    @ParameterizedTest
    @CsvSource({
        "apache2, php, apache2, ''",
        "apache2 php8.2-fpm, php, apache2, ''",
        "apache2 php8.2-fpm, proxy_fcgi, apache2, (php8.2-fpm)",
        "apache2 php8.2-fpm, proxy_fcgi, php8.2-fpm.service, ''",
        "nginx php8.2-fpm, none, nginx, (php8.2-fpm)",
        "nginx php8.1-fpm php8.2-fpm, none, '', several units run PHP (php8.1-fpm php8.2-fpm)",
        "nginx php8.1-fpm, none, php8.2-fpm, ''"
    })
    void aWebServerThatRunsNoPhpIsRefused(String active, String module, String web, String refusal)
            throws IOException, InterruptedException {
        cloud.text("run/systemd/system/x", "");
        cloud.text("etc/apache2/mods-enabled/x.load", "LoadModule " + module + "_module x.so\n");
        cloud.program("systemctl", "printf '%s.service loaded active running\\n' " + active);
        cloud.program("sh", "ROTA_SYSTEM_ROOT='" + top + "' exec /bin/sh \"$@\"");
        Ended ended = cloud.with("web", web).run(Phase.CHECK, "the unit that runs PHP is known");
        assertThat(ended.output()).contains(refusal);
        assertThat(ended.asWanted()).isEqualTo(refusal.isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "pgsql, 13.18 (Debian), 32.0.1, true",
        "pgsql, 13.18 (Debian), 33.0.0, false",
        "pgsql, 14.0, 33.0.0, true",
        "mysql, 10.6.21-MariaDB, 35.0.0, false",
        "mysql, 10.11.6-MariaDB, 35.0.0, true",
        "mysql, 8.0.40, 35.0.0, false"
    })
    void theDatabaseServerMustBeSupported(String kind, String server, String release, boolean supported)
            throws IOException, InterruptedException {
        cloud.program(kind.equals("pgsql") ? "psql" : "mysql", "echo '" + server + "'");
        cloud.with("database", kind).with("release.version", release);
        assertThat(cloud.run(Phase.CHECK, "the new release supports the database server")
                        .asWanted())
                .isEqualTo(supported);
    }

    @Test
    void occRunsOnlyAsTheOwnerOfTheConfiguration() throws IOException, InterruptedException {
        String title = "occ runs as the owner of the configuration";
        Path configuration = cloud.text("config/config.php", "<?php\n");
        assertThat(cloud.run(Phase.CHECK, title)).isEqualTo(new Ended(0, "", true));
        Files.delete(configuration);
        Owners.anotherThanMe(configuration);
        assertThat(cloud.run(Phase.CHECK, title).output()).contains("config.php belongs to", "set the parameter user");
    }

    private void prepare() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("reloads"));
        cloud.program("df", "printf 'Available\\n- - - 9999999\\n'");
        assertThat(cloud.run(Phase.CHECK, "copy the release before the stop")).isEqualTo(new Ended(0, "", true));
    }

    private void twoReleases() throws IOException {
        for (String file : List.of("core/a.php", "apps/files/a.php", "config/CAN_INSTALL")) {
            cloud.text("old/" + file, "old");
            cloud.text("19/nextcloud/" + file, "new");
        }
        cloud.with("root", top + "/old").with("releases", top.toString()).with("release.version", "19");
    }

    @Test
    void aPreparedReleaseIsLockedUntilItIsRenamedIntoPlace() throws IOException, InterruptedException {
        twoReleases();
        prepare();
        Path place = top.resolve("prepared").toRealPath();
        assertThat(Files.getPosixFilePermissions(place)).isEmpty();
        cloud.program("cp", "case $* in *core* | *apps*) exit 1 ;; esac; exec /bin/cp \"$@\"");

        assertThat(cloud.run(Phase.INSTALL, "install the new release").asWanted())
                .isTrue();

        assertThat(RecipeRun.tree(top.resolve("old")))
                .isEqualTo(Map.of("core/a.php", "new", "apps/files/a.php", "new"));
        assertThat(Files.getPosixFilePermissions(place)).isEmpty();
        assertThat(cloud.run(Phase.CLEANUP, "delete the replaced release").asWanted())
                .isTrue();
        assertThat(top.resolve("reloads")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"19, new", "18, older"})
    void anInstallationThatHasUsedUpPartOfThePreparedReleaseCanBeRepeatedOrUndone(String version, String content)
            throws IOException, InterruptedException {
        twoReleases();
        cloud.text("18/nextcloud/core/a.php", "older");
        cloud.text("18/nextcloud/apps/files/a.php", "older");
        prepare();
        Path killer = cloud.program(
                "mv",
                "/bin/mv \"$@\"; case $* in -n*core) rm -r '" + top + "/old/apps'; touch '" + top
                        + "/old/apps' ;; esac");
        assertThat(cloud.run(Phase.INSTALL, "install the new release").asWanted())
                .isFalse();
        Files.delete(killer);
        Files.delete(top.resolve("old/apps"));

        assertThat(cloud.with("release.version", version)
                        .run(Phase.INSTALL, "install the new release")
                        .asWanted())
                .isTrue();

        assertThat(RecipeRun.tree(top.resolve("old")))
                .isEqualTo(Map.of("core/a.php", content, "apps/files/a.php", content));
    }

    @Test
    void withoutRoomTheReleaseIsNotPrepared() throws IOException, InterruptedException {
        twoReleases();
        cloud.program("df", "printf 'Available\\n- - - 1000\\n'");
        Ended ended = cloud.run(Phase.CHECK, "copy the release before the stop");
        assertThat(ended.asWanted()).isTrue();
        assertThat(ended.output()).contains("will be copied after the stop");
        assertThat(RecipeRun.tree(top.resolve("old"))).hasSize(3);
    }

    /** A shell stands in for PHP. Like PHP it keeps its script open, unless it gets the script as a mere argument. */
    @ParameterizedTest
    @CsvSource({
        // directory, command line, then whether a cron job and a worker are found
        "., -c read -f TOP/cloud/cron.php, true, false",
        "cloud, -c read cron.php, true, false",
        "., -c read cloud/cron.php, true, false",
        "cloud, -c read cloud/cron.php, true, false",
        "., -c read link, true, false",
        "., cloud/cron.php, true, false",
        "., -c read TOP/container/cron.php, true, false",
        "cloud, -c read occ taskprocessing:worker, true, true",
        "., -c read TOP/cloud/occ background-job:worker -t 60, true, true",
        "cloud, -c read occ status, false, false",
        "., -c read TOP/other/cron.php, false, false",
        "other, cron.php, false, false",
        "cloud, -c read TOP/other/cron.php, false, false",
        "other, -c read occ taskprocessing:worker, false, false"
    })
    void onlyThisInstallationsJobsAreAwaited(String directory, String line, boolean job, boolean worker)
            throws IOException, InterruptedException {
        for (String file : List.of("cron.php", "occ", "config/config.php")) {
            cloud.text("cloud/" + file, "echo; read -r line");
            cloud.text("other/" + file, "echo; read -r line");
        }
        cloud.text("container/cron.php", "");
        Files.createSymbolicLink(top.resolve("container/config"), top.resolve("cloud/config"));
        Files.createSymbolicLink(top.resolve("link"), top.resolve("cloud/cron.php"));
        List<String> command =
                new ArrayList<>(List.of(Files.createSymbolicLink(top.resolve("php8.2"), Path.of("/bin/sh"))
                        .toString()));
        Stream.of(line.split(" "))
                .map(word -> word.equals("read") ? "echo; read -r line" : word.replace("TOP", top.toString()))
                .forEach(command::add);
        cloud.with("root", top + "/cloud");
        Process php = new ProcessBuilder(command)
                .directory(top.resolve(directory).toFile())
                .start();
        try {
            assertThat(php.getInputStream().read()).isEqualTo('\n');
            assertThat(cloud.proven(Phase.STOP, "background jobs have ended")).isEqualTo(!job);
            String title = "no permanent occ worker runs (stop the workers' units until the rollout has ended)";
            assertThat(cloud.run(Phase.CHECK, title).asWanted()).isEqualTo(!worker);
        } finally {
            php.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsNotTheReleasesStays(boolean prepared) throws IOException, InterruptedException {
        List<String> stays = List.of("config/config.php", "data/u/f", "themes/mine/x", "apps/added/x", "apps-extra/x");
        List<String> fresh =
                List.of("core/new.php", "apps/files/new.php", "version.php", "config/config.sample.php", ".user.ini");
        Map<String, String> expected = new TreeMap<>();
        for (String file : stays) {
            cloud.text("old/" + file, "kept");
            expected.put(file, "kept");
        }
        for (String gone : List.of("core/old.php", "apps/files/old.php", "version.php", "settings/old.php")) {
            cloud.text("old/" + gone, "old");
        }
        cloud.text("old/core/signature.json", "{}");
        for (String file : fresh) {
            cloud.text("new/19.0.5/nextcloud/" + file, "new");
            expected.put(file, "new");
        }
        // What the old release says it came with, and a complaint of PHP's, whose words are no names.
        cloud.text("old/files/of-users", "kept");
        expected.put("files/of-users", "kept");
        cloud.text("answer", """
                PHP Warning: too many open files in data/ files
                came: core
                came: settings
                came: version.php
                came: config
                came: data
                """);
        cloud.with("root", top.resolve("old").toString())
                .with("releases", top.resolve("new").toString())
                .with("release.version", "19.0.5");
        if (prepared) {
            prepare();
        }
        assertThat(cloud.run(Phase.INSTALL, "install the new release"))
                .isEqualTo(new Ended(0, "removed settings, which this release does not ship\n", true));
        assertThat(RecipeRun.tree(top.resolve("old"))).isEqualTo(expected);
        cloud.run(Phase.CLEANUP, "delete the replaced release");
    }
}
