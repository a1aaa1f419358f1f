package dev.rota.coordinator.runtime.script;

import static dev.rota.coordinator.fixture.Scripts.announce;
import static dev.rota.coordinator.fixture.Scripts.check;
import static dev.rota.coordinator.fixture.Scripts.in;
import static dev.rota.coordinator.fixture.Scripts.manual;
import static dev.rota.coordinator.fixture.Scripts.onlyIf;
import static dev.rota.coordinator.fixture.Scripts.reload;
import static dev.rota.coordinator.fixture.Scripts.restart;
import static dev.rota.coordinator.fixture.Scripts.script;
import static dev.rota.coordinator.fixture.Scripts.upgrade;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.CoordinatorTest;
import dev.rota.coordinator.runtime.FakeAgents;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.script.ScriptControl.Checkup;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.coordinator.script.ScriptStepResult.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts from the operator's request to their end, with agents that answer at once and commands that say what the test says. */
class ScriptRunnerTest {
    private static final String ARTIFACT = "a".repeat(64);
    private static final List<String> NODES = List.of("n1", "n2");
    private static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: ["/bin/version"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: {run: ["/bin/members"], each: '(?<member>\\S+)'}
            member: "${node.name}"
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{run: ["/bin/stop"]}]}
              install: {do: [{link: {path: /opt/shop/current, to: /opt/shop/next}}]}
              start: {do: [{run: ["/bin/start"]}]}
            """ + Reloads.MODULES;

    private static final Script SUNDAY = script(
            "sunday", announce("it begins"), upgrade("chat", "2.0"), reload("chat"), check("backup"), restart("chat"));

    @TempDir
    private Path directory;

    private final Map<String, String> complaints = new ConcurrentHashMap<>();
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    private final List<byte[]> entries = MemoryJournal.empty();
    private final CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
    private MemoryJournal journal = new MemoryJournal(entries, 1);
    private FakeAgents agents;
    private Coordinator coordinator;
    private ScriptControl scripts;

    @BeforeEach
    void start() throws Exception {
        Files.writeString(directory.resolve("shop.yaml"), RECIPE);
        lead(1);
        Release release = new Release(
                "shop",
                Version.parse("2.0"),
                new Release.ArtifactRef(ARTIFACT, 1, "shop.tgz"),
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                "ann");
        catalogue().add("add", release).join();
    }

    @AfterEach
    void stop() {
        coordinator.close();
    }

    /** Another coordinator takes the journal over, and the agents find it. */
    private void lead(long term) throws Exception {
        if (agents != null) {
            agents.hangUp();
        }
        journal = new MemoryJournal(entries, term);
        Inventory.Cluster chat = new Inventory.Cluster(
                "chat",
                "shop",
                NODES.stream().map(n -> new Inventory.Node(n, "")).toList(),
                new TreeMap<>());
        coordinator = new Coordinator(
                journal,
                relay,
                new Inventory(List.of(chat)),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                Recipes.load(directory),
                new CoordinatorTest.NoLogs(),
                () -> Instant.now().plus(ahead.get()).truncatedTo(ChronoUnit.MICROS),
                failure -> {
                    throw new AssertionError(failure);
                },
                new ExternalMonitoring(
                        (check, timeout, answer) -> answer.accept(answer((Check.Run) check)),
                        Map.of(),
                        Map.of("backup", command("backup"), "full", command("full")),
                        ReviewRule.OPTIONAL));
        coordinator.start();
        if (agents == null) {
            String recipe = RecipeLoader.load(RECIPE, "shop").digest();
            agents = new FakeAgents(ARTIFACT, recipe, coordinator, "1.0", NODES);
            relay.to(agents);
        }
        agents.connectAll(coordinator);
        PlanCreation operations =
                coordinator.newOperations(new MemoryArtifacts(), product -> NoteSource.NONE, Runnable::run);

        scripts = coordinator.newScripts(operations);
        coordinator.startScripts(operations);
    }

    private Catalogue catalogue() {
        return coordinator.newCatalogue(new MemoryArtifacts().with(ARTIFACT, new byte[1]), ArtifactReplication.ALONE);
    }

    private static NamedCommand command(String name) {
        return new NamedCommand(new Check.Run(List.of(name)), Duration.ofSeconds(5), false);
    }

    private CheckResult answer(Check.Run asked) {
        String complaint = complaints.getOrDefault(asked.command().get(0), "");
        return new CheckResult(complaint.isEmpty(), complaint);
    }

    private Run run(String request, Script script) {
        return scripts.run(request, script, "ann").join();
    }

    private Run awaitRun(String id, Predicate<Run> holds) {
        await().until(() -> coordinator.state().runs().find(id).filter(holds).isPresent());
        return coordinator.state().runs().find(id).orElseThrow();
    }

    private List<String> rollouts() {
        return coordinator.state().inOrder().stream()
                .map(r -> r.plan().operation().label() + " " + r.status().label())
                .toList();
    }

    private long announced() {
        return entries.stream()
                .flatMap(record -> JournalState.cause(record).stream())
                .filter(Entry.Announced.class::isInstance)
                .count();
    }

    @Test
    void aFailingCheckStopsTheRunAndTheSameScriptContinuesFromThere() {
        NODES.forEach(n -> agents.file(n, "new"));
        complaints.put("backup", "it is two days old");

        String id = run("q1", SUNDAY).id();
        Run stopped = awaitRun(id, r -> r.status() instanceof RunStatus.Stopped);

        assertThat(stopped.number()).isEqualTo(4);
        ScriptStepResult end = ((RunStatus.Stopped) stopped.status()).end();
        assertThat(end.code()).isEqualTo("CHECK_FAILED");
        assertThat(end.said()).isEqualTo("command backup: it is two days old");
        assertThat(rollouts()).containsExactly("upgrade succeeded", "reload succeeded");
        assertThat(NODES)
                .allMatch(n -> agents.version(n).equals("2.0") && agents.runs(n).equals("new"));

        complaints.clear();
        assertThat(run("q2", SUNDAY).id()).isEqualTo(id);
        Run done = awaitRun(id, Run::ended);

        assertThat(done.status()).isInstanceOf(RunStatus.Succeeded.class);
        assertThat(done.ends()).extracting(ScriptStepResult::attempt).containsExactly(1, 1, 1, 2, 1);
        assertThat(rollouts()).containsExactly("upgrade succeeded", "reload succeeded", "restart succeeded");
        assertThat(announced()).isEqualTo(1);
    }

    @Test
    void theSameCommandNeverDoublesARun() {
        Script script = script("sunday", manual("look around"), upgrade("chat", "2.0"));

        Run first = run("q1", script);
        assertThat(run("q1", script)).isEqualTo(first);
        assertThat(run("q2", script)).isEqualTo(first);
        scripts.confirm("q3", "sunday", "bob").join();
        awaitRun(first.id(), Run::ended);

        assertThat(run("q1", script).id()).isEqualTo(first.id());
        assertThat(run("q4", script).id()).as("anew once it has ended").isEqualTo("sunday-2");
        assertThat(rollouts()).containsExactly("upgrade succeeded");
    }

    @Test
    void whatIsToBeDoneOnceIsNotDoneAgain() {
        Script today = script("sunday", restart("chat")).once("2026-03-01");

        String id = run("q1", today).id();
        awaitRun(id, Run::ended);

        assertThat(run("q2", today).id()).isEqualTo(id);
        assertThat(run("q3", today.once("2026-03-08")).id()).isEqualTo("sunday-2");
    }

    @Test
    void whereverTheLeaderDiesTheNextOneContinuesAndDoublesNothing() throws Exception {
        Script script = script("sunday", announce("it begins"), restart("chat"), check("backup"));
        long term = 1;
        int runs = 0;
        boolean died = true;
        for (long revision = 0; died; revision++) {
            long last = revision;
            MemoryJournal dying = journal;
            String id = "sunday-" + (runs + 1);
            coordinator.watchers().watch(changed -> {
                boolean now = coordinator
                        .state()
                        .runs()
                        .find(id)
                        .filter(r -> r.revision() == last && !r.ended())
                        .isPresent();
                if (now && dying.leader()) {
                    dying.lose("");
                }
            });
            var begun = scripts.run("q" + revision, script, "ann");
            await().until(() -> begun.isDone() && (!dying.leader() || ended(id)));
            died = !dying.leader();
            if (died) {
                coordinator.close();
                lead(++term);
            }
            runs++;
            awaitRun(id, Run::ended);

            assertThat(rollouts())
                    .as("died at revision %d", revision)
                    .hasSize(runs)
                    .allMatch("restart succeeded"::equals);
            assertThat(announced()).as("died at revision %d", revision).isEqualTo(runs);
        }
        assertThat(runs).as("announced, begun, restarted, checked").isEqualTo(5);
    }

    private boolean ended(String id) {
        return coordinator.state().runs().find(id).filter(Run::ended).isPresent();
    }

    @Test
    void nothingBeginsBeforeTheWindowOpens() {
        Instant opens = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.HOURS);
        Window night = new Window(
                "night",
                "UTC",
                LocalDateTime.ofInstant(opens, ZoneOffset.UTC),
                "",
                List.of(),
                List.of(),
                Duration.ofHours(4),
                Scope.ALL,
                "ann",
                coordinator.clock().now());
        coordinator.calendar().add("w", night, false).join();
        Script script = in("night", script("sunday", announce("it begins"), restart("chat"), check("backup")));

        String id = run("q1", script).id();
        assertThat(RunAdmission.admission(coordinator.state().calendar(), script, Instant.now())
                        .next())
                .contains(opens);
        SortedMap<Integer, Script.Step> steps = new TreeMap<>();
        assertThatThrownBy(() -> scripts.atOnce(
                        script, 1, scripts.check(steps, false, "ann").join()))
                .isInstanceOfSatisfying(
                        Refusal.class, no -> assertThat(no.code()).isEqualTo("OUTSIDE_WINDOW"))
                .hasMessageContaining("window night is closed; the next opening starts at " + opens);
        assertThat(coordinator.state().runs().find(id).orElseThrow().status()).isInstanceOf(RunStatus.Waiting.class);
        assertThat(announced()).isZero();

        ahead.set(Duration.between(Instant.now(), opens.plusSeconds(1)));
        awaitRun(id, Run::ended);

        assertThat(announced()).isEqualTo(1);
        assertThat(rollouts()).containsExactly("restart succeeded");
    }

    @Test
    void whileEverythingIsHeldNoStepBegins() {
        CalendarChanges calendar = coordinator.calendar();
        calendar.holdAll("h", "the storage is failing", "ann").join();
        Script script = script("sunday", announce("it begins"), manual("look around"));
        String id = run("q1", script).id();
        for (int i = 0; i < 3; i++) {
            assertThat(run("q1", script).number())
                    .as("after all that was posted to the loop")
                    .isEqualTo(1);
        }
        assertThat(announced()).isZero();

        calendar.releaseAll("r", "ann").join();
        awaitRun(id, r -> r.manualTask().isPresent());

        assertThat(announced()).isEqualTo(1);
    }

    @Test
    void anUpgradeWithNothingToInstallFailsIfANodeDoesNotServe() {
        NODES.forEach(n -> agents.version(n, "2.0"));
        agents.unhealthy("n2");
        assertThat(scripts.check(new TreeMap<>(Map.of(1, upgrade("chat", "2.0"))), false, "ann")
                        .join()
                        .problems())
                .extracting(ScriptControl.Problem::code)
                .containsExactly("NODE_UNHEALTHY");

        Run run = awaitRun(
                run("q1", script("sunday", upgrade("chat", "2.0"))).id(),
                r -> r.ended() || r.status() instanceof RunStatus.Stopped);

        assertThat(run.status())
                .isInstanceOfSatisfying(
                        RunStatus.Stopped.class,
                        stopped -> assertThat(stopped.end().code()).isEqualTo("NODE_UNHEALTHY"));
    }

    @Test
    void anUpgradeWithNothingToInstallIsAProblemIfANodeIsSilent() {
        NODES.forEach(n -> agents.version(n, "2.0"));
        agents.disconnect("n2");

        assertThat(scripts.check(new TreeMap<>(Map.of(1, upgrade("chat", "2.0"))), false, "ann")
                        .join()
                        .problems())
                .extracting(ScriptControl.Problem::code)
                .containsExactly("NODE_SILENT");
    }

    @Test
    void aStepWhoseConditionDoesNotHoldIsLeftOutAndOneWithNothingToDoIsDone() {
        complaints.put("full", "no");
        NODES.forEach(n -> agents.version(n, "2.0"));

        Run done = awaitRun(
                run("q1", script("sunday", onlyIf("full", restart("chat")), upgrade("chat", "2.0")))
                        .id(),
                Run::ended);

        assertThat(done.ends()).extracting(ScriptStepResult::outcome).containsExactly(Outcome.SKIPPED, Outcome.DONE);
        assertThat(done.ends()).extracting(ScriptStepResult::said).first().isEqualTo("command full: no");
        assertThat(done.ends().get(1).said()).startsWith("nothing to do: ");
        assertThat(rollouts()).isEmpty();
    }

    @Test
    void aRunThatIsEndedEndsTheRolloutOfItsStep() {
        agents.answer(
                s -> s.getId().getPhase().equals("stop") && s.getId().getNode().equals("n1")
                        ? dev.rota.wire.agent.v1.StepOutcome.STEP_OUTCOME_FAILED
                        : dev.rota.wire.agent.v1.StepOutcome.STEP_OUTCOME_DONE);
        String id =
                run("q1", script("sunday", restart("chat"), announce("done"))).id();
        await().until(() -> coordinator.state().inOrder().stream()
                .anyMatch(r -> r.status().label().equals("held")));
        String rollout = coordinator.state().inOrder().get(0).id();

        scripts.abort("q2", id, "bob").join();
        assertThat(coordinator.state().runs().find(id).orElseThrow().status())
                .as("what becomes of the node is for a person to decide")
                .isInstanceOf(RunStatus.Aborting.class);
        coordinator
                .rollouts()
                .control("q3", rollout, Event.Control.ABORT, "bob")
                .join();
        Run ended = awaitRun(id, Run::ended);

        assertThat(ended.status()).isInstanceOf(RunStatus.Aborted.class);
        assertThat(ended.ends()).hasSize(1);
        assertThat(coordinator
                        .state()
                        .rollout(rollout)
                        .map(RolloutState::status)
                        .orElseThrow()
                        .ended())
                .isTrue();
        assertThat(announced()).isZero();
    }

    @Test
    void everythingThatIsWrongIsFoundBeforeAnythingIsDone() {
        SortedMap<Integer, Script.Step> steps = new TreeMap<>(Map.of(
                1, upgrade("chat", "2.0"),
                2, upgrade("caht", "2.0"),
                3, upgrade("chat", "9.9"),
                4, check("bakcup"),
                5, onlyIf("nobody", manual("look")),
                6, restart("chat"),
                7, check("backup")));

        Checkup found = scripts.check(steps, false, "ann").join();

        assertThat(found.problems())
                .extracting(p -> p.step() + " " + p.key() + " " + p.code())
                .containsExactly(
                        "2 upgrade.cluster NO_CLUSTER",
                        "3 upgrade.to NO_RELEASE",
                        "4 check.command NO_COMMAND",
                        "5 only-if.command NO_COMMAND");
        assertThat(found.plans()).containsOnlyKeys(1);
        assertThat(found.remarks()).containsOnlyKeys(6);
        assertThat(coordinator.state().plans()).isEmpty();
    }

    @Test
    void aScriptThatWasChangedIsNotTakenForTheOneInProgress() {
        run("q1", script("sunday", manual("look around")));

        assertThatThrownBy(() -> run("q2", script("sunday", manual("look away"))))
                .cause()
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("run sunday-1 is in progress with a different version of the script");
        assertThatThrownBy(() -> run("q3", script("chat", manual("look"))))
                .cause()
                .hasMessageContaining("'chat' is the name of a cluster");
    }
}
