package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The built-in recipes answer {@code version.data} only with what the data proves. */
class DataVersionTest {
    private static final String NONE = "none";

    private final Path directory;

    DataVersionTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "current,                        29, 29.0.1, 29000Date2,             2.29.0, 29.0.1",
        "with a removed migration,       29, 29.0.1, 240000Date1 29000Date2, 2.29.0, 29.0.1",
        "installed but not migrated,     30, 29.0.1, 29000Date2,             2.29.0, 29.0.1",
        "migrated in part,               30, 29.0.1, 29000Date2 30000Date3,  2.29.0, none",
        "migrated by another node,       30, 29.0.1, 29000Date2 30000Date3,  2.30.0, none",
        "migrated,                       30, 30.0.1, 29000Date2 30000Date3,  2.30.0, 30.0.1",
        "only the host went back,        29, 29.0.1, 29000Date2 30000Date3,  2.30.0, none",
        "only the code went back,        29, 30.0.1, 29000Date2 30000Date3,  2.30.0, none",
        "only the database went back,    30, 30.0.1, 29000Date2,             2.29.0, none",
        "with a later app,               29, 29.0.1, 29000Date2,             2.29.1, none",
        "with a backported migration,    29, 29.0.1, 28000Date4 29000Date2,  2.29.0, none",
        "an update that changes nothing, 29, 29.0.0, 29000Date2,             2.29.0, none",
        "empty,                          29, 29.0.1, '',                     2.29.0, none"
    })
    void nextcloudsDatabaseMustConfirmItsConfiguration(
            String state, int code, String configured, String applied, String app, String answer)
            throws IOException, InterruptedException {
        RecipeRun run = new RecipeRun("nextcloud", directory).with("root", directory.toString());
        run.text("version.php", "<?php\n$OC_Version = array(" + code + ",0,1,1);\n$OC_VersionString = '';\n");
        run.text("config/config.php", "    'version' => 'latest',\n  'version' => '" + configured + ".1',\n");
        run.text("core/shipped.json", "{\"shippedApps\": [\"files\"]}");
        run.text("apps/files/appinfo/info.xml", "\t<version>2." + code + ".0</version>\n");
        run.text("core/Migrations/Version29000Date2.php", "");
        if (code == 30) {
            run.text("core/Migrations/Version30000Date3.php", "");
        }
        run.program("mysql", "printf 'applied\\t%s\\n' " + applied + "; printf 'stored\\tfiles\\t%s\\n' " + app);

        assertThat(answer(run)).as(state).isEqualTo(answer);
    }

    @Test
    void mattermostsMigrationsMustBeThoseOfOneSeries() throws IOException, InterruptedException {
        RecipeRun run = mattermost();
        install(run, "7.0.2", "000085_a 000085_of_the_configuration");
        assertThat(answer(run, "'85 a'")).isEqualTo("7.0");

        install(run, "7.1.0", "000085_a 000086_b 000087_c");
        assertThat(answer(run, "'85 a'")).isEqualTo("7.0");
        assertThat(answer(run, "'85 a' '87 c'")).isEqualTo(NONE);
        assertThat(answer(run, "'85 a' '86 b' '87 other'")).isEqualTo(NONE);
        assertThat(answer(run, "'85 a' '86 b' '87 c' '88 d'")).isEqualTo(NONE);
        assertThat(answer(run, "")).isEqualTo(NONE);

        install(run, "7.0.2", "000085_a");
        assertThat(answer(run, "'85 a' '86 b' '87 c'")).isEqualTo("7.1");

        install(run, "7.2.0", "000085_a 000086_b 000087_c");
        assertThat(answer(run, "'85 a' '86 b' '87 c'")).isEqualTo(NONE);
    }

    @Test
    void aMattermostWhoseVersionCommandMigratesIsNotRun() throws IOException, InterruptedException {
        RecipeRun run = mattermost();
        install(run, "6.4.3", "000075_a");

        assertThat(answer(run, "'75 a'")).isEqualTo(NONE);
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, 3.5.0, 3.5", "3.5.16, 3.4.0, none", "3.5.16, not_decided, none", "3.10.1, 3.1.0, none"})
    void etcdsClusterVersionMustBeFinal(String server, String cluster, String answer)
            throws IOException, InterruptedException {
        RecipeRun run = new RecipeRun("etcd", directory).with("node.name", "n1");
        run.program("curl", "echo '{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}'".formatted(server, cluster));

        assertThat(answer(run)).isEqualTo(answer);
    }

    private RecipeRun mattermost() throws IOException {
        RecipeRun run = new RecipeRun("mattermost", directory).with("root", directory.toString());
        run.program("systemctl", "echo MainPID=0");
        run.text("config/config.json", "{\"SqlSettings\": {\"DataSource\": \"postgres://mmuser@localhost/chat\"}}");
        return run;
    }

    private static void install(RecipeRun run, String version, String migrations) throws IOException {
        run.executable(
                "bin/mattermost",
                "touch ran; echo Version: " + version + " # "
                        + migrations.replaceAll("(\\w+) ?", "migrations/postgres/$1.up.sql"));
    }

    private static String answer(RecipeRun run, String rows) throws IOException, InterruptedException {
        run.program("psql", "printf '%s\\n' " + rows);
        return answer(run);
    }

    private static String answer(RecipeRun run) throws IOException, InterruptedException {
        return run.dataVersion().replaceFirst("^none in: error: .*\n", NONE);
    }
}
