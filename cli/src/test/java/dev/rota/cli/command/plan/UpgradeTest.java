package dev.rota.cli.command.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.PlanSamples;
import dev.rota.cli.RecordingOperator;
import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.cli.command.catalogue.FileDigest;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.view.IdFormat;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.NoteFile;
import dev.rota.wire.operator.v1.NotesHeader;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.ReleaseSourcesGrpc;
import dev.rota.wire.operator.v1.Rollout;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeTest {
    private static final String UPGRADE = "upgrade chat --to 24.02";
    private static final String PLAN = PlanSamples.softPlan().getId();

    private final Harness rota = new Harness(new ReleaseSourcesGrpc.ReleaseSourcesImplBase() {
        @Override
        public void fetchRelease(FetchReleaseRequest request, StreamObserver<FetchedRelease> to) {
            to.onError(RecordingOperator.refusal(Status.NOT_FOUND.withDescription("no source has it"), "NO_RELEASE"));
        }
    });

    @TempDir
    Path directory = Path.of("");

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void addsTheReleaseShowsThePlanAsksAppliesAndFollows() throws IOException {
        rota.operator.release(Optional.empty());
        succeeds();
        type("yes\n");

        Result result = rota.line(UPGRADE + " --file " + artifact() + " --notes " + notes());

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEqualTo("Apply this plan? [y/N] ");
        assertThat(sent())
                .containsSubsequence(
                        ReleaseHeader.class, NotesHeader.class, CreatePlanRequest.class, ApplyPlanRequest.class);
        ReleaseHeader header = rota.operator.request(ReleaseHeader.class);
        assertThat(header.getProduct()).isEqualTo("ejabberd");
        assertThat(header.getVersion()).isEqualTo("24.02");
        assertThat(rota.operator.request(NoteFile.class).getPath()).isEqualTo("24.02/upgrade.md");
        assertThat(rota.operator.request(ApplyPlanRequest.class).getPlanId()).isEqualTo(PLAN);
        succeeds();
        assertThat(result.out())
                .isEqualTo(withoutCommands(rota.line("plan chat --to 24.02"))
                        + rota.line("apply --wait " + PLAN).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", "Y\n", " YES \r\n"})
    void yesApplies(String answer) {
        succeeds();
        type(answer);

        assertThat(rota.line(UPGRADE).exitCode()).isZero();
        assertThat(sent()).contains(ApplyPlanRequest.class).doesNotContain(ReleaseHeader.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "n\n", "no\nyes\n", "ye\n", "yes please\n"})
    void anyOtherAnswerAppliesNothing(String answer) {
        type(answer);

        Result result = rota.line(UPGRADE);

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).contains("not applied").endsWith("rota apply " + IdFormat.shown(PLAN) + " --wait\n");
        assertThat(sent()).doesNotContain(ApplyPlanRequest.class);
    }

    @Test
    void ctrlCAtThePromptAppliesNothing() {
        AtomicReference<Thread> guarded = new AtomicReference<>();
        CountDownLatch ended = new CountDownLatch(1);
        rota.interrupts = work -> {
            guarded.set(Thread.currentThread());
            return work.get();
        };
        BufferedReader blocking = new BufferedReader(new StringReader("")) {
            @Override
            public String readLine() throws IOException {
                Optional.ofNullable(guarded.get()).orElseThrow().interrupt();
                try {
                    ended.await();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
                return "yes";
            }
        };
        rota.input = new Input(blocking, true);

        Result result = rota.line(UPGRADE);
        ended.countDown();

        assertThat(result.exitCode()).isEqualTo(130);
        assertThat(result.err()).contains("[y/N] \nrota: the plan was not applied");
        assertThat(sent()).doesNotContain(ApplyPlanRequest.class);
    }

    @Test
    void aPipeCannotConfirm() throws IOException {
        rota.input = new Input(new BufferedReader(new StringReader("yes\n")), false);

        Result result = rota.line(UPGRADE + " --file " + artifact());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("standard input is not a terminal", "--yes");
        assertThat(sent()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "upgrade | name one cluster",
                "upgrade chat --all | name one cluster",
                "upgrade --all --to 2 | --all cannot",
                "upgrade --all --again why | --all cannot",
                "upgrade chat --to= | --to must not be empty",
                "upgrade chat --to 2 --output json | --output json needs --yes",
                "upgrade chat --to 2 --retries 99 | --retries must be",
                "upgrade chat --to 2 --file missing.tar | does not exist",
                "upgrade chat --to 2 --notes missing.md | does not exist",
                "upgrade chat --to 2 --file a --package a=1 | mutually exclusive",
                "upgrade chat --to 2 --url http://127.0.0.1/a | --url needs --sha256",
                "upgrade chat --to 2 --sha256 0000000000000000000000000000000000000000000000000000000000000000"
                        + " | --sha256 applies to",
                "upgrade chat --to 2 --rollback-of chat-7 | unknown option"
            })
    void usageErrorsSendNothing(String line, String message) {
        type("yes\n");

        Result result = rota.line(line);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(sent()).isEmpty();
    }

    @Test
    void jsonIsThatOfApply() {
        succeeds();
        succeeds();

        Result result = rota.line(UPGRADE + " --yes --package ejabberd=24.02 --output json");

        assertThat(result).isEqualTo(rota.line("apply --wait --output json " + PLAN));
        assertThat(result.out()).startsWith("{");
    }

    @ParameterizedTest
    @CsvSource({"'', y y y, 0, 2", "'', y y n, 7, 1", "'', y, 7, 0", "--yes, y y y, 7, 0"})
    void eachManualStepNeedsItsOwnYes(String option, String answers, int exit, int confirmed) {
        Rollout.Builder held = Samples.held().toBuilder();
        held.getHoldBuilder().setCode("MANUAL_STEP").addSteps("m1").addSteps("m2");
        rota.operator.rollout(held.build());
        rota.operator.controlled(Samples.running());
        succeeds();
        type(answers.replace(' ', '\n') + "\n");

        Result result = rota.line((UPGRADE + " " + option).strip());

        assertThat(result.exitCode()).isEqualTo(exit);
        assertThat(result.err().contains("the rollout stays held")).isEqualTo(exit != 0 && option.isEmpty());
        assertThat(sent()).filteredOn(ControlRolloutRequest.class::equals).hasSize(confirmed);
    }

    @Test
    void aManualStepIsShownOnceAboveItsQuestion() {
        ManualStep step = ManualStep.newBuilder()
                .setId("m1")
                .setWhen("before-start")
                .setTitle("check the configuration: Add the ... [only if you use LDAP]")
                .addLines("Add the option:")
                .addLines("  tls: true")
                .build();
        ManualStep late = ManualStep.newBuilder()
                .setId("m2")
                .setWhen("stopped")
                .setTitle("move the spool")
                .build();
        rota.operator.plan(PlanSamples.softPlan().toBuilder()
                .clearManual()
                .addManual(step)
                .addManual(late)
                .build());
        Rollout.Builder held = Samples.held().toBuilder();
        held.getHoldBuilder().setCode("MANUAL_STEP").addSteps("m1").addTask("Add the option:");
        rota.operator.rollout(held.build());
        rota.operator.watchStays(held.build());
        type("y\nn\n");

        Result result = rota.line(UPGRADE);

        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(result.out())
                .containsOnlyOnce("Add the")
                .contains("move the spool", "[only if you use LDAP]")
                .endsWith("      tls: true\n");
    }

    @Test
    void aHoldExitsWith7() {
        rota.operator.watchStays(Samples.held());

        assertThat(rota.line(UPGRADE + " --yes").exitCode()).isEqualTo(7);
    }

    @Test
    void planningOptionsAreThoseOfPlan() {
        String options = " --mode soft --canary n3 --in-window sunday --assume a=b --retries 2 --stable 1m --explain";
        type("no\n");

        Result result = rota.line(UPGRADE + options);

        try (Harness plan = new Harness()) {
            assertThat(result.out()).isEqualTo(withoutCommands(plan.line("plan chat --to 24.02" + options)));
            assertThat(rota.operator.request(CreatePlanRequest.class))
                    .isEqualTo(plan.operator.request(CreatePlanRequest.class));
        }
    }

    @Test
    void anUnknownClusterFailsBeforeTheUpload() throws IOException {
        Result result = rota.line("upgrade chta --to 24.02 --yes --file " + artifact());

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.err()).contains("unknown cluster 'chta'");
        assertThat(sent()).containsExactly(GetStatusRequest.class);
    }

    @Test
    void withoutALeaderAClusterIsNotCalledUnknown() {
        rota.operator.status(
                Samples.status().toBuilder().clearClusters().setMayBeOld(true).build());

        assertThat(rota.line(UPGRADE + " --yes").exitCode()).isEqualTo(5);
    }

    @Test
    void withoutAnArtifactTheReleaseMustExist() throws IOException {
        rota.operator.release(Optional.empty());

        Result result = rota.line(UPGRADE + " --yes --notes " + notes());

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.err()).contains("[NO_RELEASE]", "give --file, --package, --image or --url");
        assertThat(sent()).containsExactly(GetStatusRequest.class, ListNodesRequest.class);
    }

    @Test
    void theSameArtifactIsNotUploadedAgain() throws IOException {
        Path file = artifact();
        rota.operator.release(Optional.of(Samples.release().toBuilder()
                .setSha256(FileDigest.read(file, bytes -> {}).sha256())
                .build()));
        succeeds();

        assertThat(rota.line(UPGRADE + " --yes --file " + file).exitCode()).isZero();
        assertThat(sent()).contains(ApplyPlanRequest.class).doesNotContain(ReleaseHeader.class);
    }

    @Test
    void anotherArtifactForTheVersionIsRefused() throws IOException {
        rota.operator.failingUploads(Status.ALREADY_EXISTS.withDescription("it differs"), "RELEASE_EXISTS");

        Result result = rota.line(UPGRADE + " --yes --file " + artifact());

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).contains("[RELEASE_EXISTS]", "omit --file", "rota releases remove ejabberd 24.02");
        assertThat(sent()).doesNotContain(CreatePlanRequest.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"patch chat", "restart chat", "reload chat", "nodes restore n2", "restart chat --apply"})
    void otherPlanningCommandsExplainToo(String line) {
        succeeds();
        String explained = withoutCommands(rota.line("plan chat --to 24.02 --explain"));

        assertThat(rota.line(line + " --explain").out()).startsWith(explained);
    }

    private static String withoutCommands(Result plan) {
        return plan.out().replaceAll("(?m)^(Details|Apply): .*\n", "");
    }

    private void type(String text) {
        rota.input = new Input(new BufferedReader(new StringReader(text)), true);
    }

    private void succeeds() {
        rota.operator.watchEnds(Samples.running(), Samples.succeeded());
    }

    private List<Class<?>> sent() {
        return rota.operator.requests().stream().<Class<?>>map(Object::getClass).toList();
    }

    private Path artifact() throws IOException {
        return Files.writeString(directory.resolve("ejabberd.tar.gz"), "artifact");
    }

    private Path notes() throws IOException {
        return Files.writeString(directory.resolve("upgrade.md"), "# 24.02");
    }
}
