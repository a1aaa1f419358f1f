package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of Mattermost's recipe, run against directories that look like its own. */
class MattermostScriptsTest {
    private static final List<String> STAY =
            List.of("config/config.json", "data/a", "logs/l", "plugins/p", "client/plugins/p", "own/x", "uploads/u");
    private static final List<String> RELEASE =
            List.of("bin/mattermost", "client/root.html", "i18n/en.json", ".hidden", "README.md");
    private static final String INSTALL = "replace the program files";

    @TempDir
    private Path top;

    private RecipeRun chat;

    @BeforeEach
    void installation() throws IOException {
        chat = new RecipeRun("mattermost", top)
                .with("root", top.resolve("chat").toString())
                .with("releases", top.resolve("releases").toString())
                .with("user", System.getProperty("user.name"))
                .with("extra", "own theirs");
        for (String file : STAY) {
            chat.text("chat/" + file, "kept");
        }
        for (String file : RELEASE) {
            chat.text("chat/" + file, "old");
            chat.text("releases/11.4.2/mattermost/" + file, "new");
        }
        chat.text("chat/client/old.js", "old");
        chat.text("releases/11.4.2/mattermost/config/config.json", "as it is shipped");
        chat.text("releases/11.4.2/.rota-artifact", "digest");
    }

    private Ended install(String from, String to) throws IOException, InterruptedException {
        return chat.with("release.previous", from).with("release.version", to).run(Phase.INSTALL, INSTALL);
    }

    private Map<String, String> expected(String release) {
        Map<String, String> files = new TreeMap<>();
        STAY.forEach(file -> files.put(file, "kept"));
        RELEASE.forEach(file -> files.put(file, release));
        if (release.equals("old")) {
            files.put("client/old.js", "old");
        } else {
            files.put(".rota-artifact", "digest");
        }
        return files;
    }

