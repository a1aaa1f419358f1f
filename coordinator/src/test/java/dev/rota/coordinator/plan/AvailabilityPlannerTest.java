package dev.rota.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Vault;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AvailabilityPlannerTest {
    private static List<String> titles(Plan plan) {
        return plan.batches().stream().map(Plan.Batch::title).toList();
    }

    private static List<Phase> turn(Plan plan, String node) {
        return plan.batches().stream()
                .flatMap(b -> b.lane(node).stream())
                .flatMap(l -> l.steps().stream())
                .map(Plan.PlannedStep::phase)
                .toList();
    }

    private static Situation withVoters(Situation s, String... voters) {
        s.recipeText(Vault::listingVoters);
        Map.copyOf(s.inputs().observations()).forEach((node, o) -> s.see(node, Vault.answering(o, "n1", "", voters)));
        return s;
    }

    private static void assertRefused(Situation s, RefusalCode code, String text) {
        assertThat(s.refused().code()).isEqualTo(code.name());
        assertThat(s.refused().sentence()).contains(text);
    }

    @Test
    void aSoftPlanIsAcceptedExactlyWhenAMajorityStaysUp() {
        for (int size = 2; size <= 7; size++) {
            for (int down = 0; down <= size - 2; down++) {
                for (int atOnce = 1; atOnce < size - down; atOnce++) {
                    String[] excluded = IntStream.rangeClosed(1, down)
                            .mapToObj(i -> "n" + i)
                            .toArray(String[]::new);
                    Situation s = Vault.of(size).bounds(atOnce, 1).ask(Vault.excluding(excluded));
                    Stream.of(excluded).forEach(s::silent);

                    // The members that are down count against the limit, except for its last slot.
                    boolean safe = size - Math.max(atOnce, down + 1) > size / 2;
                    assertThat(s.result() instanceof PlanResult.Refused no ? no.code() : "planned")
                            .as("%d members, %d down, %d at once", size, down, atOnce)
                            .isEqualTo(safe ? "planned" : "QUORUM");
                }
            }
        }
    }

    @Test
    void aLimitAboveTheSpareMembersIsRefusedEvenIfNodesWouldGoOneAtATime() {
        assertRefused(Vault.of(3).recipeText(Vault::asking).bounds(2, 1), RefusalCode.QUORUM, "use at most 1");
    }

    @Test
    void aProductThatIsAskedTakesItsNodesOutOneAtATime() {
        assertThat(titles(Vault.of(5).recipeText(Vault::asking).bounds(2, 1).plan()))
                .hasSize(5);
    }

    @Test
    void aDeadMemberThatIsNotInTheInventoryCountsAgainstTheQuorum() {
        assertRefused(withVoters(Vault.of(3), "n1", "n2", "n3", "old"), RefusalCode.QUORUM, "needs 3 of 4 members");
        assertThat(withVoters(Vault.of(4), "n1", "n2", "n3", "n4", "old")
                        .plan()
                        .evidence()
                        .warnings())
                .anyMatch(w -> w.contains("vault@old"));
    }

    @Test
    void aNodeThatDoesNotVoteDoesNotCount() {
        assertRefused(withVoters(Vault.of(3), "n1", "n2"), RefusalCode.QUORUM, "needs 2 of 2 members");
    }

    @Test
    void votersThatNoNodeReportsAreNotGuessed() {
        assertRefused(Vault.of(3).recipeText(Vault::listingVoters), RefusalCode.QUORUM, "cannot be checked");
    }

    @Test
    void aFullStopStartsAllMembersBeforeItVerifiesAny() {
        Plan plan = Vault.of(3).mode(Mode.FULL_STOP).plan();

        assertThat(titles(plan)).containsSubsequence("stop n3", "install", "start all", "verify", "undrain");
        assertThat(plan.batches().get(titles(plan).indexOf("start all")).lanes())
                .hasSize(3)
                .allMatch(lane -> lane.steps().size() == 1);
    }

    @Test
    void aMasterThatServesWithoutItsQuorumStartsFirst() {
        Plan plan = Vault.of(3)
                .recipeText(text -> text + "full_stop: {strategy: master-first}\n")
                .mode(Mode.FULL_STOP)
                .plan();

        assertThat(titles(plan)).containsSubsequence("stop n3", "install", "start n3", "start the others", "verify");
    }

    @Test
    void aFullStopThatCouldNotRegainItsQuorumIsRefused() {
        Situation s = Vault.of(4).mode(Mode.FULL_STOP).silent("n3").silent("n4").ask(Vault.excluding("n3", "n4"));

        assertRefused(s, RefusalCode.QUORUM, "only 2 of 4");
    }

    @Test
    void aFullStopCannotSpareARunningNode() {
        assertRefused(
                Vault.of(3).mode(Mode.FULL_STOP).ask(Vault.excluding("n2")), RefusalCode.SELECTION, "n2 is excluded");
    }

    @Test
    void aSelectionNamesNodesOfTheClusterAndLeavesSome() {
        assertRefused(Vault.of(3).ask(Vault.excluding("n9")), RefusalCode.SELECTION, "'n9' is not a node");
        assertRefused(Vault.of(3).ask(Vault.excluding("n1", "n2", "n3")), RefusalCode.SELECTION, "leave no node");
    }

    @Test
    void onlyTheSelectedNodesHaveSteps() {
        Plan plan =
                Vault.of(3).recipeText(Vault::finalizing).ask(Vault.only("n2")).plan();

        assertThat(titles(plan)).containsExactly("upgrade n2");
        assertThat(plan.members()).hasSize(3);
    }

    @Test
    void aRestartTakesTheSelectionToo() {
        Situation s = Vault.of(5).silent("n5").ask(Vault.only("n1", "n3"));

        PlanResult result = new AvailabilityPlanner(RestartPlanner::plan).plan(s.inputs(), s.request());

        Plan plan = ((PlanResult.Planned) result).plan();
        assertThat(titles(plan)).containsExactly("restart n1", "restart n3");
        assertThat(plan.safeguards().absent()).containsExactly("n5");
    }

    @Test
    void noNodeStaysTwoHopsBehind() {
        Situation s = Situation.of("vault", "1.0", "2.0", "n1", "n2", "n3")
                .recipeText(t -> t.replace("{rule: direct}", "{rule: direct, stepping_stones: [{via: '1.1'}]}"))
                .catalogue("1.1")
                .ask(Vault.excluding("n3"));

        assertRefused(s, RefusalCode.SELECTION, "plan --to 1.1 first");
    }

    @Test
    void aStoppedNodeGoesFirstWithoutThePhasesThatNeedItsProduct() {
        Plan plan = stopped(Vault.of(3), "n3").plan();

        assertThat(titles(plan)).containsExactly("upgrade n3", "upgrade n1", "upgrade n2");
        assertThat(turn(plan, "n3"))
                .containsExactly(Phase.STOP, Phase.INSTALL, Phase.START, Phase.VERIFY, Phase.UNDRAIN);
        assertThat(plan.evidence().warnings())
                .contains("n3 is stopped at 1.0 and will be started; its turn omits backup, drain");
    }

    @Test
    void aRecipeCanKeepPhasesForStoppedNodes() {
        Situation s = stopped(Vault.of(3), "n3").recipeText(t -> t + "while_stopped: [backup]\n");

        assertThat(turn(s.plan(), "n3")).contains(Phase.BACKUP).doesNotContain(Phase.DRAIN);
    }

    @Test
    void aStoppedNodeDoesNotChangeSharedDataThatHasNoBackup() {
        assertRefused(
                stopped(Vault.of(3), "n3").recipeText(t -> t + "shared_data: true\n"),
                RefusalCode.BACKUP_NEEDED,
                "--exclude n3");
    }

    @Test
    void aClusterInWhichNothingAnswersIsNotTakenForStopped() {
        Situation s = stopped(Vault.of(3), "n1", "n2", "n3").recipeText(t -> t + "while_stopped: [backup]\n");

        assertRefused(s, RefusalCode.VERSION_UNKNOWN, "does not report its version");
        assertThat(titles(s.ask(Vault.only("n1", "n2", "n3")).plan())).contains("start all");
    }

    @Test
    void aStoppedNodeIsRefusedIfTheRecipeSaysSoOrItsTurnCouldWipeIt() {
        assertRefused(
                stopped(Vault.of(3), "n3").recipeText(t -> t + "while_stopped: refuse\n"),
                RefusalCode.VERSION_UNKNOWN,
                "needs it running");
        assertRefused(
                stopped(Situation.of("shop", "1.0", "1.1", "n1", "n2", "n3"), "n3"),
                RefusalCode.VERSION_UNKNOWN,
                "needs it running");
    }

    @Test
    void aStoppedNodeOfUnknownReleaseIsRefused() {
        assertRefused(Vault.of(3).stopped("n3"), RefusalCode.VERSION_UNKNOWN, "--exclude n3");
    }

    private static Situation stopped(Situation s, String... nodes) {
        Survey onDisk = new Survey(
                Map.of(),
                List.of(),
                "",
                "",
                List.of(),
                Version.tryParse("1.0"),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
        Stream.of(nodes).forEach(node -> s.stopped(node).surveyed(node, onDisk));
        return s;
    }

    /** The product does not answer, and its port is open. */
    private static Situation busy(Situation s, String node) {
        NodeObservation o =
                Objects.requireNonNull(stopped(s, node).inputs().observations().get(node));
        return s.see(node, Observations.unanswering(o, Optional.of("the port is open")));
    }

    @Test
    void anUnknownNodeIsBackedUpAndDrained() {
        Plan plan = busy(Vault.of(3), "n3").plan();

        assertThat(turn(plan, "n3")).startsWith(Phase.BACKUP, Phase.DRAIN, Phase.STOP);
        assertThat(plan.evidence().warnings())
                .singleElement()
                .asString()
                .contains("the status of n3 is unknown", "the port is open");
    }

    @Test
    void aPlanThatOmitsPhasesIsStaleWithoutItsProofButOneThatOmitsNoneIsNot() {
        Situation stopped = stopped(Vault.of(3), "n3");
        Situation busy = busy(Vault.of(3), "n3");

        assertThat(fresh(stopped.plan(), stopped)).isTrue();
        assertThat(fresh(stopped.plan(), busy)).isFalse();
        assertThat(fresh(busy.plan(), busy)).isTrue();
        assertThat(fresh(busy.plan(), stopped)).isTrue();
    }

    private static boolean fresh(Plan plan, Situation now) {
        String key = PlanBasis.stopped("n3");
        return Objects.requireNonNull(plan.basis().get(key))
                .equals(PlanBasis.statuses(plan, now.inputs().observations()).get(key));
    }

    @Test
    void aMasterThatDoesNotAnswerIsRefused() {
        assertRefused(busy(Vault.of(5), "n1").leads("n1"), RefusalCode.NODE_UNKNOWN, "the port is open");
        assertRefused(stopped(Vault.of(5), "n1").leads("n1"), RefusalCode.NODE_UNKNOWN, "names vault@n1 as the master");
    }

    @Test
    void aMasterThatFailsItsHealthCheckGoesLastAndTakesASlot() {
        Situation s = Vault.of(5).unready("n1").leads("n1").bounds(2, 1);

        assertThat(titles(s.plan()))
                .containsExactly("upgrade n2", "upgrade n3", "upgrade n4", "upgrade n5", "upgrade n1");
        assertThat(s.plan().evidence().warnings()).anyMatch(w -> w.startsWith("n1 is the master and fails"));
        assertThat(titles(s.mode(Mode.FULL_STOP).plan())).containsSubsequence("stop n5", "stop n1");
        assertRefused(Vault.of(3).unready("n1").leads("n1"), RefusalCode.QUORUM, "down or unknown: n1");
    }

    private static Situation fullStopWithoutN3(String... listed) {
        Situation s = Vault.of(3).mode(Mode.FULL_STOP).ask(Vault.excluding("n3"));
        return listed.length == 0 ? s : s.lists("n1", listed).lists("n2", listed);
    }

    @Test
    void aFullStopIsRefusedWhileAnExcludedNodeMayServe() {
        assertRefused(
                fullStopWithoutN3("n1", "n2", "n3").silent("n3"),
                RefusalCode.NODE_UNKNOWN,
                "lists vault@n3 as running");
        assertRefused(busy(fullStopWithoutN3("n1", "n2"), "n3"), RefusalCode.NODE_UNKNOWN, "the port is open");
        assertRefused(fullStopWithoutN3().silent("n3"), RefusalCode.NODE_UNKNOWN, "rota nodes remove n3");
    }

    @Test
    void aFullStopMayExcludeANodeThatIsStoppedOrThatItsPeersHaveLost() {
        assertThat(fullStopWithoutN3().stopped("n3").plan().evidence().warnings())
                .anyMatch(w -> w.startsWith("n3 is stopped"));
        assertThat(fullStopWithoutN3("n1", "n2").silent("n3").plan().evidence().warnings())
                .anyMatch(w -> w.startsWith("the status of n3 is unknown"));
    }

    @Test
    void anAbsentNodeCountsInBothBounds() {
        Situation s = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3", "n4")
                .silent("n4")
                .ask(Vault.excluding("n4"));

        assertThat(s.bounds(2, 1).plan().maxUnavailable()).isEqualTo(1);
        assertRefused(s.bounds(1, 1).percent(0, 60), RefusalCode.MIN_SERVING, "--min-serving 3");
    }

    @Test
    void finalizeFollowsTheLastTurnUnlessItIsDeferred() {
        Situation s = Vault.of(3).recipeText(Vault::finalizing);

        assertThat(titles(s.plan())).endsWith("upgrade n3", "finalize");
        assertThat(titles(
                        s.ask(r -> r.with(r.options().withDeferFinalize(true))).plan()))
                .endsWith("upgrade n3");
    }
}
