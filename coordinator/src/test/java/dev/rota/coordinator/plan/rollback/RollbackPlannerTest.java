package dev.rota.coordinator.plan.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.StoredPlans;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.PendingCompensations;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.rollout.state.Event.Control;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RollbackPlannerTest {
    private static final Set<Phase> ALL = EnumSet.allOf(Phase.class);
    private static final String RESTORE = """
        rollback:
          restore:
            do:
              - restore: {from: "${backup.dir}/backup.tar.gz", to: "/srv/shop"}
        """;
    private static final DataLossPolicy NOTHING = new DataLossPolicy(false, false);
    private static final String BACKED_UP = """
          backup:
            do: [{archive: {paths: [/srv/desk], to: '${backup.dir}/backup.tar.gz'}}]
          stop:
        """;

    private static String restores(String recipe) {
        return recipe.replace("downgrade: true", "") + RESTORE;
    }

    /** The cluster before the rollout, and the same cluster after it. */
    private record Story(Situation before, Situation after) {
        static Story of(UnaryOperator<String> recipe, UnaryOperator<Situation> how) {
            Situation before = how.apply(
                    Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3").recipeText(recipe));
            Situation after = Situation.of("shop", "23.04", "23.01", "n1", "n2", "n3")
                    .recipeText(recipe)
                    .catalogue("23.04");
            return new Story(before, after);
        }

        RolloutSummary past(Collection<Phase> done, List<String> started, String... backups) {
            Plan plan = before.plan();
            SortedMap<String, RollbackSource.Backup> saved = new TreeMap<>();
            for (int i = 0; i < backups.length; i++) {
                saved.put(backups[i], new RollbackSource.Backup("5".repeat(64), Situation.T0.plusSeconds(i), 100));
            }
            PlannedHop hop = plan.hops().get(0);
            return new RolloutSummary(
                    "chat-7",
                    plan,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(Plans.done("chat-7.1", hop, Set.copyOf(done), started, saved)),
                    Map.of(),
                    Optional.empty(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Optional.empty());
        }

        PlanResult back(RolloutSummary past) {
            return RollbackPlanner.plan(after.inputs(), after.request(), past, new DataLossPolicy(true, false));
        }

        Plan plan(RolloutSummary past) {
            if (back(past) instanceof PlanResult.Planned p) {
                return PlanCodec.address(p.plan());
            }
            throw new AssertionError("no plan: " + back(past));
        }

        PlanResult.Refused refused(RolloutSummary past) {
            if (back(past) instanceof PlanResult.Refused r) {
                return r;
            }
            throw new AssertionError("there is a plan: " + back(past));
        }
    }

    private static final List<String> IN_ORDER = List.of("n1", "n2", "n3");

    private static Story soft() {
        return Story.of(t -> t, s -> s);
    }

    private static Story fullStop() {
        return Story.of(RollbackPlannerTest::restores, s -> s.mode(Mode.FULL_STOP));
    }

    @Test
    void aSingleNodeIsNotSaidToServe() {
        Story story = new Story(
                Situation.of("shop", "23.01", "23.04", "n1"),
                Situation.of("shop", "23.04", "23.01", "n1").catalogue("23.04"));
        Plan plan = story.plan(story.past(Set.of(Phase.INSTALL, Phase.START), List.of("n1")));
        assertThat(plan.hops().get(0).reasons())
                .last()
                .satisfies(reason ->
                        assertThat(reason.sentence()).contains("one node").doesNotContain("serve"));
    }

    private static List<String> lines(Plan plan) {
        List<String> lines = new ArrayList<>();
        for (Plan.Batch batch : plan.batches()) {
            for (Plan.Lane lane : batch.lanes()) {
                lines.add(batch.title() + ": " + lane.node() + " "
                        + String.join(
                                " ",
                                lane.steps().stream()
                                        .map(s -> s.phase().label())
                                        .toList()));
            }
        }
        return lines;
    }

    @Test
    void aSoftHopIsRolledBackNodeByNodeTheNewestFirst() {
        Plan plan = soft().plan(soft().past(ALL, IN_ORDER, "n1", "n2", "n3"));

        PlannedHop hop = plan.hops().get(0);
        assertThat(hop.mode()).isEqualTo(Mode.SOFT);
        assertThat(hop.from()).isEqualTo(Version.parse("23.04"));
        assertThat(hop.to()).isEqualTo(Version.parse("23.01"));
        assertThat(hop.downgrade()).isTrue();
        assertThat(hop.rollbackOf()).contains(new RollbackSource("chat-7", "chat-7.1", new TreeMap<>()));
        assertThat(hop.reasons())
                .filteredOn(r -> r.decided())
                .extracting(r -> r.code())
                .containsExactly(Code.TAKES_BACK);
        StoredPlans.assertOperation(plan, "rollback");
        assertThat(plan.batches().stream().map(Plan.Batch::title))
                .containsSubsequence("roll back n3", "roll back n2", "roll back n1");
        assertThat(lines(plan)).contains("roll back n3: n3 backup drain leave stop install start join verify undrain");
        assertThat(PlanCodec.address(plan.withId("other"))).isEqualTo(plan);
    }

    @Test
    void onlyTheNodesThatWereUpgradedRollBackAndTheUnreadyOneFirst() {
        Story story = soft();
        story.after().runs("n3", "23.01").unready("n1");
        Plan plan = story.plan(story.past(ALL, List.of("n1", "n2"), "n1", "n2"));
        assertThat(plan.batches().stream().map(Plan.Batch::title))
                .contains("roll back n1", "roll back n2")
                .doesNotContain("roll back n3")
                .containsSubsequence("roll back n1", "roll back n2");
    }

    @Test
    void aNodeThatWasLeftOutOfServiceIsRolledBackAndNotRepairedFirst() {
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3"))
                .untilWorking("n2", Phase.INSTALL)
                .answer("n2", Outcome.FAILED)
                .control(Control.ABORT);
        Story story = soft();
        assertThat(PendingCompensations.refusal(d.state(), story.plan(story.past(ALL, IN_ORDER, "n1", "n2", "n3"))))
                .isEmpty();
        Story without = soft();
        without.after().runs("n2", "23.01");
        assertThat(PendingCompensations.refusal(d.state(), without.plan(without.past(ALL, List.of("n1"), "n1"))))
                .hasValueSatisfying(why -> assertThat(why).contains("n2 was stopped"));
    }

    @Test
    void aFullStopIsRolledBackWithTheDataOfTheNodeThatComesUpFirst() {
        Story story = fullStop();
        Plan plan = story.plan(story.past(ALL, List.of("n3", "n1", "n2"), "n1", "n2", "n3"));

        PlannedHop hop = plan.hops().get(0);
        assertThat(hop.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(hop.strategy()).isEqualTo(FullStop.SHRINK);
        assertThat(hop.rollbackOf().orElseThrow().restored()).containsOnlyKeys("n3");
        assertThat(hop.undo())
                .anySatisfy(u -> assertThat(u.sentence())
                        .startsWith("data written since " + Situation.T0.plusSeconds(2))
                        .contains("is lost", "all nodes are restored from the backup of n3"));
        assertThat(lines(plan))
                .containsSubsequence(
                        "drain: n3 drain",
                        "take out n2: n2 leave stop",
                        "take out n1: n1 leave stop",
                        "stop n3: n3 stop",
                        "roll back n3: n3 install restore start verify undrain",
                        "bring back n2: n2 install start join verify undrain");
    }

    @Test
    void whereNodesDoNotJoinEachGetsItsOwnBackup() {
        UnaryOperator<String> recipe = t -> t.replace("  stop:\n", BACKED_UP) + RESTORE;
        Situation before = Situation.of("desk", "1.0", "1.1", "n1", "n2")
                .recipeText(recipe)
                .mode(Mode.FULL_STOP);
        Situation after = Situation.of("desk", "1.1", "1.0", "n1", "n2")
                .recipeText(recipe)
                .catalogue("1.1");
        Story story = new Story(before, after);
        Plan plan = story.plan(story.past(ALL, List.of("n2", "n1"), "n1", "n2"));
        assertThat(plan.hops().get(0).strategy()).isEqualTo(FullStop.STOP_ALL);
        assertThat(plan.hops().get(0).rollbackOf().orElseThrow().restored()).containsOnlyKeys("n1", "n2");
        assertThat(lines(plan)).contains("restore: n1 restore", "restore: n2 restore", "start n2: n2 start verify");

        PlanResult.Refused refused = story.refused(story.past(ALL, List.of("n2", "n1"), "n1"));
        assertThat(refused.code()).isEqualTo("NO_BACKUP");
        assertThat(refused.sentence()).contains("no verified backup of n2");
    }

    /** Only the oldest backup counts, and nobody may write to what will be overwritten. */
    @Test
    void hopsThatRestoreBackupsAreRolledBackInOne() {
        UnaryOperator<String> recipe = t -> t.replace("  stop:\n", BACKED_UP)
                        .replace("{rule: direct}", "{rule: direct, stepping_stones: [{via: '1.1'}]}")
                + RESTORE;
        Situation before = Situation.of("desk", "1.0", "1.2", "n1", "n2")
                .recipeText(recipe)
                .catalogue("1.1")
                .mode(Mode.FULL_STOP);
        Situation after = Situation.of("desk", "1.2", "1.0", "n1", "n2")
                .recipeText(recipe)
                .catalogue("1.1")
                .catalogue("1.2");
        Story story = new Story(before, after);
        RolloutSummary first = story.past(ALL, List.of("n2", "n1"), "n1", "n2");
        List<PlannedHop> done = first.plan().hops();
        RolloutSummary.Done last = Plans.done("chat-7.2", done.get(1), ALL, List.of("n1", "n2"), new TreeMap<>());
        Plan plan = story.plan(new RolloutSummary(
                first.id(),
                first.plan(),
                Optional.empty(),
                Optional.empty(),
                List.of(first.hops().get(0), last),
                Map.of(),
                Optional.empty(),
                Set.of(),
                Set.of(),
                Set.of(),
                Optional.empty()));

        assertThat(plan.hops()).singleElement().satisfies(hop -> {
            assertThat(hop.from() + " to " + hop.to()).isEqualTo("1.2 to 1.0");
            RollbackSource back = hop.rollbackOf().orElseThrow();
            assertThat(back.hopId()).isEqualTo("chat-7.1");
            assertThat(back.restored()).isEqualTo(first.hops().get(0).backups());
            assertThat(hop.rollbackPath().artifact()).contains(done.get(1).artifact());
        });
    }

    @Test
    void aBackupOfStoppedNodesIsTakenWhenAllAreStopped() {
        UnaryOperator<String> recipe = t ->
                t.replace("  stop:\n", BACKED_UP).replace("  backup:\n", "  backup:\n    stopped: true\n") + RESTORE;
        Situation before = Situation.of("desk", "1.0", "1.1", "n1", "n2")
                .recipeText(recipe)
                .mode(Mode.FULL_STOP);
        Situation after = Situation.of("desk", "1.1", "1.0", "n1", "n2")
                .recipeText(recipe)
                .catalogue("1.1");
        Story story = new Story(before, after);
        RolloutSummary past = story.past(ALL, List.of("n2", "n1"), "n1", "n2");
        for (Plan plan : List.of(past.plan(), story.plan(past))) {
            assertThat(lines(plan).stream().map(line -> line.substring(line.indexOf(": ") + 2)))
                    .containsSubsequence("n1 stop", "n2 backup", "n1 install")
                    .containsSubsequence("n2 stop", "n1 backup")
                    .containsOnlyOnce("n1 backup", "n2 backup");
        }
        assertThat(story.plan(past).hops().get(0).undo())
                .anyMatch(u -> u.sentence().endsWith("backed up after all nodes are stopped"));
    }

    /** Of two nodes that do not join, after a full stop in which the new release did not come up. */
    private static Story stopped(String to) {
        UnaryOperator<String> recipe = t -> t.replace("  stop:\n", BACKED_UP) + RESTORE;
        Situation before =
                Situation.of("desk", "1.0", to, "n1", "n2").recipeText(recipe).mode(Mode.FULL_STOP);
        Situation after = Situation.of("desk", to, "1.0", "n1", "n2")
                .recipeText(recipe)
                .catalogue(to)
                .stopped("n1")
                .stopped("n2");
        return new Story(before, after);
    }

    private static RolloutSummary left(RolloutSummary past, Map<String, Version> left) {
        return new RolloutSummary(
                past.id(),
                past.plan(),
                past.state(),
                past.later(),
                past.hops(),
                left,
                Optional.empty(),
                Set.of(),
                Set.of(),
                Set.of(),
                Optional.empty());
    }

    @Test
    void productsThatDoNotRunAreBroughtBackFromWhatTheRolloutHasLeft() {
        Story story = stopped("1.1");
        RolloutSummary past = story.past(ALL, List.of(), "n1", "n2");
        assertThat(story.refused(past).code()).isEqualTo("VERSION_UNKNOWN");
        assertThat(story.refused(past).sentence())
                .contains("cannot be determined from the node's files or an earlier rollout");

        Plan plan = story.plan(left(past, Map.of("n1", Version.parse("1.1"), "n2", Version.parse("1.0"))));
        assertThat(plan.members()).extracting(m -> m.version().text()).containsExactly("1.1", "1.0");
        assertThat(plan.basis()).containsKeys("whether the product on n1 runs", "whether the product on n2 runs");
        assertThat(lines(plan))
                .contains("stop n1, n2: n1 stop", "restore: n1 restore", "restore: n2 restore")
                .noneMatch(l -> l.contains("backup") || l.contains("check"));
        assertThat(plan.hops().get(0).undo())
                .anySatisfy(u -> assertThat(u.sentence()).startsWith("the current data of n1, n2 is not backed up"));
    }

    @Test
    void theFilesOfAProductThatDoesNotRunTellItsRelease() {
        Story story = stopped("1.10");
        story.after().installed("n1", "1.10").installed("n2", "1.0");
        Plan plan = story.plan(story.past(ALL, List.of(), "n1", "n2"));
        assertThat(plan.members()).extracting(m -> m.version().text()).containsExactly("1.10", "1.0");
    }

    @Test
    void whereNodesJoinAllOfThemMustRun() {
        Story story = fullStop();
        story.after().stopped("n2").installed("n2", "23.04");
        PlanResult.Refused refused = story.refused(story.past(ALL, IN_ORDER, "n1", "n2", "n3"));
        assertThat(refused.code()).isEqualTo("VERSION_UNKNOWN");
        assertThat(refused.sentence()).contains("n2");
    }

    @Test
    void aBackupIsLeftOutWhereAskedForAndNobodyHasToJoin() {
        Story story = stopped("1.1");
        Situation runs = Situation.of("desk", "1.1", "1.0", "n1", "n2")
                .recipeText(t -> t.replace("  stop:\n", BACKED_UP) + RESTORE)
                .catalogue("1.1");
        RolloutSummary past = story.past(ALL, List.of("n2", "n1"), "n1", "n2");
        assertThat(RollbackPlanner.plan(runs.inputs(), runs.request(), past, new DataLossPolicy(true, true)))
                .isInstanceOfSatisfying(
                        PlanResult.Planned.class,
                        p -> assertThat(lines(p.plan())).noneMatch(l -> l.contains("backup")));
        Story joining = fullStop();
        assertThat(RollbackPlanner.plan(
                        joining.after().inputs(),
                        joining.after().request(),
                        joining.past(ALL, IN_ORDER, "n1"),
                        new DataLossPolicy(true, true)))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class, r -> assertThat(r.code()).isEqualTo("BACKUP_NEEDED"));
    }

    @Test
    void whatWouldBeLostMustBeAccepted() {
        Story story = fullStop();
        RolloutSummary past = story.past(ALL, List.of("n3", "n1", "n2"), "n1", "n2", "n3");
        PlanResult silent =
                RollbackPlanner.plan(story.after().inputs(), story.after().request(), past, NOTHING);
        assertThat(silent).isInstanceOfSatisfying(PlanResult.Refused.class, r -> {
            assertThat(r.code()).isEqualTo("DATA_LOST");
            assertThat(r.sentence())
                    .contains("everything written to chat since " + Situation.T0.plusSeconds(2), "--accept-loss");
        });
        assertThat(RollbackPlanner.plan(
                        story.after().inputs(), dry(story.after().request()), past, NOTHING))
                .isInstanceOf(PlanResult.Planned.class);
        assertThat(RollbackPlanner.plan(
                        soft().after().inputs(), soft().after().request(), soft().past(ALL, IN_ORDER), NOTHING))
                .isInstanceOf(PlanResult.Planned.class);
    }

    private static PlanRequest dry(PlanRequest r) {
        return PlanRequests.like(r).dryRun().request();
    }

    @Test
    void everyNodeSaysWhyItStandsThereAndTheOneThatLeadsRollsBackLast() {
        Story story = soft();
        story.after().unready("n2").leads("n3");

        List<Turns.Place> order = story.plan(story.past(ALL, IN_ORDER)).turns().order();

        assertThat(order.stream().map(p -> p.node() + " " + p.why().label()))
                .containsExactly("n2 unready", "n1 reverse", "n3 master");
        assertThat(order.get(1).sentence()).isEqualTo("started as number 1 of 3; rolled back in reverse order");
    }

    @Test
    void thereAreNoCanariesDuringTheRollbackAndBoundsMayBeShares() {
        Story story = soft();
        story.after().canaries(new Canaries(1, List.of(), false));
        assertThat(story.refused(story.past(ALL, IN_ORDER)).code()).isEqualTo("CANARY");

        story.after().percent(70, 50).canaries(Canaries.NONE);
        Plan plan = story.plan(story.past(ALL, IN_ORDER));
        assertThat(List.of(plan.maxUnavailable(), plan.minServing())).containsExactly(2, 2);
        assertThat(plan.batches())
                .allMatch(b -> b.title().equals("prepare")
                        || b.title().equals("clean up")
                        || b.lanes().size() == 1);
    }

    @Test
    void withoutAnyBackupNothingIsRestored() {
        Story story = fullStop();
        assertThat(story.refused(story.past(ALL, IN_ORDER)).code()).isEqualTo("NO_BACKUP");
    }

    @Test
    void whatTheRecipeCannotRestoreIsRefused() {
        Story story = Story.of(t -> t.replace("downgrade: true", ""), s -> s.mode(Mode.FULL_STOP));
        PlanResult.Refused refused = story.refused(story.past(ALL, IN_ORDER, "n1", "n2", "n3"));
        assertThat(refused.code()).isEqualTo("NO_WAY_BACK");
        assertThat(refused.sentence()).contains("from 23.01 to 23.04 cannot be rolled back");
    }

    @Test
    void aFullStopWhoseDataTheOldReleaseReadsKeepsAllThatWasWritten() {
        Story story = Story.of(t -> t, s -> s.mode(Mode.FULL_STOP));
        Plan plan = story.plan(story.past(ALL, IN_ORDER, "n1", "n2", "n3"));
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(plan.hops().get(0).rollbackOf().orElseThrow().restores()).isFalse();
        assertThat(lines(plan)).noneMatch(l -> l.contains("restore"));
    }

    @Test
    void onlyTheNewestEndedRolloutIsRolledBack() {
        Story story = soft();
        RolloutSummary past = story.past(ALL, IN_ORDER, "n1");
        assertThat(story.refused(new RolloutSummary(
                                past.id(),
                                past.plan(),
                                Optional.of("held"),
                                Optional.empty(),
                                past.hops(),
                                Map.of(),
                                Optional.empty(),
                                Set.of(),
                                Set.of(),
                                Set.of(),
                                Optional.empty()))
                        .code())
                .isEqualTo("NOT_ENDED");
        PlanResult.Refused old = story.refused(new RolloutSummary(
                past.id(),
                past.plan(),
                Optional.empty(),
                Optional.of("chat-8"),
                past.hops(),
                Map.of(),
                Optional.empty(),
                Set.of(),
                Set.of(),
                Set.of(),
                Optional.empty()));
        assertThat(old.code()).isEqualTo("ROLLOUT_TOO_OLD");
        assertThat(old.sentence()).contains("chat-8");
    }

    @Test
    void otherVersionsThanTheRolloutHasLeftAreNotRolledBack() {
        Story story = soft();
        story.after().runs("n2", "24.12");
        PlanResult.Refused refused = story.refused(story.past(ALL, IN_ORDER, "n1"));
        assertThat(refused.code()).isEqualTo("VERSIONS_CHANGED");
        assertThat(refused.sentence()).contains("n2 runs 24.12");
    }

    @Test
    void whatHasChangedNothingNeedsNoRollback() {
        Story story = soft();
        IN_ORDER.forEach(n -> story.after().runs(n, "23.01"));
        assertThat(story.refused(story.past(Set.of(Phase.STAGE), List.of())).code())
                .isEqualTo("NOTHING_TO_TAKE_BACK");
    }

    @Test
    void theOldReleaseMustBeThere() {
        Story story = new Story(
                soft().before(),
                Situation.of("shop", "23.04", "23.10", "n1", "n2", "n3").catalogue("23.04"));
        PlanResult.Refused refused = story.refused(story.past(ALL, IN_ORDER, "n1"));
        assertThat(refused.code()).isEqualTo("RELEASE_MISSING");
        assertThat(refused.sentence()).contains("rota releases add shop 23.01");
    }

    @Test
    void aWithdrawnReleaseRemainsATarget() {
        Story story = soft();
        story.after().withdrawn("23.01", "loses carts");
        assertThat(story.plan(story.past(ALL, IN_ORDER, "n1")).to().text()).isEqualTo("23.01");
    }

    @Test
    void softWhereDataMustBeRestoredIsRefused() {
        Story story = fullStop();
        story.after().mode(Mode.SOFT);
        PlanResult.Refused refused = story.refused(story.past(ALL, IN_ORDER, "n1", "n2", "n3"));
        assertThat(refused.code()).isEqualTo("SOFT_FORBIDDEN");
    }

    @Test
    void whetherOneCanRollBackFollowsFromWhatWasDone() {
        Plan soft = soft().before().plan();
        assertThat(RollbackFeasibility.afterEachBatch(soft)).containsOnly(Reversibility.REVERSIBLE);
        Plan stop = fullStop().before().plan();
        PlannedHop hop = stop.hops().get(0);
        assertThat(Verdicts.after(stop, hop, Set.of(Phase.STOP, Phase.INSTALL))).isEqualTo(Reversibility.REVERSIBLE);
        assertThat(Verdicts.after(stop, hop, Set.of(Phase.STOP, Phase.START))).isEqualTo(Reversibility.WITH_RESTORE);
        assertThat(RollbackFeasibility.afterEachBatch(stop))
                .startsWith(Reversibility.REVERSIBLE)
                .endsWith(Reversibility.WITH_RESTORE);
        Plan blind = Story.of(t -> t.replace("downgrade: true", ""), s -> s.mode(Mode.FULL_STOP))
                .before()
                .plan();
        assertThat(RollbackFeasibility.afterEachBatch(blind)).endsWith(Reversibility.IRREVERSIBLE);
    }
}
