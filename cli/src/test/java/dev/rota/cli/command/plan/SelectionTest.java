package dev.rota.cli.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.PlanSamples;
import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.NodeScope;
import dev.rota.wire.operator.v1.RunScriptRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The options {@code --nodes}, {@code --exclude} and {@code --defer-finalize}. */
final class SelectionTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan chat --to 24.02", "restart chat", "patch chat", "reload chat"})
    void theSelectionIsSent(String command) {
        rota.operator.plan(PlanSamples.softPlan().toBuilder()
                .setScope(NodeScope.newBuilder().addNodes("n1").addNodes("n2").addExclude("n3"))
                .build());

        Harness.Result result = rota.line(command, "--nodes", "n2, n1", "--exclude", "n3");

        assertThat(result.exitCode()).as(result.err()).isZero();
        CreatePlanRequest sent = rota.operator.request(CreatePlanRequest.class);
        assertThat(sent.getNodesList()).containsExactly("n2", "n1");
        assertThat(sent.getExcludeList()).containsExactly("n3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upgrade chat --to 24.02 --yes --nodes n1",
                "upgrade chat --to 24.02 --yes --defer-finalize",
                "plan chat --to 24.02 --exclude n1",
                "plan chat --rollback-of chat-7 --from-backups",
                "nodes accept chat --restored --reason image",
                "restart chat --apply --nodes n1",
                "patch chat --apply --exclude n1",
                "reload chat --apply --nodes n1"
            })
    void aPlanOfAnOlderCoordinatorIsNeitherShownNorApplied(String command) {
        rota.operator.coordinators(
                Samples.coordinators().toBuilder().setFeatureLevel(9).build());

        Harness.Result result = rota.line(command);

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).contains("older than Rota 1.3.0", "stop all of Rota");
        assertThat(result.out()).doesNotContain("rota apply");
        assertThat(rota.operator.requests()).noneMatch(ApplyPlanRequest.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restart chat --nodes= | --nodes must not be empty",
                "restart chat --nodes=, | --nodes has an empty item",
                "reload chat --exclude n1,,n2 | --exclude has an empty item",
                "patch chat --nodes n1 --nodes n1 | --nodes names n1 twice",
                "plan chat --rollback-of chat-7 --nodes n1 | cannot be used with --rollback-of",
                "plan chat --rollback-of chat-7 --defer-finalize | cannot be used with --rollback-of",
                "nodes restore n1 --exclude n2 | --exclude",
                "restart chat --defer-finalize | --defer-finalize"
            })
    void mistakesAreUsageErrors(String command, String message) {
        Harness.Result result = rota.line(command);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(rota.operator.requests()).isEmpty();
    }

    @Test
    void aScriptStepSelectsNodesAndOverridesDeferral(@TempDir Path directory) throws IOException {

        Harness.Result result =
                run(directory, "upgrade: {cluster: chat, to: 24.02, nodes: [n1, n2], defer-finalize: false}");

        assertThat(result.exitCode()).as(result.err()).isZero();
        CreatePlanRequest step = rota.operator
                .request(RunScriptRequest.class)
                .getScript()
                .getSteps(0)
                .getOperation();
        assertThat(step.getNodesList()).containsExactly("n1", "n2");
        assertThat(step.hasDeferFinalize()).isTrue();
        assertThat(step.getDeferFinalize()).isFalse();
    }

    @Test
    void aScriptWithASelectionIsNotSentToAnOlderCoordinator(@TempDir Path directory) throws IOException {
        rota.operator.coordinators(
                Samples.coordinators().toBuilder().clearFeatureLevel().build());

        assertThat(run(directory, "restart: {cluster: chat, exclude: n3}").exitCode())
                .isEqualTo(3);
        assertThat(rota.operator.requests()).noneMatch(RunScriptRequest.class::isInstance);
    }

    @Test
    void anEmptyListInAScriptDoesNotSelectAllNodes(@TempDir Path directory) throws IOException {
        Harness.Result result = run(directory, "restart: {cluster: chat, nodes: []}");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("some.yaml:3:37: nodes needs at least one name");
    }

    @Test
    void anEmptyListInAScriptExcludesNothing(@TempDir Path directory) throws IOException {
        Harness.Result result = run(directory, "restart: {cluster: chat, exclude: []}");

        assertThat(result.exitCode()).as(result.err()).isZero();
    }

    private Harness.Result run(Path directory, String step) throws IOException {
        Path script = Files.writeString(directory.resolve("some.yaml"), "name: some\nsteps:\n  - " + step + "\n");
        return rota.run("run", script.toString());
    }
}
