package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of a recipe that adapt it to a node: {@code discover}, {@code survey}, {@code when} and {@code sql}. */
class InstallationTest {
    private static final Recipe RECIPE = RecipeLoader.load("""
            format: 1
            recipe: shop
            clustered: false
            version: {detect: {run: [echo, "1.0"], capture: '(?<version>.+)'}}
            path: {rule: direct}
            parameters:
              root: {}
              layout: {default: tree}
              home: {default: "/opt/${layout}"}
            discover: {run: [sh, "${script.show}", "${root}/found"], each: '^(?<name>\\w+)=(?<value>.*)$'}
            survey: {run: [sh, "${script.show}", "${root}/facts"], each: '^(?<name>\\w+)=(?<value>.*)$'}
            health: [{file: "${state.dir}"}]
            installed: "${home}"
            scripts:
              show: cat "$1"
              note: printf '%s\\n' "$2" >> "$1/log"
            phases:
              stop:
                do:
                  - {run: [sh, "${script.note}", "${root}", tree], when: {layout: tree}}
                  - {run: [sh, "${script.note}", "${root}", package], when: {layout: deb|rpm}}
                  - {run: [sh, "${script.note}", "${root}", "${artifact.file}"], when: {artifact.file: .+}}
            sql:
              do: [{run: [sh, -c, 'cat "$0"/*.sql >> "$1/log"', "${sql.dir}", "${root}"]}]
            """, "shop.yaml");

    private final Path root;

    InstallationTest(@TempDir Path root) {
        this.root = root;
    }

    private ContextFactory agent(Map<String, String> configured) throws IOException {
        ArtifactSource none = (sha256, offset, limit, sink) -> {
            throw new ArtifactSource.UnavailableException("there is none");
        };
        ContextFactory contexts = new ContextFactory(
                "n1", RECIPE, configured, RunAs.self(), new DataLayout(root), none, 65_536, 0, Clock.systemUTC());
        contexts.writeFiles();
        contexts.parameters().load(root);
        return contexts;
    }

