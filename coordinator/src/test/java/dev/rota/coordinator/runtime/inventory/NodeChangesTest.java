package dev.rota.coordinator.runtime.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Inventory.Cluster;
import dev.rota.coordinator.domain.inventory.Inventory.Node;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.doctor.DriftAcceptance;
import dev.rota.coordinator.runtime.loop.ClusterConfig.Settings;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.coordinator.script.Task;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Run-time changes and reloads on one coordinator, whose configuration lists n1, n2 and n3 in cluster chat. */
class NodeChangesTest {
    private static final Optional<String> NO_ZONE = Optional.empty();

    @TempDir
    Path directory;

    private Shop shop;
    private Coordinator coordinator;
    private NodeChanges changes;
    private int requests;

    @BeforeEach
    void start() throws Exception {
        shop = new Shop(directory);
        coordinator = shop.coordinator();
        changes = coordinator.nodeChanges();
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void addedNodesFollowTheConfiguredOnesAndASuccessorTakesItsPredecessorsPlace() {
        changes.add(id(), "chat", "z9", zone(Optional.of("b")), "", "ada").join();
        add("chat", "a1", "").join();
        changes.replace(id(), "n2", "n7", NO_ZONE, "ada").join();
        changes.replace(id(), "n7", "n8", Optional.of("c"), "ada").join();
        changes.replace(id(), "z9", "y9", NO_ZONE, "ada").join();

        assertThat(coordinator.state().inventory().cluster("chat").orElseThrow().nodes())
                .containsExactly(
                        new Node("n1", ""),
                        new Node("n8", "c"),
                        new Node("n3", ""),
                        new Node("y9", "b"),
                        new Node("a1", ""));
        assertThat(coordinator.config().inventory())
                .isEqualTo(coordinator.state().inventory());
    }

    @Test
    void aClusterComesWithItsFirstNodeAndGoesWithItsLast() {
        assertRefused(add("queue", "q1", ""), "NO_CLUSTER", "--recipe");

        assertThat(add("queue", "q1", "rabbitmq").join().nodes()).containsExactly("q1");
        assertThat(add("queue", "q2", "").join().nodes()).containsExactly("q1", "q2");
        remove("q1").join();
        assertThat(remove("q2").join().nodes()).isEmpty();

        assertThat(coordinator.state().inventory().cluster("queue")).isEmpty();
        assertThat(coordinator.state().registry().inventory()).isEqualTo(InventoryChanges.NONE);
    }

    @Test
    void badRequestsWriteNothing() {
        long index = shop.journal().committedIndex();

        assertRefused(add("chat", "n 4", ""), "USAGE", "not a valid node name");
        assertRefused(add("../x", "n4", "shop"), "USAGE", "not a valid cluster name");
        assertRefused(changes.add(id(), "chat", "n4", zone(Optional.of("a\nb")), "", "ada"), "USAGE", "zone");
        assertRefused(add("chat", "n4", "etcd"), "RECIPE_DIFFERS", "uses recipe shop");
        assertRefused(add("queue", "q1", "rabbit"), "NO_PRODUCT", "rabbitmq");
        assertRefused(add("queue", "n1", "rabbitmq"), "NAME_TAKEN", "already in cluster chat");
        assertRefused(changes.replace(id(), "n1", "n2", NO_ZONE, "ada"), "NAME_TAKEN", "n2");
        assertRefused(remove("n9"), "NO_NODE", "n9");
        assertThat(add("chat", "n1", "").join().hints())
                .singleElement()
                .asString()
                .contains("nothing was changed");

        assertThat(shop.journal().committedIndex()).isEqualTo(index);
    }

    @Test
    void aRepeatedRequestGetsItsFirstAnswer() {
        changes.remove("same", "n3", Optional.empty(), "ada").join();

        assertThat(changes.remove("same", "n3", Optional.empty(), "ada").join().nodes())
                .containsExactly("n1", "n2");
    }

    @Test
    void aRemovedNodeStaysOutAlthoughTheFileListsItUntilItIsAddedAgain() {
        assertThat(remove("n2").join().hints()).anyMatch(hint -> hint.contains("still listed"));
        assertThat(reload(cluster("chat", "shop", "n1", "n2", "n3", "n4"))).isEmpty();

        assertThat(nodes("chat")).containsExactly("n1", "n3", "n4");
        assertThat(refusal("n2", "any")).get().asString().contains("was removed");
        assertThat(coordinator.agentEvents().inInventory("n2")).isFalse();

        assertThat(add("chat", "n2", "").join().nodes()).containsExactly("n1", "n2", "n3", "n4");
        assertThat(coordinator.state().registry().inventory()).isEqualTo(InventoryChanges.NONE);
    }

    @Test
    void anAddedNodeOverridesALaterEntryOfTheFile() {
        add("queue", "q1", "shop").join();

        assertThat(reload(cluster("chat", "shop", "n1", "q1"), cluster("queue", "shop", "q0")))
                .isEmpty();

        assertThat(nodes("chat")).containsExactly("n1");
        assertThat(nodes("queue")).containsExactly("q0", "q1");
    }

    @Test
    void aReplacementForgetsTheOldMachine() {
        coordinator.agentEvents().connected("n2", hello("old"));
        shop.version("n2", "2.0");
        coordinator
                .newAcceptance()
                .accept("chat", "as found", DriftAcceptance.Statement.NONE, "ada")
                .join();
        assertThat(coordinator.state().clusterFacts().recorded()).containsKey("n2");

        changes.replace(id(), "n2", "n2", NO_ZONE, "ada").join();

        assertThat(coordinator.state().clusterFacts().recorded()).containsOnlyKeys("n1", "n3");
        assertThat(coordinator.state().clusterFacts().recorded().values())
                .allMatch(r -> r.members().isEmpty());
        assertThat(coordinator.agents().node("n2")).isEqualTo(LiveNode.unknown());
        assertThat(nodes("chat")).containsExactly("n1", "n2", "n3");
        assertThat(refusal("n2", "old")).get().asString().contains("was replaced");
        assertThat(refusal("n2", "new")).isEmpty();

        add("chat", "n2", "").join();
        assertThat(refusal("n2", "old")).isEmpty();
    }

    @Test
    void plansBecomeStale() {
        Plan plan = plan();
        add("chat", "n4", "").join();
        assertRefused(apply(plan), "STALE_PLAN", "n4");
        remove("n4").join();

        changes.replace(id(), "n2", "n2", NO_ZONE, "ada").join();
        coordinator.agentEvents().connected("n2", hello("new"));
        assertRefused(apply(plan), "STALE_PLAN", "the machine of node n2 was replaced");

        shop.at(Shop.NOON.plusSeconds(1));
        assertThat(apply(plan()).join().plan().cluster()).isEqualTo("chat");
    }

    @Test
    void aRolloutBlocksChangesOfItsOwnClusterOnly() {
        shop.stepsEnd("stop", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        String rollout = apply(plan()).join().id();

        assertRefused(add("chat", "n4", ""), "CLUSTER_BUSY", rollout);
        assertRefused(remove("n3"), "CLUSTER_BUSY", rollout);
        assertRefused(changes.replace(id(), "n3", "n3", NO_ZONE, "ada"), "CLUSTER_BUSY", rollout);
        assertThat(reload(cluster("chat", "shop", "n1", "n2")))
                .singleElement()
                .asString()
                .contains(rollout);
        assertThat(reload()).singleElement().asString().contains(rollout);
        assertThat(nodes("chat")).containsExactly("n1", "n2", "n3");

        assertThat(add("queue", "q1", "shop").join().nodes()).containsExactly("q1");
        assertThat(reload(cluster("chat", "shop", "n1", "n2", "n3"), cluster("web", "shop", "w1")))
                .isEmpty();
        assertThat(admit("n1", "shop", "").join()).isEqualTo("chat");
    }

    @Test
    void aReloadMayNotTakeABlockerFromARollout() throws Exception {
        Settings plain = coordinator.config().settings();
        ClusterChecks.Blocker blocker = new ClusterChecks.Blocker(
                "backup", new Check.Run(List.of("true")), Duration.ofSeconds(1), Duration.ofSeconds(1));
        ExternalMonitoring blocked = new ExternalMonitoring(
                plain.outside().checks(), Map.of("chat", new ClusterChecks(Optional.empty(), List.of(blocker))));
        assertThat(reload(new Settings(plain.inventory(), plain.recipes(), blocked)))
                .isEmpty();
        String rollout = apply(plan()).join().id();

        assertThat(reload(plain)).singleElement().asString().contains(rollout, "blockers");
        assertThat(coordinator.config().checks("chat").blockers()).containsExactly(blocker);
    }

    @Test
    void aWorkingRunBlocksChangesOfTheClustersItStillNeeds() {
        startRun(PlanRequests.of("chat", "2.0"));

        assertRefused(add("chat", "n4", ""), "RUN_UNFINISHED", "sunday-1");
        assertRefused(add("sunday", "s1", "shop"), "NAME_TAKEN", "sunday-1");
        assertThat(add("queue", "q1", "shop").join().nodes()).containsExactly("q1");
    }

    @Test
    void aStoppedRunKeepsOnlyTheNodesThatItNames() {
        startRun(PlanRequests.of("chat", "2.0").canaries(new Canaries(0, List.of("n3"), false)));
        RunEvent failed = new RunEvent.TaskEnded(ScriptStepResult.Outcome.FAILED, "DRIFT", "refused", Shop.NOON);
        Proposer proposer = coordinator.proposer();
        proposer.submit(() -> proposer.propose(new Entry.RunChanged("", "sunday-1", 0, failed)))
                .join();

        assertRefused(remove("n3"), "RUN_UNFINISHED", "sunday-1");
        assertThat(remove("n2").join().nodes()).containsExactly("n1", "n3");
    }

    @Test
    void aFullClusterTakesAReplacementButNoFurtherNode() {
        String[] full = IntStream.range(0, ClusterLimits.MAX_NODES)
                .mapToObj(i -> "m" + i)
                .toArray(String[]::new);
        add("big", "extra", "shop").join();
        assertThat(reload(cluster("big", "shop", full)))
                .singleElement()
                .asString()
                .contains("1001 nodes");
        remove("extra").join();
        assertThat(reload(cluster("big", "shop", full))).isEmpty();

        assertRefused(add("big", "extra", ""), "TOO_MANY_NODES", "1000");
        assertThat(changes.replace(id(), "m7", "extra", NO_ZONE, "ada").join().nodes())
                .hasSize(full.length);
    }

    @Test
    void aJoiningNodeFindsItsCluster() {
        assertThat(admit("n4", "shop", "").join()).isEqualTo("chat");
        assertThat(admit("e1", "etcd", "").join()).isEqualTo("etcd");
        assertThat(admit("w1", "shop", "web").join()).isEqualTo("web");
        assertThat(admit("w1", "shop", "").join()).isEqualTo("web");
        assertRefused(admit("w2", "shop", ""), "NO_CLUSTER", "several clusters use recipe shop");
        assertRefused(admit("w1", "shop", "chat"), "NAME_TAKEN", "already in cluster web");
        assertRefused(admit("w1", "etcd", ""), "RECIPE_DIFFERS", "uses recipe shop");
        assertRefused(admit("x1", "", ""), "NO_PRODUCT", "known recipes");

        assertThat(reload(cluster("queue", "rabbitmq"))).isEmpty();
        assertThat(coordinator.config().inventory().cluster("queue")).isEmpty();
        assertThat(admit("q1", "rabbitmq", "").join()).isEqualTo("queue");
    }

    @Test
    void aReloadMayNotContradictTheRecipeOfAddedNodes() {
        add("web", "w1", "shop").join();
        Settings now = coordinator.config().settings();
        Settings withoutRecipe = new Settings(new Inventory(List.of()), Recipes.load(null), now.outside());

        assertThat(reload(cluster("web", "etcd"))).singleElement().asString().contains("w1 was added", "shop");
        assertThat(reload(withoutRecipe)).singleElement().asString().contains("uses recipe shop");
        assertThat(coordinator.config().settings()).isSameAs(now);

        // A restart cannot be refused.
        coordinator.config().use(withoutRecipe);
        assertThat(coordinator.newDoctor().configuration().findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.sentence()).contains("uses recipe shop"));
        assertThat(refusal("w1", "any")).get().asString().contains("this coordinator lacks");
        assertRefused(
                shop.operations().plan(id(), PlanRequests.of("web", "2.0").request(), "ada"), "NO_PRODUCT", "shop");
    }

    @Test
    void aComposeApplicationNamesItsClusterUnlessAnotherProductHasThatName() {
        assertThat(admit("w1", "compose.wiki", "").join()).isEqualTo("wiki");
        assertThat(admit("e1", "etcd", "vault").join()).isEqualTo("vault");
        assertThat(admit("v1", "compose.vault", "").join()).isEqualTo("compose.vault");
    }

    private void startRun(PlanRequests upgrade) {
        Script script = new Script(
                "sunday",
                "d".repeat(64),
                "",
                "",
                List.of(new Script.Step("", new Task.Operation(upgrade.request()), false, Optional.empty())),
                List.of(),
                false);
        Proposer proposer = coordinator.proposer();
        proposer.submit(() -> proposer.propose(new Entry.RunStarted(id(), script, "ada", Shop.NOON)))
                .join();
    }

    private String id() {
        return "request-" + ++requests;
    }

    private CompletableFuture<NodeChanges.Result> add(String cluster, String node, String recipe) {
        return changes.add(id(), cluster, node, zone(NO_ZONE), recipe, "ada");
    }

    private CompletableFuture<NodeChanges.Result> remove(String node) {
        return changes.remove(id(), node, Optional.empty(), "ada");
    }

    private CompletableFuture<String> admit(String node, String recipe, String cluster) {
        return coordinator.proposer().submit(() -> changes.admit(new Inventory.Node(node, ""), recipe, cluster, "ada"));
    }

    private Plan plan() {
        return shop.operations()
                .plan(id(), PlanRequests.of("chat", "2.0").request(), "ada")
                .join();
    }

    private CompletableFuture<RolloutState> apply(Plan plan) {
        return coordinator.rollouts().apply(id(), plan.id(), "ada");
    }

    private List<String> reload(Cluster... clusters) {
        Settings now = coordinator.config().settings();
        return reload(new Settings(new Inventory(List.of(clusters)), now.recipes(), now.outside()));
    }

    private List<String> reload(Settings settings) {
        return coordinator.configurationChanges().apply(settings).join();
    }

    private static Cluster cluster(String name, String recipe, String... nodes) {
        return new Cluster(
                name, recipe, Stream.of(nodes).map(n -> new Node(n, "")).toList());
    }

    private List<String> nodes(String cluster) {
        return coordinator.state().inventory().cluster(cluster).orElseThrow().nodeNames();
    }

    private Hello hello(String instance) {
        return Hello.newBuilder()
                .setRecipe("shop")
                .setRecipeDigest(coordinator
                        .config()
                        .recipes()
                        .find("shop")
                        .map(Recipe::digest)
                        .orElse(""))
                .setInstance(instance)
                .build();
    }

    private Optional<String> refusal(String node, String instance) {
        return coordinator.agentEvents().admit(node, hello(instance));
    }

    private static void assertRefused(CompletableFuture<?> request, String code, String text) {
        assertThatThrownBy(request::join).cause().isInstanceOfSatisfying(Refusal.class, refusal -> {
            assertThat(refusal).hasMessageContaining(text);
            assertThat(refusal.code()).isEqualTo(code);
        });
    }

    private static NodeChanges.Settings zone(Optional<String> zone) {
        return new NodeChanges.Settings(zone, Optional.empty(), Optional.empty());
    }
}
