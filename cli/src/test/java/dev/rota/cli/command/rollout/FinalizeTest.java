package dev.rota.cli.command.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.console.Input;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.Amendment;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Status;
import java.io.BufferedReader;
import java.io.StringReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code rota rollouts finalize} and {@code adopt-recipe}, and what is shown of partial and amended rollouts. */
final class FinalizeTest {
    private static final Rollout PENDING = Samples.succeeded().toBuilder()
            .setId("chat-7")
            .setFinalization("pending")
            .build();
    private static final Amendment ADOPTED = Amendment.newBuilder()
            .setKind("RECIPE_ADOPTED")
            .setBy("root")
            .setSentence("adopted recipe 1f2e: fixed start")
            .build();

    private final Harness rota = new Harness();

    @BeforeEach
    void anUpgradeIsPending() {
        rota.operator.rollout(PENDING);
        rota.operator.status(Status.newBuilder()
                .addClusters(Cluster.newBuilder().setName("chat").setFinalizePending("chat-7"))
                .build());
    }

    @AfterEach
    void close() {
        rota.close();
    }

    private void typing(String answer) {
        rota.input = new Input(new BufferedReader(new StringReader(answer + "\n")), true);
    }

    @Test
    void aConfirmedFinalizationIsStartedForThePendingUpgradeAndFollowed() {
        typing("yes");
        rota.operator.watchEnds(Samples.succeeded().toBuilder().setId("chat-8").build());

        Harness.Result result = rota.line("rollouts finalize chat");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).containsSubsequence("point of no return", "rollout chat-8 succeeded");
        assertThat(rota.operator.request(FinalizeRolloutRequest.class).getRollout())
                .isEqualTo("chat-7");
        assertThat(rota.operator.requests())
                .filteredOn(GetRolloutRequest.class::isInstance)
                .extracting(request -> ((GetRolloutRequest) request).getRollout())
                .containsExactly("chat-7", "chat-8");
    }

    @Test
    void nothingIsFinalizedWithoutConfirmation() {
        assertThat(rota.line("rollouts finalize chat").exitCode()).isEqualTo(2);
        typing("no");
        assertThat(rota.line("rollouts finalize chat --output json").exitCode()).isEqualTo(2);
        assertThat(rota.line("rollouts finalize chat").exitCode()).isEqualTo(3);
        typing("yes");
        rota.operator.rollout(PENDING.toBuilder().setFinalization("done").build());
        assertThat(rota.line("rollouts finalize chat-7").err()).contains("no pending finalize phase");

        assertThat(rota.operator.requests()).noneMatch(FinalizeRolloutRequest.class::isInstance);
    }

    @Test
    void statusAndTheLastLineNameThePendingFinalization() {
        assertThat(rota.line("status").out()).contains("not finalized: rota rollouts finalize chat-7");
        assertThat(rota.line("rollouts watch chat").lines())
                .last()
                .isEqualTo("Succeeded, but not finalized. Next: rota rollouts finalize chat-7");
    }

    @ParameterizedTest
    @CsvSource({"rota upgrade chat --to 24.02, ' Next: rota upgrade chat --to 24.02'", "'', ''"})
    void theLastLineOfAPartialRolloutNamesTheRemainingNodes(String completion, String next) {
        rota.operator.rollout(PENDING.toBuilder()
                .clearFinalization()
                .setCompletion(completion)
                .addRemaining("n3")
                .build());

        assertThat(rota.line("rollouts show chat").lines()).last().isEqualTo("Succeeded without n3." + next);
    }

    @Test
    void aSuccessAfterASkipIsMarked() {
        Rollout skipped = PENDING.toBuilder().addSkipped("the smoke gate of n3").build();
        rota.operator.rollout(skipped);
        rota.operator.rollouts(skipped);

        assertThat(rota.line("rollouts list").out()).contains("succeeded with skips");
        assertThat(rota.line("rollouts watch chat").out()).contains("succeeded with skips", "the smoke gate of n3");
    }

    @Test
    void adoptionSendsTheReasonAndShowsTheRecord() {
        rota.operator.rollout(Samples.held().toBuilder().addAmendments(ADOPTED).build());

        Harness.Result result = rota.line("rollouts adopt-recipe chat --reason", "fixed start");

        assertThat(rota.operator.request(AdoptRecipeRequest.class).getReason()).isEqualTo("fixed start");
        assertThat(result.out()).contains("fixed start (by root)", "rota rollouts retry");
        assertThat(rota.line("rollouts report chat").out()).contains("fixed start (by root)");
    }

    @Test
    void adoptionNeedsAReasonAndTheAdminRole() {
        assertThat(rota.line("rollouts adopt-recipe chat --reason", " ").exitCode())
                .isEqualTo(2);
        rota.operator.failing(io.grpc.Status.PERMISSION_DENIED, "");
        assertThat(rota.line("rollouts adopt-recipe chat --reason fixed").exitCode())
                .isEqualTo(8);
    }

    @Test
    void watchingReportsAnAmendmentOnce() {
        Rollout amended = Samples.started().toBuilder().addAmendments(ADOPTED).build();
        rota.operator.rollout(amended);
        rota.operator.watchEnds(
                amended, Samples.succeeded().toBuilder().addAmendments(ADOPTED).build());

        assertThat(rota.line("rollouts watch chat").lines())
                .filteredOn(line -> line.matches(".* plan +amended .*fixed start.*"))
                .hasSize(1);
    }
}
