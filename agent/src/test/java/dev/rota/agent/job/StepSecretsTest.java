package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepSecretsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** Known secrets are global, so each test has its own. */
    private final String secret = "Zq" + UUID.randomUUID();

    @TempDir
    Path dir;

    private Scene scene(String actions) {
        Recipe recipe = RecipeLoader.load("""
                format: 1
                recipe: files
                clustered: false
                version: {detect: {run: [v], capture: '(?<version>.+)'}}
                path: {rule: direct}
                parameters: {root: {}, password: {secret: true}}
                environment: {ROOT: "${root}", PW: "${password}"}
                secrets: [{file: "${root}/db.conf", each: '^password=(?<value>.*)$'}]
                health: [{file: "${root}"}]
                installed: "${root}/current"
                phases:
                  stop:
                    do:
                """ + actions.indent(6), "files.yaml");
        return new Scene(dir, recipe, Map.of("root", dir.toString(), "password", secret));
    }

    private static StepResult run(Scene scene) throws IOException {
        try (scene) {
            scene.jobs().run(scene.order());
            return result(scene);
        }
    }

    private static StepResult result(Scene scene) {
        await().atMost(LIMIT).until(() -> !scene.results.isEmpty());
        return scene.results.get(0);
    }

    private static String output(Scene scene) {
        return scene.progress.stream().map(StepProgress::getOutput).collect(Collectors.joining());
    }

    @Test
    void aFailedCommandShowsNoPassword() throws IOException {
        Scene scene = scene("""
                - title: log in with ${password}
                  run: [sh, -c, 'echo "denied: $0"; exit 1', "--password=${password}"]
                  stdin: "${password}"
                """);

        StepResult result = run(scene);

        assertThat(result.getMessage()).startsWith("denied: --password=*** (").endsWith("=***' exited with code 1)");
        assertThat(result.getFailedAction()).isEqualTo("log in with ***");
        assertThat(result.getOutputTail()).isEqualTo(output(scene)).isEqualTo("denied: --password=***\n");
        assertThat(new JobDirectory(scene.jobPath()).result()).contains(result);
        assertThat(scene.jobPath().resolve("secrets")).doesNotExist();
        for (String file : List.of("in", "out", "out.tail", "wrapper.err")) {
            assertThat(Files.getPosixFilePermissions(scene.jobPath().resolve("a0/" + file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void shortenedMessagesAndOutputShowNoPartOfIt() throws IOException {
        Scene scene = scene("""
                - run: [sh, -c, 'yes "$PW" | head -n 9000 | tr -d "\\n"; exit 1', %s, "${password}"]
                """.formatted("x".repeat(125)));

        StepResult result = run(scene);
        String shown = result.getMessage() + result.getOutputTail() + output(scene);

        assertThat(shown).contains("***...' exited", "output cut");
        for (int i = 0; i + 6 <= secret.length(); i++) {
            assertThat(shown).doesNotContain(secret.substring(i, i + 6));
        }
    }

    @Test
    void aSecretThatArrivesInTwoPiecesIsHiddenAlsoAfterARestart() throws IOException {
        String actions = """
                - run: [sh, -c, 'printf "login %.9s" "$PW"; until [ -e $ROOT/go ]; do sleep 0.05; done; echo "${PW#?????????} Zq"']
                """.replace("${PW", "$${PW");
        try (Scene first = scene(actions)) {
            first.jobs().run(first.order());
            await().atMost(LIMIT).until(() -> !output(first).isEmpty());
            assertThat(output(first)).isEqualTo("login ");
        }
        try (Scene second = scene(actions)) {
            second.jobs().resume();
            await().atMost(LIMIT).until(() -> !output(second).isEmpty());
            Files.createFile(dir.resolve("go"));

            assertThat(result(second).getOutputTail()).contains("login *** Zq");
            assertThat(output(second)).isEqualTo("login *** Zq\n");
        }
    }

    @Test
    void aResumedStepKnowsTheSecretsThatItStartedWith() throws IOException {
        String old = "old-" + UUID.randomUUID();
        try (Scene scene = scene("- run: [echo, " + old + "]\n")) {
            new JobDirectory(scene.jobPath()).create(scene.order());
            Files.writeString(scene.jobPath().resolve("secrets"), old);

            scene.jobs().resume();

            assertThat(result(scene).getOutputTail()).endsWith("\n***\n");
        }
    }

    @Test
    void conditionsSeeTheRealOutput() throws IOException {
        StepResult result = run(scene("- {run: [printenv, PW], expect: ['^${password}$']}\n"));

        assertThat(result.getCode()).isEmpty();
        assertThat(result.getOutputTail()).doesNotContain(secret);
    }

    @Test
    void aSecretThatTheStepWritesToTheProductsFileIsRedacted() throws IOException {
        String found = "db-" + UUID.randomUUID();
        Files.writeString(dir.resolve("new.conf"), "password=" + found + "\r\npassword=ab\r\n");

        StepResult result = run(scene("- run: [sh, -c, 'cd $ROOT; cp new.conf db.conf; tail -n 3 db.conf; exit 1']\n"));

        assertThat(result.getOutputTail()).startsWith("password=***\r\n").endsWith("password=ab\r\n");
    }

    @Test
    void aPasswordThatIsPartOfAPathIsLeftAlone() throws IOException {
        Files.writeString(dir.resolve("db.conf"), "password=" + dir.getFileName());

        assertThat(run(scene("- run: [echo, \"${root}\"]\n")).getOutputTail()).contains(dir.toString());
    }

    @Test
    void aStepOfAReleasedRevisionHasItsSecretsRedacted() throws IOException {
        List<Recipe> revisions = Recipes.load(null).revisions("mattermost");
        Recipe released = RecipeLoader.load(
                Recipes.text(revisions.get(0)).replace("secret: true", "secret: false"), "earlier.yaml");
        assertThat(released.secretParameters()).isEmpty();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> configured =
                Map.of("announce", url + "/hooks/" + secret, "url", url, "root", dir.toString());
        StepTargets targets = new StepTargets(
                contexts(revisions.get(0), configured), Optional.empty(), List.of(contexts(released, configured)));
        Scene scene = new Scene(dir, released, configured);

        try (JobManager jobs =
                new JobManager(targets, new TermStore(dir), 10, new BackupStore(new DataLayout(dir), 1), scene)) {
            jobs.run(scene.order("announce").toBuilder()
                    .putValues("release.version", "9.0")
                    .putValues("cluster.name", "talk")
                    .build());

            assertThat(result(scene).getMessage()).contains("POST ***, found 404");
        } finally {
            server.stop(0);
        }
    }

    private ContextFactory contexts(Recipe recipe, Map<String, String> configured) {
        return new ContextFactory(
                "n1",
                recipe,
                configured,
                RunAs.self(),
                new DataLayout(dir),
                (sha256, offset, limit, sink) -> {},
                1 << 20,
                0,
                Clock.systemUTC());
    }
}
