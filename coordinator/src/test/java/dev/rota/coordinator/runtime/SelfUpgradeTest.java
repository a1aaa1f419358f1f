package dev.rota.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.AddReleaseRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReleaseHeader;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.RotaHost;
import dev.rota.wire.operator.v1.SelfUpgradeChoice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelfUpgradeTest {
    private static final Identity ADMIN = new Identity.Operator("ada", Role.ADMIN);
    private static final Identity OPERATOR = new Identity.Operator("otto", Role.OPERATOR);
    private static final String ROLLOUT = "self-upgrade";

    private final Path directory;
    private RotaFleet fleet;

    SelfUpgradeTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        this.fleet = new RotaFleet(directory, "c1", "c2", "c3");
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void upgradesFollowersThenTheLeaderAfterItStepsDownThenAgents() throws Exception {
        Plan plan = plan(request());

        assertThat(plan.getHostsList())
                .extracting(h -> h.getBatch() + " " + h.getNode() + " " + h.getCoordinator() + " " + h.getVersion())
                .containsExactly(
                        "1 h2 c2 1.0.0", "2 h3 c3 1.0.0", "3 h1 c1 1.0.0", "4 n1  1.0.0", "5 n2  1.0.0", "5 n3  1.0.0");
        assertThat(plan.getBatches(1).getReversibility()).isEqualTo("irreversible");

        apply(plan);
        await(fleet::steppedDown);
        assertThat(fleet.installs).containsExactly("h2", "h3");
        fleet.elect("c2");
        awaitState("succeeded");

        assertThat(fleet.installs).containsExactly("h2", "h3", "h1", "n1", "n2", "n3");
        assertThat(fleet.steppedDown()).isFalse();
        assertThat(rollout().getGoingBack()).startsWith("not possible");
        assertThat(fleet.runtime().state().clusterFacts().recorded()).isEmpty();
        assertThat(refusal(() -> plan(request()))).startsWith("UP_TO_DATE");
    }

    @Test
    void twoAgentsOfOneHostDoNotInstallAtOnce() throws Exception {
        fleet.hosts.put("n3", "n2");
        fleet.elect("c1");

        assertThat(plan(request()).getHostsList())
                .extracting(h -> h.getBatch() + " " + h.getNode())
                .endsWith("4 n1", "5 n2", "6 n3");
    }

    @Test
    void theNodesOfOneAgentProcessHaveOneTurn() throws Exception {
        List.of("h3", "n1", "n2").forEach(node -> fleet.processes.put(node, "one"));
        List.of("n1", "n2").forEach(node -> fleet.hosted.put(node, "c3"));

        apply(plan(request()));
        await(fleet::steppedDown);
        fleet.elect("c2");
        awaitState("succeeded");

        assertThat(fleet.installs).containsExactly("h2", "h3", "h1", "n3");
        assertThat(rollout().hasMixedSince()).isFalse();
    }

    @Test
    void aCoordinatorThatLeadsSincePlanningGoesLastOfTheCoordinators() throws Exception {
        Plan plan = plan(request());
        fleet.elect("c2");

        apply(plan);
        await(fleet::steppedDown);

        assertThat(fleet.installs).containsExactly("h1", "h3");
        assertThat(rollout().getAmendments(0).getSentence())
                .isEqualTo("h2 is now the leader, so it trades turns with h1");
    }

    @Test
    void aSingleCoordinatorFinishesTheStepThatRestartedIt() throws Exception {
        fleet.close();
        fleet = new RotaFleet(directory, "c1");
        fleet.faults.put("h1", step -> {});
        Plan plan = plan(request());
        assertThat(plan.getWarningsList()).singleElement().asString().contains("with one coordinator");

        apply(plan);
        await(() -> !fleet.installs.isEmpty());
        assertThat(fleet.steppedDown()).isFalse();
        fleet.versions.put("c1", "1.0.1");
        fleet.faults.clear();
        fleet.elect("c1");

        awaitState("succeeded");
        assertThat(rollout().getNodes(0).getStepsList())
                .extracting(s -> s.getPhase() + " " + s.getAttempt())
                .containsExactly("stage 1", "install 1");
    }

    @Test
    void noCoordinatorRestartsWhileAnotherIsBehind() {
        fleet.lagging("c3");
        apply(plan(request()));

        Hold hold = awaitHold("has not caught up");

        assertThat(hold.getCode()).isEqualTo("QUORUM");
        assertThat(hold.getSentence()).contains("coordinator c3 has not caught up with the journal");
        assertThat(fleet.installs).isEmpty();
        assertThat(refusal(() -> control(ADMIN, RolloutControl.ROLLOUT_CONTROL_SKIP)))
                .contains("h2 runs a coordinator");

        fleet.lagging("");
        control(ADMIN, RolloutControl.ROLLOUT_CONTROL_RETRY);
        await(fleet::steppedDown);
        assertThat(fleet.installs).containsExactly("h2", "h3");
    }

    @Test
    void aVersionThatDoesNotStartStopsAtTheFirstHostAndOffersNoRollback() {
        fleet.faults.put("h2", step -> {
            fleet.install(step);
            fleet.stop("c2");
        });
        apply(plan(request()));

        Hold hold = awaitHold("is not connected");

        assertThat(hold.getSentence())
                .contains("coordinator c2 is not connected; see 'journalctl -u rota-coordinator' on h2");
        assertThat(hold.getAnswersList()).extracting(Answer::getName).containsExactly("retry", "abort");
        assertThat(refusal(() -> control(ADMIN, RolloutControl.ROLLOUT_CONTROL_ROLLBACK)))
                .startsWith("NO_WAY_BACK");
        assertThat(fleet.installs).containsExactly("h2");
        assertThat(fleet.api()
                        .status()
                        .getStatus(ADMIN, GetStatusRequest.getDefaultInstance())
                        .join()
                        .getClustersList())
                .extracting(c -> c.getName() + " " + c.getActiveRolloutState())
                .contains("self-upgrade held");
        assertThat(fleet.api()
                        .doctor()
                        .diagnose(ADMIN, DiagnoseRequest.getDefaultInstance(), Duration.ZERO)
                        .join()
                        .getProblemsList())
                .anyMatch(problem -> problem.getSentence().startsWith("rollout self-upgrade-1 is held"));
    }

    @Test
    void aSuccessfulStepIsNotEnoughWhileTheOldProgramsRun() {
        fleet.faults.put("h2", fleet::succeed);
        apply(plan(request()));

        assertThat(awaitHold("runs 1.0.0").getEvidenceList())
                .contains("the agent of h2 runs 1.0.0, not 1.0.1", "coordinator c2 runs 1.0.0, not 1.0.1");
    }

    @Test
    void anAgentThatIsGoneCanBeSkippedAndUpgradedByALaterPlan() throws Exception {
        Stream.of("h1", "h2", "h3", "c1", "c2", "c3").forEach(name -> fleet.versions.put(name, "1.0.1"));
        fleet.elect("c1");
        fleet.faults.put("n1", step -> {
            fleet.disconnect("n2");
            fleet.install(step);
        });
        apply(plan(request()));
        assertThat(awaitHold("n2 is not connected").getCode()).isEqualTo("AGENT_SILENT");

        control(ADMIN, RolloutControl.ROLLOUT_CONTROL_SKIP);
        awaitState("succeeded");
        assertThat(rollout().getRemainingList()).containsExactly("n2");

        fleet.connect("n2");
        assertThat(plan(request()).getHostsList()).extracting(RotaHost::getNode).containsExactly("n2");
    }

    @Test
    void refusesWhatItCannotUpgradeAndSaysWhatToDo() {
        assertThat(refusal(() -> plan(request().setTo("0.9")))).startsWith("DOWNGRADE: coordinator c1 runs 1.0.0");
        assertThat(refusal(() -> plan(request().setTo("1.0.2")))).startsWith("NO_RELEASE");
        assertThat(refusal(() -> plan(request().addExclude("n9")))).startsWith("SELECTION: there is no node 'n9'");
        assertThat(refusal(() -> plan(request().setCanaryCount(1)))).contains("takes only a version");
        assertThat(refusal(() -> plan(request()
                        .setTo("1.0.2")
                        .setSelfUpgrade(SelfUpgradeChoice.newBuilder().addPlatforms("deb arm64")))))
                .startsWith("BAD_ARTIFACT: h1 needs a package for deb amd64, but those given are for deb arm64");
        assertThat(refusal(() -> plan(request().addExclude("h3"))))
                .startsWith("UNSUPPORTED_INSTALLATION: coordinator c3 must be upgraded before the agents");

        fleet.hosted.put("n1", "c2");
        assertThat(refusal(() -> plan(request()))).contains("h2 and n1 each run a coordinator c2");
        fleet.hosted.remove("n1");

        fleet.obstacles.put("n2", "the agent does not run as root");
        assertThat(refusal(() -> plan(request())))
                .contains("on n2: the agent does not run as root; leave it out with --exclude n2");
        fleet.disconnect("n3");
        assertThat(refusal(() -> plan(request().addExclude("n2")))).startsWith("NODE_SILENT: the agent of n3");
        assertThat(plan(request().addExclude("n2").addExclude("n3")).getScope().getLeftOutList())
                .containsExactly("n2", "n3");

        fleet.stop("c2");
        assertThat(refusal(() -> plan(request()))).startsWith("NOT_CONNECTED: coordinator c2 is not connected");
    }

    @Test
    void aCoordinatorThatWasUpgradedManuallyNeedsNoAgent() {
        fleet.hosted.remove("h3");
        fleet.versions.put("c3", "1.0.1");

        assertThat(plan(request()).getHostsList())
                .extracting(RotaHost::getNode)
                .containsExactly("h2", "h1", "h3", "n1", "n2", "n3");
    }

    @Test
    void aPlanIsStaleOnceAnAgentRunsAnotherVersion() {
        Plan plan = plan(request());
        fleet.versions.put("h2", "1.1.0");
        fleet.connect("h2");

        assertThat(refusal(() -> apply(plan))).startsWith("STALE_PLAN").contains("h2 now runs 1.1.0");
    }

    @Test
    void onlyAdminsUploadPlanApplyAndControl() {
        assertThat(refusal(() ->
                        fleet.api().plans().create(OPERATOR, request().build()).join()))
                .contains("the role admin is needed");
        assertThatThrownBy(() -> fleet.api()
                        .releases()
                        .add(OPERATOR)
                        .accept(AddReleaseRequest.newBuilder()
                                .setHeader(ReleaseHeader.newBuilder()
                                        .setRequestId("upload")
                                        .setProduct("rota")
                                        .setVersion("1.0.2"))
                                .build()))
                .hasMessageContaining("the role admin is needed");
        Plan plan = plan(request());
        assertThat(refusal(() -> apply(OPERATOR, plan))).contains("the role admin is needed");
        apply(plan);
        assertThat(refusal(() -> control(OPERATOR, RolloutControl.ROLLOUT_CONTROL_ABORT)))
                .contains("the role admin is needed");
        assertThat(refusal(() -> plan(request().clearSelfUpgrade().setCluster("control"))))
                .startsWith("RECIPE_UNFIT: cluster control runs only Rota");
    }

    @Test
    void needsApprovalIfAnyClusterDoes() throws Exception {
        fleet.settings.put(
                "chat",
                new ClusterChecks(
                        Optional.empty(),
                        List.of(),
                        false,
                        PlanDefaults.NONE,
                        true,
                        ReviewRule.OPTIONAL,
                        Optional.empty(),
                        false));
        fleet.elect("c1");
        Plan plan = plan(request());

        assertThat(plan.getApproval().getRequired()).isTrue();
        assertThat(refusal(() -> apply(plan))).contains("requires approval");
    }

    @Test
    void excludesTheRolloutsOfProductsInBothDirections() {
        Plan wire = plan(request());
        var self = Objects.requireNonNull(fleet.runtime().state().plans().get(wire.getId()));
        Situation shop = Situation.of("sample", "1.0", "2.0", "n1", "n2", "n3");
        Drive product = Drive.of(shop);

        product.apply(new Entry.PlanMade("", self));
        product.apply(new Entry.RolloutStarted(
                "", "self-upgrade-2", self.id(), "ada", product.now(), List.of(), CalendarAdmission.FREE));
        assertThat(product.rejection()).isEqualTo("CLUSTER_BUSY");

        apply(wire);
        Drive rota = Drive.at(fleet.runtime().state(), product.now());
        rota.apply(new Entry.PlanMade("", product.rollout().plan()));
        assertThat(rota.apply(new Entry.RolloutStarted(
                        "",
                        "chat-2",
                        product.rollout().plan().id(),
                        "ada",
                        rota.now(),
                        List.of(),
                        CalendarAdmission.FREE)))
                .asString()
                .contains("CLUSTER_BUSY", "Rota is upgrading itself: rollout self-upgrade-1 is running");
    }

    private static CreatePlanRequest.Builder request() {
        return CreatePlanRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTo("1.0.1")
                .setSelfUpgrade(SelfUpgradeChoice.getDefaultInstance());
    }

    private Plan plan(CreatePlanRequest.Builder request) {
        return fleet.api().plans().create(ADMIN, request.build()).join();
    }

    private void apply(Plan plan) {
        apply(ADMIN, plan);
    }

    private void apply(Identity caller, Plan plan) {
        ApplyPlanRequest request = ApplyPlanRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setPlanId(plan.getId())
                .build();
        fleet.api().rollouts().apply(caller, request).join();
    }

    private void control(Identity caller, RolloutControl control) {
        ControlRolloutRequest request = ControlRolloutRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setRollout(ROLLOUT)
                .setControl(control)
                .build();
        fleet.api().rollouts().control(caller, request).join();
    }

    private Rollout rollout() {
        return fleet.api()
                .rollouts()
                .get(ADMIN, GetRolloutRequest.newBuilder().setRollout(ROLLOUT).build())
                .join();
    }

    private void awaitState(String state) {
        await(() -> rollout().getState().equals(state));
    }

    /** Waits until a gate reports the problem, and lets its time run out. */
    private Hold awaitHold(String problem) {
        await(() ->
                rollout().getNodesList().stream().anyMatch(n -> n.getDetail().contains(problem)));
        fleet.pass(Duration.ofMinutes(3));
        awaitState("held");
        return rollout().getHold();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    /** The code and message of the refusal. */
    private static String refusal(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown).hasCauseInstanceOf(Refusal.class);
        Refusal refusal = (Refusal) Objects.requireNonNull(thrown.getCause());
        return refusal.code() + ": " + refusal.getMessage();
    }
}
