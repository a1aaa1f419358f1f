package dev.rota.coordinator.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.StoredPlans;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Patch.Reboot;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Patches;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchPlannerTest {
    private static final OperationRequest.Patch ALL = OperationRequest.Patch.PLAIN;

    private static Patches shop(String... nodes) {
        return Patches.of(Situation.of("shop", "23.04", "23.04", nodes));
    }

    private static PlanResult.Refused refused(PlanResult result) {
        assertThat(result).isInstanceOf(PlanResult.Refused.class);
        return (PlanResult.Refused) result;
    }

    private static List<String> lines(Plan plan) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream()
                        .map(l -> l.node() + " "
                                + String.join(
                                        " ",
                                        l.steps().stream()
                                                .map(Plan.PlannedStep::title)
                                                .toList())))
                .toList();
    }

    @Test
    void packagesAreInstalledWhileTheProductIsStopped() {
        Plan plan = shop("n1", "n2").plan(ALL);

        StoredPlans.assertOperation(plan, "patch");
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(plan.to()).isEqualTo(plan.from());
        assertThat(lines(plan))
                .containsExactly(
                        "n1 stage check",
                        "n2 stage check",
                        "n1 backup drain leave stop install start join verify undrain",
                        "n2 backup drain leave stop install start join verify undrain",
                        "n1 undo stage",
                        "n2 undo stage");
        assertThat(plan.patch().orElseThrow().wanted("n1")).isEqualTo("kernel=6.2 tls=3.1");
        assertThat(plan.bySystem(Phase.INSTALL, false)).isTrue();
        assertThat(plan.bySystem(Phase.STAGE, true)).isTrue();
        assertThat(plan.bySystem(Phase.CHECK, false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "shop-server, 23.04-1, 24.12-3~bpo12+1, false",
        "shop, 1:23.04+dfsg-1, 1:23.04.1-1, false",
        "shop, 23.04-1, removed, false",
        "shop, '', 24.12-1, false",
        "shop, 23.04-1, 23.04-1+deb12u1, true",
        "shop-plugin, 0.4-1, 0.5-1, true",
        "unrelated, 23.04-1, 24.12-1, true",
    })
    void theProductsPackagesKeepTheirRelease(String name, String installed, String offered, boolean updated) {
        Patches s = shop("n1", "n2");
        s.packages()
                .put(
                        "n1",
                        Patches.seen(
                                Patches.pack(name, installed, offered, Change.CODE, "security"),
                                Patches.pack("tls", "3.0", "3.1", Change.CODE, "")));

        Plan plan = s.plan(ALL);

        assertThat(plan.patch().orElseThrow().wanted("n1"))
                .isEqualTo((updated ? name + "=" + offered + " " : "") + "tls=3.1");
        assertThat(plan.evidence().warnings())
                .filteredOn(w -> w.startsWith("n1: " + name + " is kept at 23.04") && w.contains("'rota upgrade "))
                .hasSize(updated ? 0 : 1);
    }

    @Test
    void packagesThatAreNamedAfterTheParameterKeepTheirRelease() {
        Patches s = Patches.of(Situation.of("patroni", "17.4", "17.4", "n1", "n2"));
        s.packages()
                .replaceAll((node, list) -> Patches.seen(
                        Patches.pack("postgresql-17", "17.4-1", "17.5-1", Change.CODE, ""),
                        Patches.pack("postgresql-client-17", "17.4-1", "17.5-1", Change.CODE, ""),
                        Patches.pack("postgresql-common", "278", "279", Change.CODE, "")));

        assertThat(s.plan(ALL).patch().orElseThrow().wanted("n1")).isEqualTo("postgresql-common=279");
    }

    @Test
    void anInterruptedInstallationIsAWarning() {
        Patches s = shop("n1", "n2");
        s.packages().put("n1", Patches.seen(new ObservedModule("tls", "", "3.1", "", Change.CODE, "", false, "dpkg")));

        assertThat(s.plan(ALL).evidence().warnings())
                .anyMatch(w -> w.startsWith("n1: dpkg was interrupted while installing tls"));
    }

    @Test
    void aNewReleaseOfTheProductAloneIsNoPatch() {
        Patches s = Patches.of(Situation.of("shop", "3.10.8", "3.10.8", "n1", "n2"));
        s.packages()
                .replaceAll(
                        (node, list) -> Patches.seen(Patches.pack("broker", "3.10.8-1", "4.0.5-1", Change.CODE, "")));

        assertThat(refused(s.result(ALL)).sentence()).contains("broker of n1 is kept at 3.10.8", "--to 4.0.5'");
    }

    @Test
    void onlyNodesThatHaveSomethingToInstallTakeTurns() {
        Patches s = shop("n1", "n2", "n3");
        s.packages().put("n1", Patches.seen(Patches.pack("kernel", "6.1", "6.2", Change.CODE, "")));
        s.packages().put("n2", Patches.seen(Patches.pack("reboot", "", "pending", Change.CODE, "")));

        assertThat(s.plan(new OperationRequest.Patch(Reboot.WHEN_NEEDED, true))
                        .patch()
                        .orElseThrow()
                        .packages())
                .containsOnlyKeys("n3");
        assertThat(lines(s.plan(new OperationRequest.Patch(Reboot.WHEN_NEEDED, true))))
                .noneMatch(l -> l.startsWith("n1"))
                .anyMatch(l -> l.startsWith("n2 backup"));
        assertThat(lines(s.plan(new OperationRequest.Patch(Reboot.NEVER, true))))
                .noneMatch(l -> l.startsWith("n2"));
        assertThat(lines(s.plan(new OperationRequest.Patch(Reboot.ALWAYS, true))))
                .anyMatch(l -> l.startsWith("n1 backup"));
    }

    @Test
    void nothingToInstallIsSaidAndSoIsWhatIsHeld() {
        Patches s = shop("n1");
        s.packages().put("n1", Patches.seen(Patches.pack("db", "15", "16", Change.NONE, "held at this version")));

        PlanResult.Refused no = refused(s.result(ALL));
        assertThat(no.code()).isEqualTo("UP_TO_DATE");
        assertThat(no.sentence()).contains("db of n1 is held at this version");
    }

    @Test
    void anOutageMustBeMeant() {
        PlanResult.Refused no = refused(shop("n1").result(ALL));

        assertThat(no.code()).isEqualTo("OUTAGE");
        assertThat(no.sentence()).contains("a patch causes an outage", "rota patch chat --mode full-stop");
    }

    @Test
    void aNodeThatDoesNotAnswerIsNotPatchedBlindly() {
        Patches s = shop("n1", "n2");
        s.packages().remove("n2");
        assertThat(refused(s.result(ALL)).code()).isEqualTo("NODE_SILENT");
        s.packages().put("n2", new ObservedModules("RECIPE_MISMATCH", List.of(), List.of("another recipe system")));
        assertThat(refused(s.result(ALL)).code()).isEqualTo("RECIPE_MISMATCH");
    }

    @Test
    void whatNoAgentCanSuspendIsForAnOperator() {
        Patches s = shop("n1", "n2");
        s.packages()
                .put(
                        "n2",
                        new ObservedModules(
                                "",
                                List.of(
                                        Patches.pack("cron", "", "", Change.UNKNOWN, "/etc/crontab updates packages"),
                                        Patches.pack("tls", "3.0", "3.1", Change.CODE, "security")),
                                List.of("W: the mirror is old")));
        Plan plan = s.plan(ALL);

        assertThat(plan.patch().orElseThrow().wanted("n2")).isEqualTo("tls=3.1");
        assertThat(plan.evidence().manual()).singleElement().satisfies(m -> {
            assertThat(m.lines()).containsExactly("n2: /etc/crontab updates packages");
            assertThat(m.beforeBatch()).isEqualTo(1);
        });
        assertThat(plan.hops().get(0).reasons())
                .anyMatch(r -> r.sentence().equals("n2: W: the mirror is old") && !r.decided());
    }

    @Test
    void suspendedUpdatesAreResumedInTheEndAndAfterAnAbort() {
        Patches s = shop("n1", "n2");
        Drive done = Drive.of(s.situation(), s.plan(ALL)).until(r -> r.status().ended());
        assertThat(done.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(done.state().clusterFacts().leftOver("chat")).isEmpty();

        Drive aborted = Drive.of(s.situation(), s.plan(ALL))
                .untilWorking("n1", Phase.INSTALL)
                .answer("n1", Outcome.FAILED)
                .control(Control.ABORT)
                .until(r -> r.status().ended());
        assertThat(aborted.state().clusterFacts().leftOver("chat"))
                .extracting(Compensation::phase)
                .doesNotContain(Phase.STAGE)
                .contains(Phase.STOP);
    }

    @Test
    void aNodeThatIsBroughtBackInstallsNothingAgain() {
        Patches s = shop("n1", "n2");
        Drive back = Drive.of(s.situation(), s.plan(ALL))
                .untilWorking("n1", Phase.INSTALL)
                .answer("n1", Outcome.FAILED)
                .control(Control.ROLLBACK)
                .until(r -> r.status().ended());

        assertThat(back.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(back.rollout().history().stream()
                        .filter(r -> r.back() && r.gate().isEmpty())
                        .map(r -> r.phase().label()))
                .containsExactly("start", "join", "undrain");
    }

    @Test
    void whatCouldNotBeResumedIsLeftOverAndRepaired() {
        Patches s = shop("n1", "n2");
        Inventory.Cluster cluster = s.situation().inventory().clusters().get(0);
        Compensation left = new Compensation("r1", "n2", Phase.STAGE, Situation.T0);
        RepairPlanner.Result result = RepairPlanner.plan(new RepairPlanner.Inputs(
                cluster,
                PatchPlanner.merged(s.situation().inputs().recipe(), Patches.SYSTEM),
                List.of(),
                List.of(left),
                Map.of(),
                Map.of(),
                s.situation().inputs().observations(),
                Situation.T0,
                "ann",
                ClusterData.UNKNOWN,
                Map.of()));

        Plan plan = PlanCodec.address(result.plan().orElseThrow());
        assertThat(lines(plan)).containsExactly("n2 undo stage");
        assertThat(plan.bySystem(Phase.STAGE, true)).isTrue();
        StoredPlans.assertOperation(plan, "repair");
    }

    @Test
    void aNodeWhoseQueryFailedIsNeitherUpToDateNorLeftOut() {
        for (String problem : List.of(
                "W: Failed to fetch http://mirror/InRelease",
                "W: An error occurred during the signature verification.",
                "the lists of packages could not be brought up to date")) {
            for (Patches s : List.of(shop("n1"), shop("n1", "n2"))) {
                s.packages().put("n1", new ObservedModules("", List.of(), List.of(problem)));
                assertThat(refused(s.result(ALL)).code()).isEqualTo("QUERY_FAILED");
                assertThat(refused(s.result(ALL)).sentence()).contains("n1", problem);
            }
        }
    }

    @Test
    void onlyProblemsThatCouldHideWorkRefuseThePlan() {
        Patches s = shop("n1");
        List<String> problems =
                List.of("W: Key is stored in legacy trusted.gpg", "cannot check whether a reboot is needed: error");
        s.packages().put("n1", new ObservedModules("", List.of(), problems));
        assertThat(refused(s.result(ALL)).code()).isEqualTo("QUERY_FAILED");
        assertThat(refused(s.result(new OperationRequest.Patch(Reboot.NEVER, false)))
                        .code())
                .isEqualTo("UP_TO_DATE");
    }

    @Test
    void updatesWithoutAnAdvisoryAreMentioned() {
        Patches s = shop("n1");
        s.packages().put("n1", Patches.seen(Patches.pack("tls", "3.0", "3.1", Change.CODE, "")));
        assertThat(refused(s.result(new OperationRequest.Patch(Reboot.NEVER, true)))
                        .sentence())
                .contains("do not mark as security fixes");
    }
}