    private Map<String, String> installed() throws IOException {
        return RecipeRun.tree(top.resolve("chat"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"A": {"b": [1, -2.5e3, null, {}], "c": "n\\"}\\\\", "d": true}, "é": []} | 0
            {"A": {"b": 1,}} | 1
            {"A": 1 "b": 2}  | 1
            {"A": True}      | 1
            {"A": "\\d"}     | 1
            {"A": {}         | 1
            """)
    void theConfigurationMustBeJson(String text, int code) throws IOException, InterruptedException {
        chat.program("systemctl", "echo MainPID=0");
        String file = chat.text("chat/config/config.json", text).toString();
        assertThat(chat.script("configuration", "validate", file).code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {~    "A": "b"~}   | true
            {~    "A": "b"~}~  | false
            {"A": "b"}         | false
            {~  "A": "b"~}     | false
            {~    "A": "b&c"~} | false
            """)
    void onlyAFileAsTheServerSavesItIsActive(String lines, boolean active) throws IOException, InterruptedException {
        String json = lines.replace('~', '\n');
        assertThat(isActive(json)).as("an editor can write the same form").isFalse();

        serve(json, "");
        assertThat(isActive(json)).isEqualTo(active);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"A":{"On":true,"Size":5,"List":["x"],"Key":"k"},"B":{"On":false}}        | ''           | true
            {"A":{"On":true,"Size":5,"List":["x"],"Key":"********"},"B":{"On":null}}  | ''           | true
            {"A":{"On":true,"Size":6,"List":["x"],"Key":"k"},"B":{"On":false}}        | MM_A_SIZE=6  | true
            {"A":{"On":true,"Size":6,"List":["x"],"Key":"k"},"B":{"On":false}}        | MM_B_SIZE=6  | false
            {"A":{"On":false,"Size":5,"List":["x"],"Key":"k"},"B":{"On":true}}        | ''           | false
            {"A":{"On":true,"Size":5,"List":[],"Key":"k"},"B":{"On":false}}           | ''           | false
            <html>a proxy's page</html>                                               | ''           | false
            """)
    void withATokenTheRunningConfigurationMustAgree(String running, String environment, boolean active)
            throws IOException, InterruptedException {
        serve(running, environment);

        assertThat(isActive("""
                {
                    "A": {"On": true, "Size": 5, "List": ["x"], "Key": "k"},
                    "B": {"On": false}
                }""")).isEqualTo(active);
    }

    private void serve(String running, String environment) throws IOException, InterruptedException {
        configure("{}", environment);
        chat.program("setpriv", "shift 6; exec \"$@\"");
        chat.program("curl", "grep -q 'Bearer t0ken' && cat '" + chat.text("running", running) + "'");
        chat.variable("TOKEN", "t0ken");
    }

    /** Whether the status accepts that text, written in place. */
    private boolean isActive(String json) throws IOException, InterruptedException {
        Path file = chat.text("chat/config/config.json", json);
        Files.setLastModifiedTime(
                file, FileTime.fromMillis(Files.getLastModifiedTime(file).toMillis() + 60_000));
        String status = chat.script("configuration", "status", file.toString(), "http://127.0.0.1")
                .output();
        assertThat(status).isIn("", "active=" + file + "\n");
        return !status.isEmpty();
    }

    @Test
    void theCensusTellsInstalledPluginsFromRunningOnes() throws IOException, InterruptedException {
        chat.text("chat/config/config.json", "{\"PluginSettings\": {\"Directory\": \"./addons\"}}");
        chat.text("chat/addons/playbooks/plugin.json", "{}");
        chat.text("chat/addons/org.poll/plugin.json", "{}");
        Path script = chat.text("server", "(exec -a addons/playbooks/server/plugin bash -c 'echo; read -r _'); :");
        Process server = new ProcessBuilder("bash", script.toString()).start();
        try {
            assertThat(server.getInputStream().read()).isEqualTo('\n');
            chat.program("systemctl", "echo MainPID=" + server.pid());
            assertThat(chat.script("census", "plugins").output().lines())
                    .containsExactly("plugin org.poll", "versioned: plugin playbooks", "running-plugin playbooks");
        } finally {
            server.getOutputStream().close();
        }
    }

    @Test
    void whatIsNotTheReleasesStaysAlsoInCustomDirectories() throws IOException, InterruptedException {
        assertThat(install("11.3.2", "11.4.2")).isEqualTo(new Ended(0, "", true));
        assertThat(installed()).isEqualTo(expected("new"));
        assertThat(install("11.3.2", "11.4.2").code()).isZero();
        assertThat(installed()).isEqualTo(expected("new"));
    }

    /** Whoever takes requests that failed for a dead node may do so in any turn. */
    @Test
    void noNodeIsTakenOutWhileTheProxyHoldsAnotherForDead() throws IOException, InterruptedException {
        Path proxy = chat.program(
                "proxy",
                "[ \"$1 $2\" = 'serves n1' ] && exit \"$(cat '" + top + "/dead')\"; [ -e '" + top + "/drained' ]");
        chat.with("proxy", proxy.toString()).with("node.name", "n1");
        for (String dead : List.of("1", "0")) {
            chat.text("dead", dead);
            assertThat(chat.proven(Phase.CHECK, "the proxy sends requests to the node"))
                    .isEqualTo(dead.equals("0"));
            assertThat(chat.proven(Phase.UNDRAIN, "return the node to the proxy"))
                    .isEqualTo(dead.equals("0"));
        }
        String title = "the proxy sends requests to the node";
        assertThat(chat.leftOut(Phase.CHECK, title)).isFalse();
        chat.text("drained", "");
        assertThat(chat.leftOut(Phase.CHECK, title))
                .as("it was taken out by order")
                .isTrue();
    }

    @Test
    void aManuallyInstalledReleaseIsKeptForTheRollback() throws IOException, InterruptedException {
        install("11.3.2", "11.4.2");
        assertThat(install("11.4.2", "11.3.2")).isEqualTo(new Ended(0, "", true));
        assertThat(installed()).isEqualTo(expected("old"));
    }

    @Test
    void programFilesWithLocalChangesAreKeptAndNamed() throws IOException, InterruptedException {
        for (String file : RELEASE) {
            chat.text("releases/11.3.2/mattermost/" + file, "old");
        }
        chat.text("chat/i18n/en.json", "reworded");
        Path kept = top.resolve("chat.rota/edited/11.3.2");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(install("11.3.2", "11.4.2").output())
                    .startsWith("fact: notice.")
                    .contains(kept.toString());
            assertThat(installed()).isEqualTo(expected("new"));
            assertThat(RecipeRun.tree(kept)).isEqualTo(Map.of("i18n/en.json", "reworded", "client/old.js", "old"));
        }
    }

    @Test
    void whatWasKeptOnlyInPartRollsBackWhole() throws IOException, InterruptedException {
        Path real = Path.of("/bin/mv");
        chat.program("mv", "case $2 in *i18n) exit 1 ;; esac; exec " + real + " \"$@\"");
        assertThat(install("11.3.2", "11.4.2").code()).isEqualTo(1);
        assertThat(install("11.4.2", "11.3.2").code()).isZero();
        assertThat(installed()).isEqualTo(expected("old"));
    }

    /** Where the installation has a file system of its own, what is kept is a copy. */
    @Test
    void aCopyThatBrokeOffIsNotTakenForTheOldRelease() throws IOException, InterruptedException {
        chat.program("cp", """
                [ "$1" != -al ] || exit 1
                if [ "$2" = ./bin ] && mkdir "$0.once" 2>/dev/null; then mkdir -p "$3" && echo half >"$3/mattermost"; exit 1; fi
                exec /bin/cp "$@"
                """);
        assertThat(install("11.3.2", "11.4.2").code()).isEqualTo(1);
        assertThat(installed()).isEqualTo(expected("old"));
        assertThat(install("11.3.2", "11.4.2").code()).isZero();
        assertThat(install("11.4.2", "11.3.2").code()).isZero();
        assertThat(installed()).isEqualTo(expected("old"));
    }

    /** Somebody has changed it since the backup, and mends it once. */
    @Test
    void thePasswordThatIsRightNowOutlivesARestore() throws IOException, InterruptedException {
        chat.text("chat.rota/restored/config/config.json", "as it was");
        chat.text("chat.rota/restored/config/rota-dump.secret", "old");
        chat.text("chat.rota/restored/plugins/p", "as it was");
        chat.text("chat.rota/restored/data/a", "as it was");
        Path secret = chat.text("chat/config/rota-dump.secret", "new");
        assertThat(chat.run(Phase.RESTORE, true, "restore configuration, plugins and files"))
                .isEqualTo(new Ended(0, "", true));
        assertThat(secret).hasContent("new");
        assertThat(top.resolve("chat/config/config.json")).hasContent("as it was");
    }

    private void prepare(String from, String to) throws IOException, InterruptedException {
        chat.program("df", "printf 'Available\\n- - - 9999999\\n'");
        chat.with("release.previous", from).with("release.version", to);
        assertThat(chat.run(Phase.CHECK, "copy the release before the stop")).isEqualTo(new Ended(0, "", true));
    }

    @Test
    void aPreparedReleaseIsOnlyRenamedAlsoInARollback() throws IOException, InterruptedException {
        for (List<String> hop : List.of(List.of("11.3.2", "11.4.2", "new"), List.of("11.4.2", "11.3.2", "old"))) {
            prepare(hop.get(0), hop.get(1));
            Path cp = chat.program("cp", "[ \"$1\" != -a ] && exec /bin/cp \"$@\"");
            assertThat(install(hop.get(0), hop.get(1))).isEqualTo(new Ended(0, "", true));
            assertThat(installed()).isEqualTo(expected(hop.get(2)));
            Files.delete(cp);
            assertThat(install(hop.get(0), hop.get(1)).code()).isZero();
            assertThat(installed()).isEqualTo(expected(hop.get(2)));
        }
    }

    @Test
    void anEditAfterThePreparationIsKept() throws IOException, InterruptedException {
        install("11.3.2", "11.4.2");
        prepare("11.4.2", "11.3.2");
        chat.text("chat/i18n/en.json", "edited");
        assertThat(install("11.4.2", "11.3.2").output()).contains("local changes");
        assertThat(top.resolve("chat.rota/edited/11.4.2/i18n/en.json")).hasContent("edited");
    }

    @Test
    void aReleaseThatIsNotThereLeavesTheOldOneAlone() throws IOException, InterruptedException {
        assertThat(install("11.3.2", "11.5.0").output()).contains("there is no 11.5.0");
        assertThat(installed()).isEqualTo(expected("old"));
    }

    @Test
    void ownerAndTheRightToALowPortAreGivenToTheNewFiles() throws IOException, InterruptedException {
        chat.program("id", "echo 0");
        for (String program : List.of("chown", "setcap")) {
            chat.program(program, "echo " + program + " \"$@\"");
        }
        chat.with("user", "mattermost").with("privileged_port", "yes");
        assertThat(install("11.3.2", "11.4.2").output())
                .containsSubsequence("chown -R mattermost: bin\n", "setcap cap_net_bind_service=+ep bin/mattermost\n")
                .doesNotContain("data", "mattermost: .\n");
    }

    /** Nobody remembers that somebody once called setcap. */
    @Test
    void whatTheOldProgramMayTheNewOneMayTooAlsoAfterATryThatWasKilled() throws IOException, InterruptedException {
        chat.program("id", "echo 0");
        chat.program("chown", "exit 0");
        chat.program("getcap", "grep -q old \"$1\" && echo \"$1 cap_net_bind_service=ep\"");
        chat.program("setcap", "exit 1");
        assertThat(install("11.3.2", "11.4.2").code()).isEqualTo(1);
        chat.program("setcap", "echo setcap \"$@\"");
        assertThat(install("11.3.2", "11.4.2").output()).isEqualTo("setcap cap_net_bind_service=+ep bin/mattermost\n");
        assertThat(install("11.3.2", "11.4.2").output()).isEmpty();
    }

    /** The old ones have it under another name. */
    @Test
    void beforeFiveTheLowPortIsForPlatform() throws IOException, InterruptedException {
        chat.program("id", "echo 0");
        chat.program("chown", "exit 0");
        chat.program("getcap", "[ ! -e bin/platform ] || echo bin/platform cap_net_bind_service=ep");
        chat.program("setcap", "echo setcap \"$@\"");
        for (String file : List.of("chat/bin", "releases/4.10.9/mattermost/bin")) {
            chat.text(file + "/platform", "");
        }
        Files.delete(top.resolve("chat/bin/mattermost"));
        assertThat(install("4.9.2", "4.10.9").output()).isEqualTo("setcap cap_net_bind_service=+ep bin/platform\n");
    }

    @Test
    void aUnitThatStartsAProgramTheReleaseHasNoLongerIsFoundOut() throws IOException, InterruptedException {
        String title = "the unit starts a program that the new release has";
        chat.program("systemctl", "echo 'ExecStart={ path=/opt/mattermost/bin/platform ; }'");
        chat.with("release.version", "11.4.2");
        assertThat(chat.run(Phase.CHECK, title).output())
                .contains("mattermost starts bin/platform, which 11.4.2 no longer has");
        chat.text("releases/11.4.2/mattermost/bin/platform", "");
        assertThat(chat.run(Phase.CHECK, title)).isEqualTo(new Ended(0, "", true));
    }

    @ParameterizedTest
    @CsvSource({
        "11.4.2, true, true",
        "11.4.2, Yes, true",
        "11.4.2, false, false",
        "11.4.1, true, false",
        "6.4.0, true, true",
        "6.4.0, false, false"
    })
    void anArchiveOfAnotherEditionOrReleaseIsFoundOut(String version, String enterprise, boolean right)
            throws IOException, InterruptedException {
        chat.executable(
                "releases/" + version + "/mattermost/bin/mattermost",
                version.equals("6.4.0")
                        ? "echo migrated >>'" + top + "/asked'"
                        : "echo 'Version: 11.4.2'; echo 'Build Enterprise Ready: true'");
        chat.text("releases/" + version + "/mattermost/ENTERPRISE-EDITION-LICENSE.txt", "");
        chat.with("release.version", version).with("enterprise", enterprise);
        assertThat(chat.run(Phase.CHECK, "the release has the expected version and edition")
                        .asWanted())
                .isEqualTo(right);
        assertThat(top.resolve("asked"))
                .as("before 6.5 the program might migrate the database")
                .doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "notify, 1min 30s, false",
        "notify, 59min 59s, false",
        "notify, 1h 30min, true",
        "notify, 1h, true",
        "notify, infinity, true",
        "simple, 1min 30s, true"
    })
    void systemdMustNotEndALongMigration(String type, String limit, boolean enough)
            throws IOException, InterruptedException {
        chat.program("systemctl", "printf 'Type=%s\\nTimeoutStartUSec=%s\\n' " + type + " '" + limit + "'");
        assertThat(chat.run(Phase.CHECK, "systemd gives migrations an hour (TimeoutStartSec)")
                        .asWanted())
                .isEqualTo(enough);
    }

    @Test
    void aDatabaseThatCannotBeDumpedIsFoundOutBeforeAnythingStops() throws IOException, InterruptedException {
        String title = "the database can be dumped";
        chat.program("psql", "cat >/dev/null");
        chat.program("pg_dump", "[ \"$1\" = --schema-only ]");
        chat.with("release.version", "11.4.2");
        assertThat(chat.run(Phase.CHECK, title).asWanted()).isTrue();
        chat.program("pg_dump", "echo 'pg_dump: error: server version: 16.1; pg_dump version: 15.4'; exit 1");
        assertThat(chat.run(Phase.CHECK, title).asWanted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"9.11.3, true", "10, true", "10.11.4, true", "11.0.0, false", "11.4.2, false"})
    void mySqlIsLeftBefore11(String version, boolean fits) throws IOException, InterruptedException {
        chat.program("mysqldump", "exit 0");
        chat.with("database", "mysql").with("release.version", version);
        Ended ended = chat.run(Phase.CHECK, "the database can be dumped");
        assertThat(ended.asWanted()).isEqualTo(fits);
        assertThat(ended.output().contains(version + " does not run with MySQL"))
                .isEqualTo(!fits);
    }

    @ParameterizedTest
    @CsvSource({
        "5.9.0, 5.9.8, 5.9.8",
        "7.1.0, 7.1.12, 7.1.12",
        "7.1.0, 7.1.0-rc2, 7.1.0-rc2",
        "9.11.3, 11234567890, 9.11.3",
        "7.1.2, dev, 7.1.2",
        "7.1.2, '', 7.1.2",
        "7.1.2, 7.10.3, 7.1.2"
    })
    void aBuildNumberOfTheSameSeriesDecidesTheVersion(String version, String build, String expected)
            throws IOException, InterruptedException {
        Pattern detect = Pattern.compile(Recipes.load(null)
                .find("mattermost")
                .orElseThrow()
                .versioning()
                .detect()
                .pattern());
        for (String answer : List.of(
                "{'BuildNumber':'B!','IosMinVersion':'1.2.3','Version':'V!'}",
                "{'Version': 'V!',\n'BuildNumber': 'B!'}")) {
            Matcher found = detect.matcher(
                    answer.replace('\'', '"').replace("B!", build).replace("V!", version));
            assertThat(found.find()).isTrue();
            assertThat(found.group("version")).isEqualTo(expected);
        }
        chat.executable(
                "releases/11.4.2/mattermost/bin/mattermost",
                "echo Version: " + version + "; echo Build Number: " + build);
        assertThat(chat.with("release.version", "11.4.2")
                        .run(Phase.CHECK, "the release has the expected version and edition")
                        .output())
                .startsWith("Version: " + expected + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "/var/snap/mattermost/1, a snap",
        "/var/lib/docker/volumes/mm/_data, a container",
        "/var/lib/kubelet/pods/1/mm, Kubernetes"
    })
    void unsupportedInstallationsAreRefusedByName(String root, String name) throws IOException, InterruptedException {
        Ended ended = chat.with("root", root).run(Phase.CHECK, "the installation is not a container or a snap");
        assertThat(ended.code()).isOne();
        assertThat(ended.output()).contains(name);
    }

    @ParameterizedTest
    @CsvSource({"echo mattermost: $2, belongs to the package mattermost", "exit 2, cannot query dpkg"})
    void anArchiveIsNotUnpackedOverAPackage(String dpkg, String message) throws IOException, InterruptedException {
        String title = "the release can replace this installation";
        chat.with("release.version", "11.4.2").program("dpkg-query", dpkg);
        Ended ended = chat.run(Phase.CHECK, title);
        assertThat(ended.code()).isOne();
        assertThat(ended.output()).contains(message);
        chat.text("chat/.rota-artifact", "digest");
        assertThat(chat.run(Phase.CHECK, title).code())
                .as("an earlier revision has done so already")
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11.7.3 | {"TeamSettings": {"Other": true, "ExperimentalViewArchivedChannels": false}} | ''                                                   | false
            11.7.3 | {"TeamSettings": {"ExperimentalViewArchivedChannels": true, "Other": false}} | ''                                                   | true
            11.7.3 | {"TeamSettings": {"ExperimentalViewArchivedChannels": true}}                 | MM_TEAMSETTINGS_EXPERIMENTALVIEWARCHIVEDCHANNELS=False | false
            11.7.3 | {"ExperimentalSettings": {"ClientSideCertEnable": true}}                     | ''                                                   | false
            11.7.3 | {"ExperimentalSettings": {"ClientSideCertEnable": false}}                    | ''                                                   | true
            11.7.3 | {}                                                                           | MM_EXPERIMENTALSETTINGS_CLIENTSIDECERTENABLE=1       | false
            11.7.3 | {"ImageProxySettings": {"ImageProxyType": "atmos/camo"}}                     | ''                                                   | true
            12.0.0 | {"ImageProxySettings": {"ImageProxyType": "atmos/camo"}}                     | ''                                                   | false
            """)
    void aSettingThatPreventsTheStartFailsTheCheck(String version, String json, String environment, boolean passes)
            throws IOException, InterruptedException {
        configure(json, environment);

        assertThat(chat.with("release.version", version)
                        .run(Phase.CHECK, "the release accepts the settings")
                        .asWanted())
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aReloadNeedsUploads(boolean enabled) throws IOException, InterruptedException {
        configure("{\"PluginSettings\": {\"EnableUploads\": " + enabled + "}}", "");
        chat.reload();

        assertThat(chat.run(Phase.CHECK, "the server accepts plugin bundles").asWanted())
                .isEqualTo(enabled);
    }

    @ParameterizedTest
    @CsvSource({
        "mattermost/mattermost-team-edition, true",
        "mattermost/mattermost-enterprise-fips-edition, true",
        "mattermost/mattermost-push-proxy, false"
    })
    void theImageOfEveryEditionIsRecognised(String image, boolean recognised) {
        Matcher images = Pattern.compile("compose: \\{images: '([^']*)'").matcher(Recipes.resource("mattermost.yaml"));
        assertThat(images.find()).isTrue();
        assertThat(Pattern.compile(images.group(1)).matcher(image).find()).isEqualTo(recognised);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "?tls=skip-verify, true", "?tls=true, false"})
    void mariaDbsClientVerifiesTlsOnlyIfTheServerDoes(String options, boolean unverified)
            throws IOException, InterruptedException {
        configure("{}", "MM_CONFIG=mysql://mm:pw@tcp(db:3306)/chat" + options);
        chat.program("mysql", "echo \"$*\" >../arguments; echo mysql from 11.8.9-MariaDB");
        chat.program("setpriv", "shift 6; exec \"$@\"");
        assertThat(chat.script("settings", "uploads").code()).isZero();
        assertThat(Files.readString(top.resolve("arguments")).contains("--skip-ssl-verify-server-cert"))
                .isEqualTo(unverified);
    }

    @Test
    void withoutLocalModeNoTestAccountIsCreated() throws IOException, InterruptedException {
        Process server = new ProcessBuilder("cat").start();
        try {
            chat.program("systemctl", "echo MainPID=" + server.pid());
            chat.text("chat/config/config.json", "{\"ServiceSettings\": {\"EnableLocalMode\": false}}");
            Ended ended = chat.variable("ROTA_ACCOUNT", "a").script("account", "create", "${state.dir}");
            assertThat(ended.code()).isOne();
            assertThat(ended.output()).hasLineCount(1).startsWith("error: ").contains("EnableLocalMode to true");
        } finally {
            server.getOutputStream().close();
        }
    }

    private void configure(String json, String environment) throws IOException {
        Path file = chat.text("unit environment", environment);
        chat.program("systemctl", "echo MainPID=0; echo 'EnvironmentFiles=" + file + " (ignore_errors=no)'");
        chat.text("chat/config/config.json", json);
    }

    @ParameterizedTest
    @CsvSource({"gzip, '', false", "disabled, '', true", "gzip, MM_SERVICESETTINGS_WEBSERVERMODE=disabled, true"})
    void theLoginPageIsRequiredUnlessTheWebServerIsDisabled(String mode, String environment, boolean skipped)
            throws IOException, InterruptedException {
        configure("{\"ServiceSettings\": {\"WebserverMode\": \"" + mode + "\"}}", environment);
        assertThat(chat.leftOut(Phase.VERIFY, "the login page works")).isEqualTo(skipped);
    }

    @ParameterizedTest
    @CsvSource({"True, 0", "off, 0", "ja, 1"})
    void anUnknownValueOfASwitchIsRefused(String value, int code) throws IOException, InterruptedException {
        assertThat(chat.with("cluster", value)
                        .run(Phase.CHECK, "the parameters are valid")
                        .code())
                .isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"6.5, 6.5.0, true", "11, 11.0.0, true", "6.5, 6.5.1, false"})
    void aReleaseMayBeNamedWithoutTrailingZeros(String name, String reported, boolean accepted)
            throws IOException, InterruptedException {
        chat.executable("releases/" + name + "/mattermost/bin/mattermost", "echo Version: " + reported);
        chat.with("release.version", name).with("enterprise", "no");
        assertThat(chat.run(Phase.CHECK, "the release has the expected version and edition")
                        .asWanted())
                .isEqualTo(accepted);
    }

    @Test
    void aDumpThatBreaksOffIsNoBackup() throws IOException, InterruptedException {
        Path dump = top.resolve("chat.rota/dump/database.sql");
        chat.program("psql", "cat >/dev/null");
        chat.program("pg_dump", "echo 'CREATE TABLE posts ();'");
        Ended broken = chat.run(Phase.BACKUP, "dump the database");
        assertThat(broken.code()).isEqualTo(1);
        assertThat(broken.output()).contains("the dump of the database is incomplete");
        assertThat(dump).doesNotExist();
        chat.program("pg_dump", "echo \"$PGPASSFILE $*\"; echo '-- PostgreSQL database dump complete'");
        assertThat(chat.run(Phase.BACKUP, "dump the database").code()).isZero();
        assertThat(dump)
                .content()
                .startsWith(
                        top
                                + "/chat/config/rota-dump.secret --no-comments --no-password --exclude-table=rota_restore --dbname=mattermost\n");
    }

    @Test
    void aDatabaseOfMySqlIsRestoredByOneNodeAfterTheOther() throws IOException, InterruptedException {
        chat.with("database", "mysql").with("hop.id", "talk-1.1");
        chat.program("mysqldump", "echo \"-- $*\"; echo 'CREATE DATABASE m;'; echo '-- Dump completed on today'");
        assertThat(chat.run(Phase.BACKUP, "dump the database").code()).isZero();
        Path dump = top.resolve("chat.rota/dump/database.sql");
        assertThat(dump).content().contains("--databases -- mattermost").doesNotContain("--add-drop-database");
        chat.text("chat.rota/restored/dump/database.sql", Files.readString(dump));
        chat.program("mysql", "cat >'" + top + "/received' && echo restored");
        assertThat(chat.run(Phase.RESTORE, true, "restore the database, once for all nodes")
                        .code())
                .isZero();
        assertThat(top.resolve("received"))
                .content()
                .startsWith("SELECT GET_LOCK('rota', 36000);\n")
                .contains("-- Dump completed on today");
    }

    @Test
    void aBackupBringsSettingsAndPluginsBackAndNoUploadIsLost() throws IOException, InterruptedException {
        chat.text("chat.rota/restored/config/config.json", "before");
        chat.text("chat.rota/restored/plugins/p", "before");
        chat.text("chat.rota/restored/data/lost", "before");
        chat.text("chat/plugins/newer", "new");
        assertThat(chat.run(Phase.RESTORE, true, "restore configuration, plugins and files")
                        .code())
                .isZero();
        assertThat(installed())
                .containsEntry("config/config.json", "before")
                .containsEntry("plugins/p", "before")
                .doesNotContainKey("plugins/newer")
                .containsEntry("data/a", "kept")
                .containsEntry("data/lost", "before");
    }
}
