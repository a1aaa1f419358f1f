package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.recipe.Recipe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts by which built-in recipes load apps and plugins again, with programs in the place of the products' that answer as those do. */
class ModuleScriptsTest {
    /** Apps are lines {@code NAME VERSION} in the file {@code apps}, what the app store has in {@code store}. */
    private static final String PHP = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            [ "$1" = -r ] && exec sed 's/^[^:]*://; s/}$//; s/[^;]*;/said: &/g; y/;/\\n/'
            case "$2 $3" in
              "app:list --output=json") echo "Warning: old PHP"; echo '{"enabled":'"$(tr '\\n' ';' <apps)}" ;;
              "config:list rota") echo '{"apps":}' ;;
              "config:app:get settings") echo 0 ;;
              "config:app:get "*) echo yes ;;
              "app:getpath "*) [ -d "apps-code/$3" ] && echo "$PWD/apps-code/$3" ;;
              "app:update --showonly")
                while read -r app version; do
                  grep -q "^$app $version$" apps || echo "$app new version available: $version"
                done <store ;;
              "app:update "*)
                grep -v "^$3 " apps >rest; grep "^$3 " store >>rest; mv rest apps
                echo new >"apps-code/$3/code"; echo "$3 updated" ;;
              "app:enable "*) echo "$3 enabled" ;;
              "status "*) echo '{"installed":true}' ;;
            esac
            """;

    /** Plugins that run are in {@code statuses}, as the server would say it; uploads are noted in {@code uploads}. */
    private static final String CURL = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            grep -q 'Authorization: Bearer secret' || exit 22
            case "$*" in
              *statuses) cat statuses ;;
              *plugin=@*) echo "$*" | sed 's/.*plugin=@[^ ]*\\/\\([^ ]*\\) .*/\\1/' >>uploads ;;
              *enable) sed 's/"version":"1.0"/"version":"2.0"/' statuses >s && mv s statuses ;;
            esac
            """;

    @TempDir
    private Path top;

    private Path program(String name, String text) throws IOException {
        Path file = Files.writeString(top.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }

    private String file(String recipe, String script) throws IOException {
        Recipe loaded = Recipes.load(null).find(recipe).orElseThrow();
        return Files.writeString(
                        top.resolve(script + ".sh"),
                        Objects.requireNonNull(loaded.execution().scripts().get(script)))
                .toString();
    }

    private String run(String recipe, String script, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", file(recipe, script)));
        command.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PATH", top + ":" + builder.environment().get("PATH"));
        builder.environment().put("TOKEN", "secret");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return process.exitValue() + "\n" + output;
    }

    private static List<String> listed(String recipe, String answer) {
        Matcher found = Pattern.compile(
                        Recipes.load(null)
                                .find(recipe)
                                .orElseThrow()
                                .modules()
                                .orElseThrow()
                                .list()
                                .pattern(),
                        Pattern.MULTILINE)
                .matcher(answer);
        List<String> all = new ArrayList<>();
        while (found.find()) {
            all.add(found.group("name") + " " + found.group("loaded") + " " + found.group("installed"));
        }
        return all;
    }

    private String apps(String command, String names) throws IOException, InterruptedException {
        return run(
                "nextcloud",
                "occ",
                top + "/php",
                top.toString(),
                file("nextcloud", "apps"),
                command,
                top + "/kept",
                names,
                "");
    }

    @Test
    void anAppIsUpdatedAndItsOldCodeCanBeRestored() throws IOException, InterruptedException {
        program("php", PHP);
        Files.writeString(top.resolve("apps"), "calendar 4.1\nnotes 1.0\n");
        Files.writeString(top.resolve("store"), "calendar 4.2\n");
        Path code = Files.createDirectories(top.resolve("apps-code/calendar")).resolve("code");
        Files.writeString(code, "old\n");

        assertThat(listed("nextcloud", apps("list", ""))).containsExactly("calendar 4.1 4.2", "notes 1.0 1.0");
        assertThat(apps("check", "nosuch")).startsWith("1\n").contains("nosuch is not installed");
        assertThat(apps("prove", "calendar")).startsWith("1\n").contains("calendar is still 4.1");
        assertThat(apps("install", "calendar")).startsWith("0\n").contains("fact: module.calendar.before=4.1");
        assertThat(apps("prove", "calendar")).startsWith("0\n").contains("fact: module.calendar.after=4.2");
        assertThat(apps("install", "calendar")).startsWith("0\n");
        assertThat(code).hasContent("new");
        assertThat(apps("restore", "calendar")).startsWith("0\n");
        assertThat(code).hasContent("old");
    }

    /** Nextcloud deletes the old code first, and runs the migrations last. */
    @Test
    void anUpdateThatBrokeOffBeginsAgainWithTheOldCode() throws IOException, InterruptedException {
        String breaksOff = "if [ -e breaks ]; then rm -r breaks \"apps-code/$3\"; exit 1; fi; ";
        program("php", PHP.replace("grep -v \"^$3 \" apps >rest", breaksOff + "grep -v \"^$3 \" apps >rest"));
        Files.createFile(top.resolve("breaks"));
        Files.writeString(top.resolve("apps"), "calendar 4.1\n");
        Files.writeString(top.resolve("store"), "calendar 4.2\n");
        Path code = Files.createDirectories(top.resolve("apps-code/calendar")).resolve("code");
        Files.writeString(code, "old\n");
        assertThat(apps("install", "calendar")).startsWith("1\n").contains("calendar could not be updated");
        assertThat(code).doesNotExist();
        assertThat(apps("install", "calendar")).startsWith("0\n").contains("fact: module.calendar.before=4.1");
        assertThat(code).hasContent("new");
        Files.writeString(code, "newer than the backup\n");
        assertThat(apps("install", "calendar")).startsWith("0\n").contains("fact: module.calendar.before=4.1");
        assertThat(code).as("the database knows it already").hasContent("newer than the backup");
    }

    @Test
    void aPluginIsReplacedByTheBundleThatIsOffered() throws IOException, InterruptedException {
        program("curl", CURL);
        Files.writeString(
                top.resolve("statuses"),
                "[{\"plugin_id\":\"polls\",\"cluster_id\":\"\",\"state\":2,\"error\":\"\",\"name\":\"P\",\"version\":\"1.0\"}]");
        Path plugin = Files.createDirectories(top.resolve("new/polls"));
        Files.writeString(plugin.resolve("plugin.json"), "{\n  \"id\": \"polls\",\n  \"version\": \"2.0\"\n}\n");
        Path bundle = top.resolve("polls-2.0.tar.gz");
        assertThat(new ProcessBuilder("tar", "-czf", bundle.toString(), "-C", top + "/new", "polls")
                        .start()
                        .waitFor())
                .isZero();
        String[] arguments = {"", "http://h", top.toString(), top + "/kept", "polls", bundle.toString()};
        Map<String, String> expected = Map.of(
                "list", "plugin polls loaded=1.0 installed=1.0 offered=2.0",
                "load", "fact: module.polls.before=1.0",
                "prove", "fact: module.polls.after=2.0");
        for (String command : List.of("list", "load", "prove")) {
            arguments[0] = command;
            assertThat(run("mattermost", "plugins", arguments))
                    .startsWith("0\n")
                    .contains(Objects.requireNonNull(expected.get(command)));
        }
        assertThat(top.resolve("uploads")).hasContent("polls-2.0.tar.gz");
    }
}
