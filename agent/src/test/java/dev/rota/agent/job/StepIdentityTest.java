package dev.rota.agent.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.file.FileTrees;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepHistory;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stored result answers only the request it was produced for. */
class StepIdentityTest {
    private final Scene scene;
    private JobManager jobs;

    StepIdentityTest(@TempDir Path directory) throws IOException {
        scene = new Scene(directory, "- run: [sh, -c, 'echo ran >> " + directory.resolve("runs") + "']\n");
        jobs = scene.jobs();
    }

    @AfterEach
    void close() {
        scene.close();
    }

    private void restartAgent() throws IOException {
        jobs.close();
        jobs = scene.jobs();
        jobs.resume();
    }

    private RunStep.Builder order(String token) {
        return scene.order().toBuilder().setToken(token);
    }

    private StepResult answer(RunStep.Builder order) {
        int before = scene.results.size();
        jobs.run(order.build());
        await().until(() -> scene.results.size() > before);
        return scene.results.get(before);
    }

    @ParameterizedTest
    @CsvSource({"a,a", "'',a", "a,''", "'',''"})
    void aResendGetsTheStoredResultWhicheverReleaseSendsIt(String first, String again) throws IOException {
        StepResult result = answer(order(first));
        restartAgent();
        assertThat(answer(order(again).setTerm(2).putValues("backup.shared", "")))
                .isEqualTo(result);
        assertThat(result.getToken()).isEqualTo(first);
        assertThat(scene.lines("runs")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"a,b,false", "a,b,true", "'',b,true", "a,'',true", "'','',true"})
    void aNewRequestWithAKnownIdIsRefused(String first, String second, boolean acknowledged) throws IOException {
        answer(order(first));
        if (acknowledged) {
            jobs.acknowledge(Scene.ID);
        }
        restartAgent();
        StepResult result = answer(order(second).setTerm(2));
        assertThat(result.getOutcome()).isEqualTo(StepOutcome.STEP_OUTCOME_REFUSED);
        assertThat(result.getCode()).isEqualTo("STEP_CONFLICT");
        assertThat(result.getToken()).isEqualTo(second);
        assertThat(scene.lines("runs")).hasSize(1);
    }

    @Test
    void withoutTokensTheRequestsAreCompared() {
        answer(order(""));
        assertThat(List.of(
                        order("").setRecipeDigest("other"),
                        order("").putValues("node.member", "other"),
                        order("").setBack(true)))
                .allSatisfy(other -> assertThat(answer(other).getCode()).isEqualTo("STEP_CONFLICT"));
    }

    @Test
    void theHistoryHoldsTheStepsOfTheHighestRollout() throws IOException {
        for (String rollout : List.of("chat-9", "chat-10", "chat-2")) {
            answer(order("of " + rollout).setId(Scene.ID.toBuilder().setRolloutId(rollout)));
        }
        StepHistory before = jobs.history();
        restartAgent();
        assertThat(List.of(before, jobs.history())).allSatisfy(history -> {
            assertThat(history.getHighestRollout()).isEqualTo(10);
            assertThat(history.getStepsList())
                    .extracting(AcceptedStep::getToken)
                    .containsExactly("of chat-10");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs/eu-1.chat-207/n1.stop.1", "backups/eu-1.chat-207.3", "backups/chat-207.1.back"})
    void theNumberIsDerivedFromDirectoriesAndOutlastsThem(String name) throws IOException {
        Path directory = Files.createDirectories(scene.root.resolve("data").resolve(name));
        restartAgent();
        Files.delete(directory);
        restartAgent();
        assertThat(jobs.history().getHighestRollout()).isEqualTo(207);
    }

    @Test
    void anEmptyJobDirectoryReportsItsAge() throws IOException {
        Instant hourAgo = Instant.now().minus(Duration.ofHours(1));
        Files.setLastModifiedTime(scene.root.resolve("data/jobs"), FileTime.from(hourAgo));
        restartAgent();
        assertThat(jobs.history().getEmptyForMs()).isBetween(3_599_000, 3_900_000);
        answer(order("a"));
        assertThat(jobs.history().hasEmptyForMs()).isFalse();
    }

    @Test
    void aStepWhoseDirectoryIsRemovedUnderTheAgentIsNotRunAgain() throws IOException {
        StepResult result = answer(order("a"));
        FileTrees.delete(scene.root.resolve("data/jobs").resolve(Scene.ID.getRolloutId()));
        assertThat(answer(order("a"))).isEqualTo(result);
        jobs.acknowledge(Scene.ID);
        assertThat(jobs.open()).isEmpty();
        assertThat(scene.lines("runs")).hasSize(1);
    }

    @Test
    void aDamagedNumberIsNotGuessed() throws IOException {
        Files.writeString(scene.root.resolve("data/highest-rollout"), "many");
        assertThatThrownBy(scene::jobs).hasMessageContaining("highest-rollout does not contain a number");
    }
}
