package dev.rota.coordinator.plan.rollback;

import static dev.rota.coordinator.fixture.Installations.ADD;
import static dev.rota.coordinator.fixture.Installations.FACTS;
import static dev.rota.coordinator.fixture.Installations.TIGHTEN;
import static dev.rota.coordinator.fixture.Installations.facts;
import static dev.rota.coordinator.fixture.Installations.lanes;
import static dev.rota.coordinator.fixture.Installations.withNote;
import static dev.rota.coordinator.fixture.Installations.withSql;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.BackupInventory;
import dev.rota.coordinator.domain.inventory.BackupInventory.Mount;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlannedMounts;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rollbacks to a release that was installed before Rota and is not in the catalogue. */
class LocalRollbackTest {
    private static final Survey KEPT = new Survey(
            FACTS,
            List.of("2 rooms"),
            "",
            "",
            List.of(Version.parse("23.1.0")),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());

    private static Situation observed(Drive d) {
        Situation s = withNote("");
        d.view().forEach(s::see);
        return s.surveyed(KEPT);
    }

    private static PlanResult rollback(Drive d, Situation s) {
        return RollbackPlanner.plan(
                s.inputs(), s.request(), RolloutHistory.of(d.state(), d.rollout()), new DataLossPolicy(true, false));
    }

    private static Plan rollback(Drive d) {
        PlanResult result = rollback(d, observed(d));
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        Entry.PlanMade entry = new Entry.PlanMade("", PlanCodec.address(((PlanResult.Planned) result).plan()));
        assertThat(PlanCodec.decode(PlanCodec.encode(entry.plan()))).isEqualTo(entry.plan());
        return entry.plan();
    }

    private static Drive upgraded(String... sql) {
        return Drive.of(withSql(sql)).until(r -> r.status().ended());
    }

    @Test
    void itIsSoftAfterExpandAndStagesNothing() {
        Plan plan = rollback(upgraded(ADD));
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(lanes(plan)).noneMatch(l -> l.contains("stage"));
        assertThat(plan.evidence().warnings()).contains("n1: 2 rooms");
    }

    @Test
    void theGateAcceptsAnyDigest() {
        Drive d = upgraded(ADD);
        d.next("r2", rollback(d)).untilGating("n3", Phase.VERIFY);
        Situation back = withNote("").lists("n3", "n1", "n2", "n3").ranFrom("c".repeat(64));
        for (int i = 0; i < 2; i++) {
            d.wait(Duration.ofSeconds(5)).look("n3", view -> {
                view.put(
                        "n3",
                        Objects.requireNonNull(back.inputs().observations().get("n3")));
                return view;
            });
        }
        assertThat(d.rollout().facts().verified()).contains("n3");
    }

    @Test
    void afterContractTheBackupWithTheDumpIsRestoredInAFullStop() {
        Plan plan = rollback(upgraded(ADD, TIGHTEN));
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(lanes(plan)).contains("n1 install restore start verify undrain");
        assertThat(plan.sharedBackupNode(plan.hops().get(0))).contains("n1");
    }

    @Test
    void thePlanRecordsWhichMountsItSpares() {
        Drive d = upgraded(ADD, TIGHTEN);
        String archive = Objects.requireNonNull(rollback(d)
                        .hops()
                        .get(0)
                        .rollbackOf()
                        .orElseThrow()
                        .restored()
                        .get("n1"))
                .sha256();
        List<Mount> mounts = List.of(
                new Mount("web:/data", "1 MB", false, Set.of("older")),
                new Mount("web:/downloads", "", true, Set.of()),
                new Mount("web:/extra", "", false, Set.of(archive)));
        Survey survey = new Survey(
                FACTS,
                List.of(),
                "",
                "",
                KEPT.rollbackVersions(),
                Optional.empty(),
                Optional.of(new BackupInventory(Set.of(), false, mounts, List.of())),
                Optional.empty(),
                List.of(),
                List.of());
        Plan plan = ((PlanResult.Planned) rollback(d, observed(d).surveyed(survey))).plan();

        assertThat(PlannedMounts.spared(plan, "n1")).contains("web:/downloads|web:/extra");
        assertThat(PlannedMounts.spared(plan, "n2")).isEmpty();
        assertThat(PlannedMounts.spared(withSql(ADD).surveyed(survey).plan(), "n2"))
                .contains("web:/downloads");
    }

