package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Digest;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.ListModules;
import dev.rota.wire.agent.v1.Module;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Modules of a product that is a few files: {@code running} and {@code files} have a line for each with its digest. */
class ModuleListerTest {
    private static final String SECTION = """
            modules:
              list:
                run: [sh, "${script.list}", "${module.names}", "${artifact.file}"]
                each: '^(?<name>\\w+) (?<loaded>\\w*) (?<installed>\\w*) (?<offered>\\w*) (?<listed>\\w*)$'
              phases:
                install: {do: [{fetch: artifact}, {run: [cp, "${root}/next", "${root}/files"]}]}
                reload: {do: [{run: [sh, -c, 'cp "$ROOT/files" "$ROOT/running" && echo "fact: module.a.after=2"']}]}
                verify: {do: [{run: [cmp, "${root}/files", "${root}/running"]}]}
              rollback:
                install: {do: [{run: [cp, "${root}/running", "${root}/files"]}]}
            scripts:
              list: |
                echo "problem: b has no debug information"
                while read -r name digest; do
                  echo "$name $(sed -n "s/^$name //p" "$ROOT/running") $digest $(cat "${2:-/dev/null}") yes"
                done <"$ROOT/files"
            """;

    @TempDir
    private Path dir;

    private Scene scene;

    @BeforeEach
    void product() throws IOException {
        Files.writeString(dir.resolve("running"), "a 1\nb 1\n");
        Files.writeString(dir.resolve("files"), "a 1\nb 1\n");
        Files.writeString(dir.resolve("next"), "a 2\nb 1\n");
        scene = Scene.withModules(dir, SECTION);
    }

    @AfterEach
    void stop() {
        scene.close();
    }

    private static ListModules.Builder request() {
        return ListModules.newBuilder().setRequestId(7);
    }

    @Test
    void saysWhatRunsWhatIsInstalledAndWhatCouldNotBeFoundOut() throws IOException, InterruptedException {
        Files.writeString(dir.resolve("files"), "b 3\na 1\n");
        ModuleList list = scene.jobs().modules().list(request().build());
        assertThat(list.getRequestId()).isEqualTo(7);
        assertThat(list.getCode()).isEmpty();
        assertThat(list.getProblemsList()).containsExactly("b has no debug information");
        assertThat(list.getModulesList())
                .containsExactly(
                        Module.newBuilder()
                                .setName("a")
                                .setLoaded("1")
                                .setInstalled("1")
                                .setChange("none")
                                .setListed(true)
                                .build(),
                        Module.newBuilder()
                                .setName("b")
                                .setLoaded("1")
                                .setInstalled("3")
                                .setChange("code")
                                .setListed(true)
                                .build());
    }

    @Test
    void fetchesWhatIsOfferedAndComparesWithIt() throws IOException, InterruptedException {
        byte[] offered = "9".getBytes(StandardCharsets.UTF_8);
        scene.source = (sha256, offset, limit, sink) ->
                sink.accept(ByteString.copyFrom(offered).asReadOnlyByteBuffer());
        Artifact artifact = Artifact.newBuilder()
                .setSha256(Digest.sha256(offered))
                .setSizeBytes(1)
                .setFileName("m.tar.gz")
                .build();
        ModuleList list = scene.jobs()
                .modules()
                .list(request().addNames("b").setOffered(artifact).build());
        assertThat(list.getModulesList()).singleElement().satisfies(m -> {
            assertThat(m.getName()).isEqualTo("b");
            assertThat(m.getOffered()).isEqualTo("9");
            assertThat(m.getChange()).isEqualTo("code");
        });
    }

    @Test
    void anArtifactThatNobodyHasIsUnknown() throws IOException, InterruptedException {
        scene.source = (sha256, offset, limit, sink) -> {
            throw new ActionFailure(StepCode.NO_ARTIFACT, "there is none");
        };
        Artifact artifact = Artifact.newBuilder()
                .setSha256("ab".repeat(32))
                .setSizeBytes(1)
                .setFileName("m.tar.gz")
                .build();
        ModuleList list =
                scene.jobs().modules().list(request().setOffered(artifact).build());
        assertThat(list.getCode()).isEqualTo("ARTIFACT_UNKNOWN");
    }

    @Test
    void aProductThatDoesNotAnswerIsNoEmptyList() throws IOException, InterruptedException {
        Files.delete(dir.resolve("files"));
        ModuleList list = scene.jobs().modules().list(request().build());
        assertThat(list.getCode()).isEqualTo("NOT_PROVEN");
        assertThat(list.getProblemsList()).singleElement().asString().contains("cannot query the modules");
    }

    @Test
    void aRecipeWithoutModulesSaysSo() throws IOException, InterruptedException {
        try (Scene plain = new Scene(dir.resolve("plain"), "- run: [\"true\"]\n")) {
            assertThat(plain.jobs().modules().list(request().build()).getCode()).isEqualTo("NO_MODULES");
        }
    }

    private RunStep order(String phase, boolean back) {
        return scene.order(phase).toBuilder()
                .setId(StepId.newBuilder(Scene.ID).setPhase(phase).setAttempt(back ? 2 : 1))
                .setModules(true)
                .setBack(back)
                .putValues("module.names", "a b")
                .build();
    }

    private StepResult execute(JobManager jobs, RunStep order) {
        scene.results.clear();
        jobs.run(order);
        await().atMost(Duration.ofSeconds(30)).until(() -> !scene.results.isEmpty());
        return scene.results.get(0);
    }

    @Test
    void stepsAreThoseOfTheSectionAndNamesStandUntilTheyAreProven() throws IOException {
        JobManager jobs = scene.jobs();
        assertThat(execute(jobs, order("install", false)).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(jobs.stale().names()).containsExactly("a", "b");
        assertThat(scene.jobs().stale().names()).as("of the next process").containsExactly("a", "b");

        StepResult reloaded = execute(jobs, order("reload", false));
        assertThat(reloaded.getFactsMap()).containsEntry("module.a.after", "2");
        assertThat(jobs.stale().names()).containsExactly("a", "b");
        assertThat(execute(jobs, order("verify", false)).getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_DONE);
        assertThat(jobs.stale().names()).isEmpty();
    }

    @Test
    void theRollbackIsTheSectionsOwn() throws IOException {
        JobManager jobs = scene.jobs();
        execute(jobs, order("install", false));
        execute(jobs, order("install", true));
        assertThat(scene.lines("files")).containsExactly("a 1", "b 1");
        assertThat(execute(jobs, order("stop", false)).getCode()).isEqualTo("NO_PHASE");
    }

    @Test
    void aStepWithoutNamesIsRefused() throws IOException {
        RunStep order = order("install", false).toBuilder().clearValues().build();
        assertThat(execute(scene.jobs(), order).getCode()).isEqualTo("BAD_REQUEST");
        assertThat(scene.lines("files")).containsExactly("a 1", "b 1");
    }
}
