package dev.rota.cli.command.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import dev.rota.cli.Golden;
import dev.rota.cli.ManualPacer;
import dev.rota.cli.PlanSamples;
import dev.rota.cli.Samples;
import dev.rota.cli.client.InProcess;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Rota;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalsGrpc;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.Requirement;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RehearseTest {
    private static final String PLAN = PlanSamples.softPlan().getId();
    private static final String NEXT = "b".repeat(64);
    private static final Rehearsal OUTAGE = Rehearsal.getDefaultInstance();

    private final Harness rota = new Harness();
    private final List<Message> requests = new ArrayList<>();
    /** The answers to GetRehearsal. The last one is repeated. */
    private final Deque<Rehearsal> states = new ArrayDeque<>();

    private final InProcess coordinators = new InProcess().serve("c1:1", new Operator(), new Service());
    private Plan afterwards = withRehearsal(PlanSamples.softPlan(), passed());
    private Plan first = PlanSamples.softPlan();
    private Pacer pacer = new ManualPacer();

    @AfterEach
    void close() {
        coordinators.close();
        rota.close();
    }

    private static Timestamp at(int seconds) {
        return Timestamp.newBuilder()
                .setSeconds(Samples.NOON.getEpochSecond() + seconds)
                .build();
    }

    private static Rehearsal running(String progress) {
        Rehearsal.Builder b = Rehearsal.newBuilder()
                .setId("r-5d41402abc")
                .setCluster("chat")
                .setProduct("ejabberd")
                .setNode("n1")
                .setState("running")
                .setStartedBy("ada")
                .setStartedAt(at(-120))
                .setProgress(progress);
        b.addHopsBuilder().setFrom("23.10").setTo("24.02").setSqlStatements(2);
        return b.build();
    }

    private static Rehearsal.Builder ended(String state) {
        return running("").toBuilder().setState(state).setEndedAt(at(-25));
    }

    private static Rehearsal passed() {
        Rehearsal.Builder b = ended("passed")
                .setRestored(true)
                .setBackupMs(12_000)
                .setRestoreMs(31_500)
                .addLeftOut("uploaded files")
                .addLeftOut("1 SQL statement due after the first node");
        b.getHopsBuilder(0)
                .setBegun(true)
                .setMigrated(true)
                .setMigrateMs(41_200)
                .setStarted(true)
                .setStartMs(6_300)
                .setVerified(true)
                .setSchemaCompared(true)
                .addSchemaChangesBuilder()
                .setStore("postgresql ejabberd")
                .setObject("mix_pam")
                .setChange("added");
        return b.build();
    }

    private static Rehearsal hazard() {
        Rehearsal.Builder b = passed().toBuilder();
        b.getHopsBuilder(0)
                .setSchemaChangesOmitted(3)
                .addSchemaChangesBuilder(0)
                .setStore("postgresql ejabberd")
                .setObject("archive.origin_id")
                .setChange("added as NOT NULL without a default")
                .setBreaksOldNodes(true);
        return b.build();
    }

    private static Rehearsal failed() {
        Rehearsal.Builder b = ended("failed")
                .setRestored(true)
                .setBackupMs(12_000)
                .setRestoreMs(31_500)
                .setFailedStage("migrate")
                .setCode("EXIT_STATUS")
                .setMessage("psql exited with status 3")
                .setOutputTail("ALTER TABLE\n\n\u001b[31mERROR: no such table\n");
        b.getHopsBuilder(0).setBegun(true);
        b.addHopsBuilder().setFrom("24.02").setTo("24.06");
        return b.build();
    }

    private static Plan withRehearsal(Plan plan, Rehearsal report) {
        Plan.Builder b =
                plan.toBuilder().setId(NEXT).clearPath().addPath("23.10").addPath("24.02");
        b.getRehearsalBuilder().setReport(report);
        return b.build();
    }

    private static <T> void answer(T response, StreamObserver<T> to) {
        to.onNext(response);
        to.onCompleted();
    }

    private final class Service extends RehearsalsGrpc.RehearsalsImplBase {
        @Override
        public void startRehearsal(StartRehearsalRequest q, StreamObserver<Rehearsal> to) {
            requests.add(q);
            answer(running("backup: dump"), to);
        }

        @Override
        public void getRehearsal(GetRehearsalRequest q, StreamObserver<Rehearsal> to) {
            Rehearsal next = states.size() > 1 ? states.remove() : states.element();
            if (next.equals(OUTAGE)) {
                to.onError(Status.UNAVAILABLE.asRuntimeException());
            } else {
                answer(next, to);
            }
        }

        @Override
        public void cancelRehearsal(CancelRehearsalRequest q, StreamObserver<Rehearsal> to) {
            requests.add(q);
            answer(ended("interrupted").setMessage("cancelled by ada").build(), to);
        }

        @Override
        public void overrideRehearsal(OverrideRehearsalRequest q, StreamObserver<Rehearsal> to) {
            Rehearsal.Builder b = failed().toBuilder();
            b.getOverrideBuilder().setBy("cat").setReason(q.getReason()).setAt(at(0));
            answer(b.build(), to);
        }
    }

    private final class Operator extends OperatorGrpc.OperatorImplBase {
        @Override
        public void listCoordinators(ListCoordinatorsRequest q, StreamObserver<CoordinatorList> to) {
            answer(Samples.coordinators(), to);
        }

        @Override
        public void createPlan(CreatePlanRequest q, StreamObserver<Plan> to) {
            answer(requests.isEmpty() ? first : afterwards, to);
            requests.add(q);
        }

        @Override
        public void getPlan(GetPlanRequest q, StreamObserver<Plan> to) {
            answer(afterwards, to);
        }

        @Override
        public void applyPlan(ApplyPlanRequest q, StreamObserver<Rollout> to) {
            requests.add(q);
            answer(Samples.succeeded(), to);
        }

        @Override
        public void getStatus(GetStatusRequest q, StreamObserver<dev.rota.wire.operator.v1.Status> to) {
            rota.operator.getStatus(q, to);
        }

        @Override
        public void getRelease(GetReleaseRequest q, StreamObserver<Release> to) {
            rota.operator.getRelease(q, to);
        }
    }

    @Test
    void itFollowsTheRehearsalThroughAnOutageAndPrintsTheReport() {
        states.addAll(List.of(running("backup: dump"), OUTAGE, running("migrate: psql"), passed()));

        Harness.Result result = run("rehearse " + PLAN + " --node n1");

        assertThat(result.exitCode()).isZero();
        assertThat(((StartRehearsalRequest) requests.get(0)).getNode()).isEqualTo("n1");
        Golden.check("rehearsal-passed", result.err() + result.out());
    }

    @Test
    void aFailureShowsTheOutputAndWhatToDo() {
        states.add(failed());

        Harness.Result result = run("rehearse " + PLAN);

        assertThat(result.exitCode()).isEqualTo(6);
        Golden.check("rehearsal-failed", result.out() + result.err());
    }

    @Test
    void aPassThatMakesThePlanStaleExitsWith3() {
        states.add(hazard());
        Plan.Builder stale = afterwards.toBuilder();
        stale.getRehearsalBuilder().setObstacle("the plan is stale").setObstacleCode("STALE_PLAN");
        afterwards = stale.build();

        Harness.Result result = run("rehearse " + PLAN);

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.err()).endsWith("rota: the plan is stale\n");
        Golden.check("rehearsal-hazard", result.out());
        assertThat(run("plan show " + PLAN).out()).contains("blocked      the plan is stale [STALE_PLAN]");
    }

    @Test
    void anAnswerOfNoChangesTheHeadingButNotTheStateOrTheExitCode() {
        Rehearsal.Builder b = passed().toBuilder();
        b.getHopsBuilder(0).getIntactBuilder().setVerdict("no").setCause("the new release lacks mod_mam");
        states.add(b.build());
        afterwards = withRehearsal(PlanSamples.softPlan(), b.build());

        Harness.Result result = run("rehearse " + PLAN);

        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .contains("result       found problems after", "compared     the new release lacks mod_mam")
                .doesNotContain("passed");
        assertThat(run("plan show " + PLAN).out()).contains("found problems on a copy of n1");
        assertThat(run("rehearse show chat --output json").out()).contains("\"state\": \"passed\"");
    }

    @Test
    void aPassWithoutTheRequiredEvidenceExitsWith3() {
        states.add(passed());
        afterwards = afterwards.toBuilder()
                .addRequirements(Requirement.newBuilder()
                        .setCode("REHEARSAL_REQUIRED")
                        .setSentence("it did not show that they work together"))
                .build();

        for (String command : List.of("plan chat --to 24.02 --rehearse", "rehearse " + PLAN)) {
            Harness.Result result = run(command);

            assertThat(result.exitCode()).as(command).isEqualTo(3);
            assertThat(result.err()).endsWith("rota: it did not show that they work together\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"passed, 0", "failed, 6", "refused, 3", "interrupted, 3", "something-new, 3"})
    void jsonIsOneDocumentAndOnlyAPassExitsWith0(String state, int exitCode) throws IOException {
        states.add(ended(state).build());

        Harness.Result result = run("rehearse " + PLAN + " --output json");

        Rehearsal.Builder printed = Rehearsal.newBuilder();
        JsonFormat.parser().merge(result.out(), printed);
        assertThat(printed.build()).isEqualTo(states.element());
        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(run("rehearse show chat --wait").exitCode()).isEqualTo(exitCode);
        assertThat(run("rehearse show chat").exitCode()).isZero();
    }

    @Test
    void planShowsThePlanThatWasMadeAfterTheRehearsal() {
        states.add(passed());

        Harness.Result result = run("plan chat --to 24.02 --rehearse");

        assertThat(requests).hasSize(3);
        assertThat(((CreatePlanRequest) requests.get(2)).getRequestId())
                .isNotEqualTo(((CreatePlanRequest) requests.get(0)).getRequestId());
        Golden.check("plan-rehearsed", result.out());
        assertThat(run("plan show " + NEXT + " --explain").out())
                .contains("Rehearsal r-5d41402abc", "migrated in 41.2s", "mix_pam");
    }

    @Test
    void aPlanIsNotBlamedForAnotherHop() {
        Rehearsal.Builder longer = passed().toBuilder();
        longer.addHops(hazard().getHops(0).toBuilder().setFrom("24.02").setTo("24.06"));
        afterwards = withRehearsal(PlanSamples.softPlan(), longer.build());
        assertThat(run("plan show " + NEXT).out()).contains("1 schema change, none known to break old nodes");

        afterwards = withRehearsal(PlanSamples.softPlan(), failed());
        assertThat(run("plan show " + NEXT).out()).contains("the failure concerns another hop");
    }

    @Test
    void upgradeAsksOnceAndAppliesTheNewPlan() {
        states.add(hazard());
        afterwards = withRehearsal(PlanSamples.fullStopPlan(), hazard());
        rota.input = new Input(new BufferedReader(new StringReader("y\n")), true);

        Harness.Result result = run("upgrade chat --to 24.02 --rehearse");

        assertThat(result.exitCode()).isZero();
        assertThat(result.err())
                .endsWith("the plan was soft before the rehearsal, and is full-stop now\nApply this plan? [y/N] ");
        assertThat(((ApplyPlanRequest) requests.get(3)).getPlanId()).isEqualTo(NEXT);
    }

    @ParameterizedTest
    @CsvSource({"failed, 6", "refused, 3", "interrupted, 3"})
    void upgradeAppliesNothingWithoutAPass(String state, int exitCode) {
        states.add(ended(state).build());

        assertThat(run("upgrade chat --to 24.02 --rehearse --yes").exitCode()).isEqualTo(exitCode);
        assertThat(requests).noneMatch(ApplyPlanRequest.class::isInstance);
    }

    @Test
    void ctrlCLeavesTheRehearsalRunningAndAppliesNothing() {
        pacer = new Pacer() {
            @Override
            public Duration uptime() {
                return Duration.ZERO;
            }

            @Override
            public void sleep(Duration time) throws InterruptedException {
                throw new InterruptedException();
            }
        };

        Harness.Result result = run("upgrade chat --to 24.02 --rehearse --yes");

        assertThat(result.exitCode()).isEqualTo(130);
        assertThat(result.err()).contains("continues", "rota rehearse cancel r-5d41402abc");
        assertThat(requests).last().isInstanceOf(StartRehearsalRequest.class);
    }

    @Test
    void aLongOutageEndsTheWait() {
        states.add(OUTAGE);

        Harness.Result result = run("rehearse " + PLAN);

        assertThat(result.exitCode()).isEqualTo(5);
        assertThat(result.err()).contains("the rehearsal may still run");
    }

    @Test
    void cancelAndOverrideShowTheOutcome() {
        assertThat(run("rehearse cancel chat").out()).contains("interrupted after 1m35s: cancelled by ada");
        assertThat(run("rehearse override r-5d41402abc --reason ldap").out())
                .contains("overridden   by cat at 2026-03-01 12:00:00Z: ldap");
    }

    @ParameterizedTest
    @CsvSource({
        "rehearse, missing plan",
        "rehearse override r-1, --reason",
        "plan chat --to 2 --rehearse --dry-run, omit --dry-run",
        "plan chat --rollback-of chat-1 --rehearse, only upgrades"
    })
    void mistakesSendNothing(String line, String message) {
        Harness.Result result = run(line);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(requests).isEmpty();
    }

    @Test
    void aScriptCannotRehearse(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(
                directory.resolve("night.yaml"),
                "name: night\nsteps:\n  - upgrade: {cluster: chat, to: '24.02', rehearse: true}\n");

        Harness.Result result = rota.line("run " + script);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("a script cannot rehearse").doesNotContain("unknown");
    }

    @ParameterizedTest
    @CsvSource({"unproven, y, true, true", "unproven, n, true, false", "tested, n, false, false"})
    void anUpgradeOffersToRehearseAnUnprovenHop(String evidence, String answer, boolean offered, boolean rehearsed) {
        Plan.Builder plan = first.toBuilder().clearHops();
        plan.addHopsBuilder()
                .setFrom("23.10")
                .setTo("24.02")
                .setMode("soft")
                .setSoftEvidence(evidence)
                .setRehearsable(true);
        first = plan.build();
        states.add(passed());
        rota.input = new Input(new BufferedReader(new StringReader(answer + "\nn\n")), true);

        Harness.Result result = run("upgrade chat --to 24.02");

        assertThat(result.toString().contains("Rehearse it on a copy now?"))
                .as("%s", result)
                .isEqualTo(offered);
        assertThat(requests.stream().anyMatch(StartRehearsalRequest.class::isInstance))
                .isEqualTo(rehearsed);
        assertThat(requests).noneMatch(ApplyPlanRequest.class::isInstance);
    }

    private Harness.Result run(String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Session base = rota.session(out, err);
        Session session = new Session(
                base.input(),
                base.out(),
                base.err(),
                base.terminal(),
                Map.of("ROTA_COORDINATOR", "c1:1"),
                base.home(),
                coordinators,
                base.clock(),
                pacer,
                base.requestIds(),
                base.interrupts());
        int exitCode = Rota.run(session, "1.2.3", line.split(" ", -1));
        return new Harness.Result(exitCode, out.toString(), err.toString());
    }
}