    private List<String> run(String layout, UnaryOperator<RunStep.Builder> order) throws IOException {
        try (Scene scene = new Scene(root, RECIPE, Map.of("root", root.toString(), "layout", layout))) {
            scene.jobs().run(order.apply(scene.order().toBuilder()).build());
            await().until(() -> !scene.results.isEmpty());
            assertThat(scene.results.get(0).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
            return scene.lines("log");
        }
    }

    @Test
    void aDiscoveredValueReplacesTheDefaultButNotTheConfiguration() throws IOException, InterruptedException {
        Files.writeString(root.resolve("found"), "layout=deb\nroot=/elsewhere\nunknown=1\n");
        ContextFactory agent = agent(Map.of("root", root.toString()));

        assertThat(agent.discover(false)).isEmpty();

        assertThat(agent.parameters().values())
                .isEqualTo(Map.of("root", root.toString(), "layout", "deb", "home", "/opt/deb"));
    }

    @Test
    void theDiscoveryOutlivesARestartWhileTheProductIsStopped() throws IOException, InterruptedException {
        Files.writeString(root.resolve("found"), "home=/srv/Müller = a\\b\n");
        assertThat(agent(Map.of("root", root.toString())).discover(false)).isEmpty();
        Files.delete(root.resolve("found"));

        ContextFactory restarted = agent(Map.of("root", root.toString()));

        assertThat(restarted.discover(true)).get().asString().contains("exited with code 1");
        assertThat(restarted.parameters().values()).containsEntry("home", "/srv/Müller = a\\b");
    }

    @Test
    void aSlowDiscoveryOutlastsTheCallerThatStartedIt() throws IOException, InterruptedException {
        Path found = root.resolve("found");
        assertThat(new ProcessBuilder("mkfifo", found.toString()).start().waitFor())
                .isZero();
        ContextFactory agent = agent(Map.of("root", root.toString()));

        assertThat(agent.discover(false, Duration.ZERO)).isPresent();
        assertThat(agent.discover(true, Duration.ZERO)).isPresent();
        // A pipe answers only one query.
        Files.writeString(found, "layout=deb\n");

        assertThat(agent.discover(false)).isEmpty();
        assertThat(agent.parameters().values()).containsEntry("layout", "deb");
    }

    @Test
    void whatIsDiscoveredWhileTheProductExitsIsNotKept() throws IOException, InterruptedException {
        Path found = Files.writeString(root.resolve("found"), "layout=deb\n");
        ContextFactory agent = agent(Map.of("root", root.toString()));
        assertThat(agent.discover(true)).isEmpty();
        Files.delete(found);
        assertThat(new ProcessBuilder("mkfifo", found.toString()).start().waitFor())
                .isZero();
        // One query gets a wrong answer, and later ones fail.
        Process exiting =
                new ProcessBuilder("sh", "-c", "{ rm \"$0\"; echo layout=tree; } > \"$0\"", found.toString()).start();
        try {
            agent.discover(true);
        } finally {
            exiting.destroy();
        }

        assertThat(found).doesNotExist();
        assertThat(agent.parameters().values()).containsEntry("layout", "deb");
        assertThat(agent(Map.of("root", root.toString())).parameters().values()).containsEntry("layout", "deb");
        Files.writeString(found, "layout=rpm\n");
        assertThat(agent.discover(true)).isEmpty();
        assertThat(agent.parameters().values()).containsEntry("layout", "rpm");
    }

    @Test
    void aSurveyHasFactsAndWarningsOrAnError() throws IOException, InterruptedException {
        ContextFactory agent = agent(Map.of("root", root.toString()));
        assertThat(Survey.of(agent.observation()).error()).contains("exited with code 1");
        Files.writeString(root.resolve("facts"), "storage=sqlite\nwarning=one\nwarning=two\n");

        Survey survey = Survey.of(agent.observation());

        assertThat(survey.facts()).isEqualTo(Map.of("storage", "sqlite"));
        assertThat(survey.warnings()).containsExactly("one", "two");
        assertThat(survey.error()).isEmpty();
    }

    /** On a busy host, a survey takes longer than the 10 s that other queries have. */
    @Tag("core")
    @Test
    void aSlowSurveyStillAnswers() throws IOException, InterruptedException {
        Path facts = root.resolve("facts");
        assertThat(new ProcessBuilder("mkfifo", facts.toString()).start().waitFor())
                .isZero();
        Process writer =
                new ProcessBuilder("sh", "-c", "sleep 12; echo storage=sqlite > \"$0\"", facts.toString()).start();
        try {
            assertThat(Survey.of(agent(Map.of("root", root.toString())).observation()))
                    .extracting(Survey::error, Survey::facts)
                    .containsExactly("", Map.of("storage", "sqlite"));
        } finally {
            writer.destroy();
        }
    }

    @Test
    void onlyMatchingActionsRunAndTheOthersNeedNoValues() throws IOException {
        assertThat(run("rpm", order -> order)).containsExactly("package");
    }

    @Test
    void aCoordinatorCannotOverrideAParameter() throws IOException {
        assertThat(run("tree", order -> order.putValues("layout", "deb"))).containsExactly("tree");
    }

    @Test
    void anSqlStepRunsItsStatementsInsteadOfThePhase() throws IOException {
        assertThat(run("tree", order -> order.addSql("SELECT '${root}'").addSql("SELECT 2")))
                .containsExactly("SELECT '${root}'", "SELECT 2");
    }

    @Test
    void warningsBeyondTheLimitAreCounted() throws IOException, InterruptedException {
        Files.writeString(root.resolve("facts"), "warning=one\n".repeat(25));
        Survey survey = Survey.of(agent(Map.of("root", root.toString())).observation());
        assertThat(survey.warnings()).hasSize(20).endsWith("and 6 more warnings");
    }
}