    @Test
    void everyUpgradedNodeMustHaveKeptTheRelease() {
        Drive d = upgraded(ADD);
        Situation lost = observed(d).surveyed("n2", facts(FACTS));
        assertThat(((PlanResult.Refused) rollback(d, lost)).sentence()).contains("nor on disk on n2");
        assertThat(lost.inputs().survey().changeSince(rollback(d))).contains("n2 no longer has release 23.01 on disk");
    }

    @ParameterizedTest
    @CsvSource({
        "n1,STOP,false",
        "n1,INSTALL,false",
        "n2,LEAVE,false",
        "n2,INSTALL,false",
        "n3,STOP,false",
        "n3,CONTRACT,true",
        "n3,INSTALL,true",
        "n3,START,true",
        "n1,START,true",
        "n1,JOIN,true",
        "n2,JOIN,true"
    })
    void aFullStopThatWasAbortedIsRolledBack(String node, Phase failed, boolean restores) {
        Drive d = Drive.of(withSql(ADD, TIGHTEN).mode(Mode.FULL_STOP))
                .untilWorking(node, failed)
                .answer(node, Outcome.FAILED)
                .forceAbort();
        Set<String> left = d.rollout().facts().left();
        Plan plan = rollback(d);
        assertThat(plan.hops().get(0).detached()).containsExactlyElementsOf(left);
        assertThat(lanes(plan).contains("n3 install restore start verify undrain"))
                .isEqualTo(restores);
        d.next("r2", plan).until(r -> r.status() instanceof RolloutStatus.Succeeded);
        assertThat(left)
                .allMatch(n ->
                        d.rollout().attempts(n, Phase.JOIN) == 1 && d.rollout().attempts(n, Phase.LEAVE) == 0);
        assertThat(d.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void aStoppedNodeThatNeverLeftIsNotWipedByAJoin() {
        Drive d = Drive.of(withSql(ADD).mode(Mode.FULL_STOP))
                .untilWorking("n1", Phase.INSTALL)
                .answer("n1", Outcome.FAILED)
                .control(Control.ABORT);
        assertThat(((PlanResult.Refused) rollback(d, observed(d).stopped("n2"))).code())
                .isEqualTo("VERSION_UNKNOWN");
    }

    @Test
    void aRestoreNeedsNoCatalogueEntryButTheBackupWithTheDump() {
        Drive d = upgraded(ADD);
        assertThat(((PlanResult.Planned) restore(d, "n1")).plan().hops().get(0).usesLocalRelease())
                .isTrue();
        assertThat(((PlanResult.Refused) restore(d, "n2")).sentence()).contains("rota nodes restore n1 --backup r1.1");
    }

    private static PlanResult restore(Drive d, String node) {
        Situation s = withNote("");
        return RestorePlanner.plan(
                s.inputs(),
                s.request(),
                new RestorePlanner.Restoring(node, "", RolloutHistory.saved(d.state(), "chat", node), Map.of()),
                new DataLossPolicy(true, false));
    }

    @Test
    void aRepairStartsAStoppedNodeBesideAnUpgradedOne() {
        Situation s = withSql(ADD)
                .recipeText(
                        t -> t.replaceAll("(?s)  leave:.*(?=  stop:)|  join:.*(?=  undrain:)|full_stop: [^\\n]*", ""));
        Drive d = Drive.of(s)
                .untilWorking("n2", Phase.STOP)
                .answer("n2", Outcome.FAILED)
                .control(Control.ABORT);
        PlanInputs in = s.runs("n1", "23.04").stopped("n2").inputs();
        List<Compensation> open = d.state().clusterFacts().leftOver("chat");
        Plan plan = RepairPlanner.plan(new RepairPlanner.Inputs(
                        in.cluster(),
                        in.recipe(),
                        in.releases(),
                        open,
                        RolloutHistory.untouched(d.state(), open),
                        RolloutHistory.installed(d.state(), "chat"),
                        in.observations(),
                        d.now(),
                        "ann",
                        ClusterData.UNKNOWN,
                        Map.of()))
                .plan()
                .orElseThrow();
        assertThat(lanes(plan)).containsExactly("n2 start verify undrain");
        assertThat(plan.to().text()).isEqualTo("23.01");
    }
}
