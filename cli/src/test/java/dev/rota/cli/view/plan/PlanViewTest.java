package dev.rota.cli.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.PlanSamples;
import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.NodeScope;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedModule;
import dev.rota.wire.operator.v1.SqlStep;
import dev.rota.wire.operator.v1.Undo;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanViewTest {
    private static final Page PAGE = new Page(100, false, Instant.EPOCH, ZoneOffset.UTC);
    private static final Plan PLAN = PlanSamples.withOneHop(Plan.newBuilder()
            .setFrom("23.01")
            .setTo("24.12")
            .putDetected("storage", "postgresql")
            .addWarnings("n1: 2 rooms will be closed")
            .setRollbackObstacle("n2: no old packages")
            .addBatches(
                    Batch.newBuilder().addLanes(Lane.newBuilder().setNode("n1").addPhases("expand")))
            .addSql(SqlStep.newBuilder().addStatements("CREATE TABLE t (\nid int)")));

    @Test
    void showsTheSqlAndExplainsTheDetectedFacts() {
        assertThat(PlanView.text(PLAN, PAGE, false))
                .containsSubsequence("expand on n1", "| CREATE TABLE t (", "| id int);")
                .doesNotContain("storage=postgresql");
        assertThat(PlanView.text(PLAN, PAGE, true)).contains("storage=postgresql");
    }

    @Test
    void warnsInTheFullAndTheBriefForm() {
        assertThat(List.of(PlanView.text(PLAN, PAGE, false), PlanView.preview(PLAN, PAGE, false)))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "rollback     not possible once 24.12 is installed: n2: no old packages",
                                "n1: 2 rooms will be closed"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reversible   | true  | possible without a restore; it is unproven that 1.0 can use the changed data
            reversible   | false | possible without a restore; it is unproven that 1.0 can use the changed data; it needs 1.0 on the nodes' disks or added to the catalogue
            with-restore | true  | possible only from the backup, which loses the data written since
            irreversible | true  | not possible with Rota once the batch 'start' starts
            """)
    void theWorstBatchDecidesTheRollbackStatement(String reversibility, boolean catalogued, String statement) {
        Plan.Builder plan = Plan.newBuilder()
                .setFrom("1.0")
                .setFromInCatalogue(catalogued)
                .addBatches(batch("n1", 1, "install"))
                .addBatches(batch("n1", 1, "start").setReversibility(reversibility))
                .addBatches(batch("n1", 1, "cleanup"));

        assertThat(summary(plan).lines()).contains("  rollback     " + statement);
    }

    @Test
    void noRollbackIsPromisedOfDataThatIsNotRestored() {
        Plan.Builder plan = Plan.newBuilder()
                .setFromInCatalogue(true)
                .addBatches(batch("n1", 1, "start").setReversibility("with-restore"))
                .addUnrestored("the database db");

        assertThat(summary(plan).lines().filter(line -> line.startsWith("  rollback ")))
                .singleElement()
                .asString()
                .contains("the database db")
                .doesNotContain("possible");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rehearsed | it keeps the data that a rehearsal on this cluster checked
            tested    | it keeps the data that tests of these releases checked
            promised  | the vendor promises that 1.0 can use the changed data
            unproven  | it is unproven that 1.0 can use the changed data
            """)
    void theWeakestEvidenceIsInTheOnlyClaimAboutTheRollback(String evidence, String claim) {
        Plan.Builder plan = Plan.newBuilder()
                .setFrom("1.0")
                .setFromInCatalogue(true)
                .addHops(Hop.newBuilder().setRollbackEvidence("rehearsed").setSoftEvidence("tested"))
                .addHops(Hop.newBuilder()
                        .setRollbackEvidence(evidence)
                        .addUndo(Undo.newBuilder().setPossible(true)))
                .addBatches(batch("n1", 1, "start"));

        assertThat(summary(plan).lines())
                .contains(
                        "  rollback     possible without a restore; " + claim,
                        "  evidence     soft mode is tested on these releases");
        assertThat(summary(plan.setRollbackOf("shop-1").setFrom("1.1").setTo("1.0"))
                        .lines())
                .contains("  data         stays in place; " + claim);
    }

    @Test
    void downtimeLastsFromTheLastNodeOutToTheFirstInService() {
        Plan.Builder plan = Plan.newBuilder()
                .setMode("full-stop")
                .addBatches(batch("n1", 100, "drain", "leave", "stop", "install"))
                .addBatches(batch("n2", 3, "drain", "stop"))
                .addBatches(batch("n2", 20, "install", "start", "verify", "undrain"))
                .addBatches(batch("n1", 100, "start", "join", "verify", "undrain"));

        assertThat(summary(plan).lines()).contains("  downtime     one outage of about 23s");
        plan.addManual(ManualStep.newBuilder().setId("m1").setWhen("stopped"));
        plan.getBatchesBuilder(1).getLanesBuilder(0).clearEstimateMs();
        assertThat(summary(plan).lines())
                .contains("  downtime     one outage of unknown length, plus the manual step m1");
        plan.clearManual().addBatches(2, batch("n2", 4, "backup"));
        assertThat(summary(plan)).contains("one outage of about 24s with the backup, plus the steps");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            planned  | the point of no return: runs once, when every node runs 3.4
            deferred | deferred: 'rota rollouts finalize' will be the point of no return
            waiting  | not in this plan: it waits until the nodes left out run 3.4
            """)
    void theSafeguardsFitInAShortSummary(String finalization, String statement) {
        Plan.Builder plan = PlanSamples.softPlan().toBuilder()
                .setTo("3.4")
                .setQuorum(true)
                .setOkToStop(true)
                .setFinalization(finalization)
                .addFromDefaults("canary: 1")
                .setScope(
                        NodeScope.newBuilder().addLeftOut("n4").addLeftOut("n5").addAbsent("n5"));

        assertThat(summary(plan).lines())
                .contains(
                        "  left out     n4, n5 (stopped or unknown: n5): not changed, stay on their version",
                        "  quorum       before each turn: a majority of the members must stay up, and the product must agree to the stop",
                        "  defaults     canary: 1",
                        "  finalize     " + statement)
                .hasSizeLessThanOrEqualTo(16);
    }

    @Test
    void aRollbackWarnsOfWhatItLoses() {
        Plan.Builder plan = Plan.newBuilder()
                .setRollbackOf("chat-7")
                .addBatches(batch("n1", 1, "restore"))
                .addHops(Hop.newBuilder()
                        .setBatches(1)
                        .addUndo(Undo.newBuilder().setSentence("data written since noon is lost"))
                        .addUndo(Undo.newBuilder().setPossible(true).setSentence("it is backed up first")));

        assertThat(summary(plan))
                .containsSubsequence("not all is kept", "Warnings", "- data written since noon is lost")
                .doesNotContain("backed up first", "  rollback ");
    }

    @Test
    void aLargeClusterIsSummarizedUnlessExplained() {
        Plan.Builder plan =
                Plan.newBuilder().setOperation("patch").setMode("soft").setReboot("never");
        for (int n = 1; n <= 500; n++) {
            plan.addBatches(batch("n" + n, 60, "stop", "install", "start"));
            for (int p = 10; p < 90; p++) {
                plan.addPackages(PlannedModule.newBuilder()
                        .setNode("n" + n)
                        .setName("lib" + p)
                        .setAfter("2"));
            }
        }

        plan.addPackages(PlannedModule.newBuilder().setNode("n1").setName("zsh").setAfter("removed"));

        assertThat(summary(plan)).contains("500 in 500 turns", "n8 and 492 more", "zsh", "69 more packages");
        assertThat(summary(plan).lines()).hasSizeLessThanOrEqualTo(30);
        assertThat(PlanView.text(PlanSamples.withOneHop(plan), PAGE, true))
                .contains("lib89", "n500")
                .doesNotContain(" more");
    }

    private static String summary(Plan.Builder plan) {
        return PlanView.text(
                plan.getHopsCount() > 0 ? plan.build() : PlanSamples.withOneHop(plan),
                new Page(Page.UNLIMITED, false, Instant.EPOCH, ZoneOffset.UTC),
                false);
    }

    private static Batch.Builder batch(String node, int seconds, String... phases) {
        return Batch.newBuilder()
                .setTitle(phases[0])
                .setReversibility("reversible")
                .addLanes(Lane.newBuilder()
                        .setNode(node)
                        .setEstimateMs(seconds * 1000L)
                        .addAllPhases(List.of(phases)));
    }
}
