package dev.rota.coordinator.codec.rollout;

import static dev.rota.coordinator.fixture.Scripts.announce;
import static dev.rota.coordinator.fixture.Scripts.continues;
import static dev.rota.coordinator.fixture.Scripts.in;
import static dev.rota.coordinator.fixture.Scripts.manual;
import static dev.rota.coordinator.fixture.Scripts.onlyIf;
import static dev.rota.coordinator.fixture.Scripts.pause;
import static dev.rota.coordinator.fixture.Scripts.script;
import static dev.rota.coordinator.fixture.Scripts.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.EntryCodec;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.codec.SnapshotCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.CommandRuns;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Runs;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.coordinator.script.ScriptStepResult.Outcome;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.script.Task;
import dev.rota.wire.journal.v1.EntryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What is known of runs is read back as it was written. */
class RunCodecTest {
    private static final Instant AT = Instant.parse("2026-01-05T22:00:00.123456Z");

    private static final Task.Command SILENCE =
            new Task.Command("silence", "unsilence", "chat", new NodeSelection(List.of("n1", "n2"), List.of("n3")));
    private static final CommandRun EXECUTION =
            new CommandRun(6, SILENCE, "n2", CommandRun.State.UNDO_FAILED, 4, AT, AT.plusSeconds(60), "exit 1");
    private static final Script EVERYTHING = in(
                    "night",
                    script(
                            "sunday",
                            announce("it begins"),
                            step(new Task.Check(new CheckTarget.Http(
                                    "https://chat.example.org/", List.of("200..299"), "ok", Duration.ofMinutes(2)))),
                            continues(step(new Task.Operation(PlanRequests.of("chat", "2.0")
                                    .bounds(2, 3)
                                    .allowDowngrade(true)
                                    .assume(Map.of("storage", "sql"))
                                    .again("the port is free now")
                                    .request()))),
                            onlyIf(
                                    "full",
                                    step(new Task.Operation(PlanRequests.of(
                                                    "chat",
                                                    new OperationRequest.Reload(
                                                            List.of("mod_motd"),
                                                            "",
                                                            Optional.of(Version.parse("2.0.1")),
                                                            ""))
                                            .mode(Mode.SOFT)
                                            .gate(Duration.ZERO, Duration.ofSeconds(9))
                                            .percent(30, 50)
                                            .canaries(new Canaries(0, List.of("n1"), true))
                                            .request()))),
                            step(new Task.Operation(
                                    PlanRequests.of("chat", new OperationRequest.Patch(Patch.Reboot.NEVER, true))
                                            .request())),
                            step(SILENCE),
                            step(new Task.Operation(
                                    PlanRequests.of("chat", "0.0").request(), true)),
                            manual("tell them"),
                            pause(Duration.ofMinutes(10))))
            .once("2026-01-05");

    private static final ScriptStepResult END =
            new ScriptStepResult(2, Outcome.FAILED, "CHECK_FAILED", "no backup", "chat-7", AT, AT.plusSeconds(9));

    private static List<RunEvent> events() {
        return List.of(
                new RunEvent.Opened(AT),
                new RunEvent.ConditionHeld(AT),
                new RunEvent.Closed(AT),
                new RunEvent.CommandChanged(EXECUTION, AT),
                new RunEvent.Halted("COMMAND_UNKNOWN", "lost", AT),
                new RunEvent.UndoRetried("ann", AT),
                new RunEvent.RolloutBegun("chat-7", AT),
                new RunEvent.TaskEnded(Outcome.SKIPPED, "CONDITION", "not full", AT),
                new RunEvent.Resumed(EVERYTHING, "ann", AT),
                new RunEvent.Confirmed("ann", AT),
                new RunEvent.Aborted("ann", AT));
    }

