package dev.rota.coordinator.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.domain.StoredPlans;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReloadPlannerTest {
    private static final ArtifactRef ARCHIVE = new ArtifactRef("c".repeat(64), 10, "modules.tar.gz");

    private static List<String> lines(Plan plan) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream()
                        .map(l -> b.title() + ": " + l.node() + " "
                                + String.join(
                                        " ",
                                        l.steps().stream()
                                                .map(Plan.PlannedStep::title)
                                                .toList())))
                .toList();
    }

    private static List<String> differences(Plan plan) {
        return plan.hops().get(0).reasons().stream()
                .filter(r -> r.code() == Reason.Code.MODULES_DIFFER)
                .map(Reason::sentence)
                .toList();
    }

    @Test
    void allPrepareThenOneAfterTheOtherLoadsAndProvesItself() {
        Plan plan = Reloads.changed("n1", "n2", "n3").plan();

        StoredPlans.assertOperation(plan, "reload");
        assertThat(lines(plan))
                .containsExactly(
                        "prepare: n1 check",
                        "prepare: n2 check",
                        "prepare: n3 check",
                        "reload n1: n1 install reload verify",
                        "reload n2: n2 install reload verify",
                        "reload n3: n3 install reload verify");
        assertThat(plan.gate().stable()).isZero();
        assertThat(plan.monitoringPolicy().betweenStable()).isZero();
        assertThat(plan.from()).isEqualTo(plan.to());
    }

    @Test
    void onlyWhatHasChangedIsLoadedAndOnlyWhereItHas() {
        Reloads r = Reloads.of("n1", "n2", "n3")
                .module("n1", "carts", Change.NONE, "")
                .module("n2", "carts", Change.CODE, "")
                .module("n2", "users", Change.CODE, "")
                .module("n3", "users", Change.CODE, "");

        Reload reload = r.plan().reload().orElseThrow();

        assertThat(reload.changes().keySet()).containsExactly("n2", "n3");
        assertThat(reload.namesOf("n2")).isEqualTo("carts users");
        assertThat(reload.namesOf("n3")).isEqualTo("users");
        assertThat(r.only("users").plan().reload().orElseThrow().names()).containsExactly("users");
    }

    @Test
    void whatIsAskedForAndNotThereIsAnError() {
        PlanResult.Refused no =
                Reloads.changed("n1", "n2").only("carts", "crats").refused();

        assertThat(no.code()).isEqualTo("UNKNOWN_MODULE");
        assertThat(no.sentence()).contains("crats").doesNotContain("carts").contains("rota nodes modules chat");
    }

    @Test
    void aChangedStructureIsRefusedByNameAndDefinitionWithTheRestartThatDoesItInstead() {
        PlanResult.Refused no = Reloads.changed("n1", "n2")
                .module("n2", "users", Change.STRUCTURE, "record state has 5 fields, 4 run")
                .refused();

        assertThat(no.code()).isEqualTo("STRUCTURAL_CHANGE");
        assertThat(no.sentence())
                .contains("users", "n2", "record state has 5 fields, 4 run", "rota restart chat", "--modules carts");
    }

    @Test
    void whatCannotBeLoadedIsRefusedBeforeAnyNodeIsTouched() {
        PlanResult.Refused no = Reloads.changed("n1", "n2")
                .module("n2", "carts", Change.BROKEN, "the file is cut off")
                .refused();

        assertThat(no.code()).isEqualTo("MODULE_BROKEN");
        assertThat(no.sentence()).contains("carts", "n2", "the file is cut off", "Replace it with a complete file");
    }

    /** Nothing is in a place yet, and what is wrong may be no more than its name. */
    @Test
    void whatWasSentAndCannotBeLoadedIsToBeSentAgain() {
        ObservedModule wrong =
                new ObservedModule("crats", "", "", "ffff", Change.BROKEN, "wrong name: carts", false, "");
        PlanResult.Refused no = Reloads.changed("n1", "n2")
                .module("n1", wrong)
                .module("n2", wrong)
                .from(ARCHIVE)
                .refused();

        assertThat(no.code()).isEqualTo("MODULE_BROKEN");
        assertThat(no.sentence())
                .contains("wrong name: carts", "named after the module", "--from")
                .doesNotContain("Replace it");
    }

    /** As an install without a load leaves it: the way back for all nodes is to load the files of before. */
    @Test
    void aFileThatIsNotTheOneThatWasSentIsReplacedAlsoWhereTheNodeRunsThatOne() {
        Reloads r = Reloads.of("n1", "n2")
                .module("n1", new ObservedModule("carts", "aaaa", "bbbb", "aaaa", Change.NONE, "", false, ""))
                .module("n2", new ObservedModule("carts", "aaaa", "aaaa", "aaaa", Change.NONE, "", false, ""))
                .from(ARCHIVE);

        Reload reload = r.plan().reload().orElseThrow();

        assertThat(reload.changes().keySet()).containsExactly("n1");
        assertThat(reload.of("n1")).containsExactly(new Reload.Change("carts", "aaaa", "aaaa"));
    }

    @Test
    void whatCouldNotBeComparedWaitsForAnOperatorBeforeTheFirstNode() {
        Plan plan = Reloads.changed("n1", "n2")
                .module("n2", "carts", Change.UNKNOWN, "no debug information")
                .plan();

        assertThat(plan.evidence().manual()).singleElement().satisfies(m -> {
            assertThat(m.beforeBatch()).isEqualTo(1);
            assertThat(m.title()).contains("carts");
            assertThat(m.lines()).containsExactly("n2: no debug information");
        });
    }

    @Test
    void nothingIsPlannedWhenNothingHasChanged() {
        Reloads r =
                Reloads.of("n1", "n2").module("n1", "carts", Change.NONE, "").module("n2", "carts", Change.NONE, "");

        assertThat(r.refused().code()).isEqualTo("NOTHING_CHANGED");
        assertThat(r.only("carts").refused().sentence()).contains("carts");
    }

    /** As an aborted rollout leaves them: each runs what it has, and not all have the same. */
    @Test
    void nodesThatDifferAreNamedEvenIfThereIsNothingToLoad() {
        Reloads r = Reloads.of("n1", "n2")
                .module("n1", new ObservedModule("carts", "aaaa", "aaaa", "", Change.NONE, "", false, ""))
                .module("n2", new ObservedModule("carts", "dddd", "dddd", "", Change.NONE, "", false, ""));

        assertThat(r.refused().code()).isEqualTo("NOTHING_CHANGED");
        assertThat(r.refused().sentence()).contains("carts", "n1 aaaa", "n2 dddd", "--from");
    }

    @Test
    void filesThatAreNoModulesAreNoModulesThatRunAlready() {
        PlanResult.Refused no = Reloads.of("n1", "n2")
                .module("n1", "carts", Change.NONE, "")
                .from(ARCHIVE)
                .refused();

        assertThat(no.code()).isEqualTo("UNKNOWN_MODULE");
    }

    @Test
    void nodesThatDifferAreNamed() {
        Reloads r = Reloads.changed("n1", "n2", "n3")
                .module("n2", new ObservedModule("carts", "dddd", "bbbb", "", Change.CODE, "", false, ""))
                .module("n3", new ObservedModule("other", "eeee", "eeee", "", Change.NONE, "", false, ""));

        assertThat(differences(r.plan())).anySatisfy(s -> assertThat(s).contains("n1, n3 aaaa", "n2 dddd"));
    }

    @Test
    void whatWillStillDifferIsSaidOfTheNodesAndTheModule() {
        Reloads r = Reloads.changed("n1", "n2")
                .module("n2", new ObservedModule("carts", "aaaa", "dddd", "", Change.CODE, "", false, ""));

        assertThat(differences(r.plan()))
                .singleElement()
                .satisfies(s -> assertThat(s).startsWith("the nodes will run different versions of carts"));
    }

    @Test
    void aNodeWithoutTheModuleStaysWithout() {
        Reloads r = Reloads.of("n1", "n2").module("n1", "carts", Change.CODE, "");

        assertThat(differences(r.plan()))
                .singleElement()
                .satisfies(s -> assertThat(s).contains("n2", "carts"));
        assertThat(r.plan().reload().orElseThrow().of("n2")).isEmpty();
    }

    @Test
    void ofAnArchiveOnlyWhatIsInItIsLoaded() {
        Reloads r = Reloads.changed("n1", "n2").from(ARCHIVE);
        for (String n : List.of("n1", "n2")) {
            r.module(n, new ObservedModule("motd", "", "", "ffff", Change.CODE, "", false, ""));
        }

        Reload reload = r.plan().reload().orElseThrow();

        assertThat(reload.names()).containsExactly("motd");
        assertThat(reload.artifact()).contains(ARCHIVE);
        assertThat(reload.of("n1")).containsExactly(new Reload.Change("motd", "", "ffff"));
        assertThat(Reloads.changed("n1", "n2")
                        .from(ARCHIVE)
                        .only("carts")
                        .refused()
                        .code())
                .isEqualTo("UNKNOWN_MODULE");
    }

    @Test
    void whatTheAgentsSayIsPartOfWhatThePlanRestsOn() {
        Reloads r = Reloads.changed("n1", "n2");
        Plan plan = r.plan();
        Reload reload = plan.reload().orElseThrow();

        assertThat(PlanBasis.modules(reload, r.seen())).isEqualTo(plan.basis());
        r.module("n2", new ObservedModule("carts", "aaaa", "9999", "", Change.CODE, "", false, ""));
        assertThat(PlanBasis.modules(reload, r.seen())).isNotEqualTo(plan.basis());
        assertThat(PlanBasis.modules(reload, new TreeMap<>())).isNotEqualTo(plan.basis());
    }

    @Test
    void aClusterThatIsNotReadyIsRefused() {
        assertThat(Reloads.changed("n1", "n2").mute("n2").refused().code()).isEqualTo("NODE_SILENT");
        Reloads mixed = Reloads.changed("n1", "n2");
        mixed.situation().runs("n2", "24.12");
        assertThat(mixed.refused().code()).isEqualTo("MIXED_VERSIONS");
    }

    @Test
    void aRecipeWithoutModulesOffersTheRestart() {
        Situation s = Situation.of("shop", "23.04", "23.04", "n1", "n2");

        PlanResult result = ReloadPlanner.plan(
                s.inputs(),
                s.request(),
                new ReloadPlanner.Choice(List.of(), Optional.empty(), new TreeMap<>(Map.of())));

        assertThat(result).isInstanceOfSatisfying(PlanResult.Refused.class, no -> {
            assertThat(no.code()).isEqualTo("NO_MODULES");
            assertThat(no.sentence()).contains("rota restart chat");
        });
    }

    @Test
    void aCanaryGoesFirst() {
        Reloads r = Reloads.changed("n1", "n2", "n3");
        PlanRequest request = PlanRequests.like(r.situation().request())
                .canaries(new Canaries(0, List.of("n3"), true))
                .request();

        assertThat(r.result(request)).isInstanceOfSatisfying(PlanResult.Planned.class, p -> {
            assertThat(lines(p.plan())).contains("reload n3: n3 install reload verify");
            assertThat(lines(p.plan()).get(3)).startsWith("reload n3");
            assertThat(p.plan().turns().pausesBefore()).containsExactly(2);
            assertThat(p.plan().options().failure()).isEqualTo(FailurePolicy.DEFAULT);
        });
    }

    @Test
    void anIncompleteListDoesNotMeanThatNothingHasChanged() {
        Reloads r = Reloads.of("n1", "n2").problem("n2", "cannot read the plugins");
        assertThat(r.refused().code()).isEqualTo("QUERY_FAILED");
        assertThat(r.module("n1", "carts", Change.CODE, "").refused().sentence())
                .contains("n2", "cannot read the plugins");
        assertThat(r.module("n2", "carts", Change.CODE, "").plan().hops().get(0).reasons())
                .anyMatch(reason -> reason.sentence().contains("cannot read the plugins"));
        assertThat(r.module("n2", "carts", Change.NONE, "").only("carts").plan().reload())
                .isPresent();
    }

    private static Plan attended(Reloads reloads, boolean attended, String... tests) {
        Situation shop = reloads.situation().recipeText(text -> text + """
        smoke: [{title: login, run: [shopctl, login]}]
        test_account: {test: login, create: {run: [shopctl, add]}, remove: {run: [shopctl, remove]}}
        """);
        shop.inputs()
                .observations()
                .forEach((node, o) -> shop.see(
                        node,
                        o.withSmoke(Optional.of(
                                new SmokeReport(List.of(tests), new TreeMap<>(), List.of(), List.of(), false)))));
        var reload = new OperationRequest.Reload(List.of(), "", Optional.empty(), "", attended);
        return ((PlanResult.Planned) reloads.result(
                        new PlanRequest("chat", reload, shop.request().options(), false)))
                .plan();
    }

    @Test
    void onlyAnAttendedReloadWithoutALoginTestAsksAfterTheFirstNode() {
        Plan plan = attended(Reloads.changed("n1", "n2"), true);
        assertThat(plan.evidence().manual())
                .singleElement()
                .satisfies(step -> assertThat(
                                plan.batches().get(step.beforeBatch()).lane("n2"))
                        .isPresent());

        assertThat(attended(Reloads.changed("n1", "n2"), true, "login")
                        .evidence()
                        .manual())
                .isEmpty();
        assertThat(attended(Reloads.changed("n1", "n2"), false).evidence().manual())
                .isEmpty();
        assertThat(attended(Reloads.changed("n1"), true).evidence().manual()).isEmpty();
    }

    @Test
    void noWayBackIsPromisedWithoutAFileOfTheRunningCode() {
        Plan plan = Reloads.changed("n1", "n2")
                .module("n2", new ObservedModule("carts", "aaaa", "bbbb", "", Change.CODE, "", false, "", true))
                .plan();
        assertThat(ReloadRollbackPlanner.obstacle(plan)).isPresent();
        assertThat(ReloadRollbackPlanner.obstacle(Reloads.changed("n1", "n2").plan()))
                .isEmpty();
    }
}
