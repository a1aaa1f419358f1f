package dev.rota.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.rota.cli.ModuleSamples;
import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ChangeCoordinatorRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.PatchChoice;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.RemoveReleaseRequest;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.StepDownRequest;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RequestTest {
    private final Harness rota = new Harness();

    @BeforeEach
    void everyAgentAnswers() {
        rota.operator.modules(
                ModuleSamples.modules().toBuilder().clearProblems().build());
    }

    @AfterEach
    void close() {
        rota.close();
    }

    static Stream<Arguments> requests() {
        CreatePlanRequest plan = CreatePlanRequest.newBuilder()
                .setRequestId("request-1")
                .setCluster("chat")
                .setTo("24.02")
                .build();
        return Stream.of(
                Arguments.of("status", GetStatusRequest.getDefaultInstance()),
                Arguments.of(
                        "plan chat --to 24.02 --max-unavailable 1 --retries 0 --no-canary --no-defer-finalize",
                        plan.toBuilder()
                                .setMaxUnavailable(1)
                                .setFailure(FailurePolicy.getDefaultInstance())
                                .setNoRetries(true)
                                .setNoCanary(true)
                                .setDeferFinalize(false)
                                .build()),
                Arguments.of(
                        "nodes accept n2 --reason restored",
                        AcceptNodesRequest.newBuilder()
                                .setRequestId("request-1")
                                .setSubject("n2")
                                .setReason("restored")
                                .build()),
                Arguments.of("nodes", ListNodesRequest.getDefaultInstance()),
                Arguments.of(
                        "nodes chat",
                        ListNodesRequest.newBuilder().setCluster("chat").build()),
                Arguments.of(
                        "nodes restore n2",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setRestoreNode("n2")
                                .build()),
                Arguments.of(
                        "nodes restore n2 --backup chat-7.1 --accept-loss --no-backup --stable 5s --dry-run",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setRestoreNode("n2")
                                .setRestoreBackup("chat-7.1")
                                .setAcceptLoss(true)
                                .setNoBackup(true)
                                .setGateStableMs(5000)
                                .setDryRun(true)
                                .build()),
                Arguments.of("releases list", ListReleasesRequest.getDefaultInstance()),
                Arguments.of(
                        "releases list sample",
                        ListReleasesRequest.newBuilder().setProduct("sample").build()),
                Arguments.of(
                        "releases show sample 1.1",
                        GetReleaseRequest.newBuilder()
                                .setProduct("sample")
                                .setVersion("1.1")
                                .build()),
                Arguments.of(
                        "releases withdraw sample 1.1 --reason broken",
                        WithdrawReleaseRequest.newBuilder()
                                .setRequestId("request-1")
                                .setProduct("sample")
                                .setVersion("1.1")
                                .setReason("broken")
                                .build()),
                Arguments.of(
                        "releases remove sample 1.1",
                        RemoveReleaseRequest.newBuilder()
                                .setRequestId("request-1")
                                .setProduct("sample")
                                .setVersion("1.1")
                                .build()),
                Arguments.of("plan chat --to 24.02", plan),
                Arguments.of(
                        "plan --mode full-stop --to 24.02 chat",
                        plan.toBuilder().setMode("full-stop").build()),
                Arguments.of(
                        "plan chat --to 24.02 --mode soft --stable 1m30s --gate-wait 0 --gate-retry 1h --gate-every 500ms"
                                + " --max-unavailable 2 --min-serving 3 --allow-downgrade",
                        plan.toBuilder()
                                .setMode("soft")
                                .setGateStableMs(90_000)
                                .setGateWaitMs(0)
                                .setGateRetryMs(3_600_000)
                                .setGateEveryMs(500)
                                .setMaxUnavailable(2)
                                .setMinServing(3)
                                .setAllowDowngrade(true)
                                .build()),
                Arguments.of(
                        "plan chat --to 24.02 --assume storage=mysql --assume ldap --override-notes tested --explain",
                        plan.toBuilder()
                                .putAssume("storage", "mysql")
                                .putAssume("ldap", "yes")
                                .setOverrideNotes("tested")
                                .build()),
                Arguments.of(
                        "plan chat --to 24.02 --on-failure rollback-node --retries 2 --retry-backoff 5s --again fixed",
                        plan.toBuilder()
                                .setFailure(FailurePolicy.newBuilder()
                                        .setThen("rollback-node")
                                        .setRetries(2)
                                        .setBackoffMs(5000))
                                .setAgain("fixed")
                                .build()),
                Arguments.of(
                        "plan chat --to 24.02 --max-unavailable 30% --min-serving 50% --canary 2 --pause-after canary",
                        plan.toBuilder()
                                .setMaxUnavailable(1)
                                .setMaxUnavailablePercent(30)
                                .setMinServing(1)
                                .setMinServingPercent(50)
                                .setCanaryCount(2)
                                .setPauseAfterCanary(true)
                                .build()),
                Arguments.of(
                        "plan chat --to 24.02 --max-unavailable 3 --canary n3,n1",
                        plan.toBuilder()
                                .setMaxUnavailable(3)
                                .addCanaries("n3")
                                .addCanaries("n1")
                                .build()),
                Arguments.of(
                        "plan chat --to 24.02 --dry-run",
                        plan.toBuilder().setDryRun(true).build()),
                Arguments.of(
                        "plan chat --to 24.02 --in-window sunday --at-close rollback",
                        plan.toBuilder()
                                .setInWindow("sunday")
                                .setAtClose("rollback")
                                .build()),
                Arguments.of(
                        "nodes restore n2 --in-window any",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setRestoreNode("n2")
                                .setInWindow("any")
                                .build()),
                Arguments.of(
                        "reload chat --in-window any --at-close hold",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setReload(ModuleChoice.getDefaultInstance())
                                .setInWindow("any")
                                .setAtClose("hold")
                                .build()),
                Arguments.of(
                        "restart chat --in-window any --at-close finish",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setRestart(true)
                                .setInWindow("any")
                                .setAtClose("finish")
                                .build()),
                Arguments.of(
                        "patch chat --security-only --reboot never",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setPatch(PatchChoice.newBuilder()
                                        .setReboot("never")
                                        .setSecurityOnly(true))
                                .build()),
                Arguments.of("windows", GetCalendarRequest.getDefaultInstance()),
                Arguments.of("windows list", GetCalendarRequest.getDefaultInstance()),
                Arguments.of(
                        "windows show sunday",
                        GetCalendarRequest.newBuilder().setOpenings(10).build()),
                Arguments.of(
                        "windows preview",
                        PreviewWindowsRequest.newBuilder().setCount(10).build()),
                Arguments.of(
                        "windows preview sunday --count 52 --cluster chat",
                        PreviewWindowsRequest.newBuilder()
                                .setName("sunday")
                                .setCount(52)
                                .setCluster("chat")
                                .build()),
                Arguments.of("windows remove sunday", removal("sunday")),
                Arguments.of(
                        "windows remove sunday --force",
                        removal("sunday").toBuilder().setForce(true).build()),
                Arguments.of("freezes", GetCalendarRequest.getDefaultInstance()),
                Arguments.of("freezes list", GetCalendarRequest.getDefaultInstance()),
                Arguments.of("freezes remove freeze-1", removal("freeze-1")),
                Arguments.of(
                        "plan show 9f86d0",
                        GetPlanRequest.newBuilder().setPlanId("9f86d0").build()),
                Arguments.of(
                        "apply 9f86d0",
                        ApplyPlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setPlanId("9f86d0")
                                .build()),
                Arguments.of(
                        "apply 9f86d0 --no-wait",
                        ApplyPlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setPlanId("9f86d0")
                                .setNoWait(true)
                                .build()),
                Arguments.of(
                        "restart chat --mode full-stop --dry-run",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setRestart(true)
                                .setMode("full-stop")
                                .setDryRun(true)
                                .build()),
                Arguments.of(
                        "reload chat --all-changed",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setReload(ModuleChoice.getDefaultInstance())
                                .build()),
                Arguments.of(
                        "reload chat --modules mod_muc,mod_ping --from 23.04.1 --canary 1 --on-failure hold --stable 5s",
                        CreatePlanRequest.newBuilder()
                                .setRequestId("request-1")
                                .setCluster("chat")
                                .setReload(ModuleChoice.newBuilder()
                                        .addNames("mod_muc")
                                        .addNames("mod_ping")
                                        .setRelease("23.04.1"))
                                .setCanaryCount(1)
                                .setFailure(FailurePolicy.newBuilder().setThen("hold"))
                                .setGateStableMs(5000)
                                .build()),
                Arguments.of(
                        "nodes modules n1 --changed",
                        ListModulesRequest.newBuilder()
                                .setSubject("n1")
                                .setChanged(true)
                                .build()),
                Arguments.of("rollouts list", ListRolloutsRequest.getDefaultInstance()),
                Arguments.of(
                        "rollouts list chat --active",
                        ListRolloutsRequest.newBuilder()
                                .setCluster("chat")
                                .setActiveOnly(true)
                                .build()),
                Arguments.of(
                        "rollouts show chat",
                        GetRolloutRequest.newBuilder().setRollout("chat").build()),
                Arguments.of("rollouts pause chat", control(RolloutControl.ROLLOUT_CONTROL_PAUSE)),
                Arguments.of("rollouts resume chat", control(RolloutControl.ROLLOUT_CONTROL_RESUME)),
                Arguments.of("rollouts abort chat", control(RolloutControl.ROLLOUT_CONTROL_ABORT)),
                Arguments.of("rollouts abort chat --yes", control(RolloutControl.ROLLOUT_CONTROL_ABORT)),
                Arguments.of(
                        "rollouts abort chat --force --reason dead",
                        control(RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT).toBuilder()
                                .setReason("dead")
                                .build()),
                Arguments.of("rollouts retry chat", control(RolloutControl.ROLLOUT_CONTROL_RETRY)),
                Arguments.of("rollouts rollback chat", control(RolloutControl.ROLLOUT_CONTROL_ROLLBACK)),
                Arguments.of("rollouts skip chat", control(RolloutControl.ROLLOUT_CONTROL_SKIP)),
                Arguments.of(
                        "rollouts confirm chat m1 m2",
                        control(RolloutControl.ROLLOUT_CONTROL_CONFIRM).toBuilder()
                                .addSteps("m1")
                                .addSteps("m2")
                                .build()),
                Arguments.of("rollouts confirm chat --all", control(RolloutControl.ROLLOUT_CONTROL_CONFIRM)),
                Arguments.of(
                        "why n2", ExplainRequest.newBuilder().setSubject("n2").build()));
    }

    @Test
    void whoChangesTheCoordinatorsIsInformedAboutTheFiles() {
        Result add = rota.line("coordinators add c4");
        Result remove = rota.line("coordinators remove c2");

        assertThat(rota.operator.requests())
                .containsExactly(
                        ChangeCoordinatorRequest.newBuilder()
                                .setRequestId("request-1")
                                .setName("c4")
                                .build(),
                        ChangeCoordinatorRequest.newBuilder()
                                .setRequestId("request-2")
                                .setName("c2")
                                .build());
        assertThat(add.exitCode()).isZero();
        assertThat(add.err()).startsWith("hint: ").contains("'coordinators', add c4");
        assertThat(remove.exitCode()).isZero();
        assertThat(remove.err()).contains("stop c2 permanently", "'coordinators', remove it");
    }

    @Test
    void theLeaderOfTheTermThatWasSeenStepsDown() {
        assertThat(rota.line("coordinators step-down").exitCode()).isZero();

        assertThat(rota.operator.requests())
                .contains(StepDownRequest.newBuilder()
                        .setRequestId("request-1")
                        .setTerm(7)
                        .build());
    }

    @Test
    void itIsSaidWhenNobodyTakesOver() {
        rota.operator.nobodyTakesOver();

        Result result = rota.line("coordinators step-down");

        assertThat(result.exitCode()).isEqualTo(5);
        assertThat(result.err()).contains("the leader of term 7 has stepped down, but there is no new leader yet");
    }

    @ParameterizedTest
    @MethodSource("requests")
    void asksForWhatTheCommandLineSays(String line, Message expected) {
        Result result = rota.line(line);

        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.requests()).containsExactly(expected);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void answersWithOneJsonDocumentWhenAskedTo(String line, Message expected) {
        Result result = rota.line(line, "--output", "json");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).startsWith("{\n").endsWith("}\n");
        assertThat(result.lines()).filteredOn(l -> l.equals("}")).hasSize(1);
    }

    @Test
    void logsAreReadFromTheRolloutThatTheNameMeans() {
        Result result = rota.line("logs chat --node n2 --phase leave --follow");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.request(GetRolloutRequest.class).getRollout()).isEqualTo("chat");
        assertThat(rota.operator.request(ReadLogsRequest.class))
                .isEqualTo(ReadLogsRequest.newBuilder()
                        .setRollout(Samples.ROLLOUT_ID)
                        .setNode("n2")
                        .setPhase("leave")
                        .setFollow(true)
                        .build());
        assertThat(result.out()).startsWith("12:00:12Z  n2  leave#2     asking ejabberd@n1\n");
    }

    @Test
    void logsAsJsonAreOneDocumentALine() {
        Result result = rota.line("logs chat -o json");

        assertThat(result.lines()).singleElement().asString().startsWith("{\"node\":\"n2\"");
    }

    @Test
    void everyChangeCarriesAFreshRequestId() {
        rota.line("apply 9f86d0");
        rota.line("apply 9f86d0");

        assertThat(rota.operator.requests())
                .extracting(request -> ((ApplyPlanRequest) request).getRequestId())
                .containsExactly("request-1", "request-2");
    }

    @Test
    void aConfirmationNamesStepsOrAll() {
        assertThat(rota.line("rollouts confirm chat").exitCode()).isEqualTo(2);
        Result both = rota.line("rollouts confirm chat m1 --all");
        assertThat(both.exitCode()).isEqualTo(2);
        assertThat(both.err()).contains("give either step ids or --all", "rota why chat");
        assertThat(rota.operator.requests()).isEmpty();
    }

    private static RemoveFromCalendarRequest removal(String name) {
        return RemoveFromCalendarRequest.newBuilder()
                .setRequestId("request-1")
                .setName(name)
                .build();
    }

    private static ControlRolloutRequest control(RolloutControl control) {
        return ControlRolloutRequest.newBuilder()
                .setRequestId("request-1")
                .setRollout("chat")
                .setControl(control)
                .build();
    }

    @Test
    void anIncompleteListOfBackupsExitsWith7() {
        Result result = rota.line("nodes backups");
        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(result.out()).contains("chat-7.1", "the agent of n2");
    }
}