    private static List<RunStatus> statuses() {
        RunStatus.Working working = new RunStatus.Working(3, true, "chat-7", AT);
        return List.of(
                new RunStatus.Waiting(2, AT),
                working,
                new RunStatus.Stopped(END),
                new RunStatus.Undoing(AT),
                new RunStatus.Failed(AT, "ann"),
                new RunStatus.Aborting(working, "ann", AT),
                new RunStatus.Succeeded(AT),
                new RunStatus.Aborted("ann", AT));
    }

    private static Entry reread(Entry.RunChanged entry) {
        return RunCodec.decode(
                entry.requestId(),
                EntryRecord.newBuilder().setRunChanged(RunCodec.encode(entry)).build());
    }

    private static Set<Class<?>> kinds(List<?> values) {
        return values.stream().map(Object::getClass).collect(Collectors.toSet());
    }

    @Test
    void everythingHasASample() {
        assertThat(kinds(events())).containsExactlyInAnyOrder(RunEvent.class.getPermittedSubclasses());
        assertThat(kinds(statuses())).containsExactlyInAnyOrder(RunStatus.class.getPermittedSubclasses());
        assertThat(kinds(EVERYTHING.steps().stream().map(Script.Step::task).toList()))
                .containsExactlyInAnyOrder(Task.class.getPermittedSubclasses());
    }

    @Test
    void entriesAreReadBackAsTheyWereWritten() {
        Entry started = new Entry.RunStarted("q1", in("night", script("sunday", announce("it begins"))), "ann", AT);
        assertThat(EntryCodec.decode(RecordedHistory.encode(started))).isEqualTo(started);
        for (RunEvent event : events()) {
            Entry.RunChanged changed = new Entry.RunChanged("", "sunday-1", 17, event);
            assertThat(reread(changed)).isEqualTo(changed);
        }
    }

    @Test
    void runsAreReadBackAsTheyWereWritten() {
        for (RunStatus status : statuses()) {
            Run run = new Run("sunday-1", EVERYTHING, "ann", AT, 17, List.of(END, END), status);
            assertThat(RunCodec.decode(RunCodec.encode(run))).isEqualTo(run);
        }
    }

    @Test
    void snapshotsHaveThem() {
        Run run = new Run("sunday-7", EVERYTHING, "ann", AT, 17, List.of(END), new RunStatus.Succeeded(AT));
        CoordinatorState state = CoordinatorState.empty().with(new Runs(List.of(run), 7, new TreeMap<>()));

        assertThat(SnapshotCodec.decode(RecordedHistory.snapshot(state))).isEqualTo(state);
    }

    @Test
    void snapshotsHaveStandingScriptsAndCleanUps() {
        Script weekly = ScriptCodec.address(
                new Script("sunday", "", "", "night", EVERYTHING.steps(), List.of(announce("over")), true));
        StandingScript standing = new StandingScript(weekly, "ann", AT, AT.plusSeconds(5), "bob", "missed", true);
        Run run = new Run(
                "sunday-7",
                weekly,
                "ann",
                AT,
                17,
                List.of(END),
                new RunStatus.Undoing(AT),
                new CommandRuns(List.of(EXECUTION), 4),
                Optional.of(new RunStatus.Stopped(END)),
                List.of(END));
        CoordinatorState state =
                CoordinatorState.empty().with(new Runs(List.of(run), 7, new TreeMap<>(Map.of("sunday", standing))));

        assertThat(SnapshotCodec.decode(RecordedHistory.snapshot(state))).isEqualTo(state);
    }

    @Test
    void theDigestTellsScriptsApartAndNothingElse() {
        Script other = in("day", EVERYTHING);

        assertThat(ScriptCodec.address(EVERYTHING)).isEqualTo(EVERYTHING);
        assertThat(EVERYTHING.once("").digest()).isEqualTo(EVERYTHING.digest());
        assertThat(other.digest()).isNotEqualTo(EVERYTHING.digest()).hasSize(64);
        assertThat(in("night", other)).isEqualTo(EVERYTHING);
    }
}
