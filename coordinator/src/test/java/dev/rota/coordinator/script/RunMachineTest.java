package dev.rota.coordinator.script;

import static dev.rota.coordinator.fixture.Scripts.announce;
import static dev.rota.coordinator.fixture.Scripts.check;
import static dev.rota.coordinator.fixture.Scripts.continues;
import static dev.rota.coordinator.fixture.Scripts.in;
import static dev.rota.coordinator.fixture.Scripts.manual;
import static dev.rota.coordinator.fixture.Scripts.onlyIf;
import static dev.rota.coordinator.fixture.Scripts.script;
import static dev.rota.coordinator.fixture.Scripts.upgrade;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.script.ScriptStepResult.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a run gets from step to step, and what does not fit where. */
class RunMachineTest {
    private static final Instant AT = Instant.parse("2026-03-01T12:00:00Z");

    private static final Script FOUR =
            script("sunday", announce("it begins"), upgrade("chat", "2.0"), check("backup"), manual("tell them"));

    private static final Map<String, RunEvent> EVENTS = events(FOUR);

    private static Map<String, RunEvent> events(Script script) {
        Map<String, RunEvent> all = new LinkedHashMap<>();
        all.put("opened", new RunEvent.Opened(AT));
        all.put("condition held", new RunEvent.ConditionHeld(AT));
        all.put("rollout begun", new RunEvent.RolloutBegun("chat-1", AT));
        for (Outcome o : Outcome.values()) {
            all.put(o.label(), new RunEvent.TaskEnded(o, "", "so", AT));
        }
        all.put("resumed", new RunEvent.Resumed(script, "bob", AT));
        all.put("confirmed", new RunEvent.Confirmed("bob", AT));
        all.put("aborted", new RunEvent.Aborted("bob", AT));
        return all;
    }

    private static Run begin(Script script) {
        return Run.start("sunday-1", script, "ann", AT);
    }

    private static Run after(Run run, String... events) {
        Run now = run;
        for (String name : events) {
            RunEvent event = Objects.requireNonNull(events(run.script()).get(name));
            now = ((RunMachine.Move.To) RunMachine.next(now, event)).run();
        }
        return now;
    }

    /** What fits where a run is after these events, with where it leads to. */
    private static List<String> fits(Run run) {
        List<String> fits = new ArrayList<>();
        EVENTS.forEach((name, event) -> {
            if (RunMachine.next(run, event) instanceof RunMachine.Move.To to) {
                fits.add(name + " -> " + where(to.run()));
                assertThat(to.run().revision()).isEqualTo(run.revision() + 1);
            }
        });
        return fits;
    }

    private static String where(Run run) {
        String status = run.status().getClass().getSimpleName();
        return run.ended() || run.status() instanceof RunStatus.Succeeded
                ? status
                : status + " " + run.number()
                        + run.work()
                                .map(w -> (w.attempt() > 1 ? " again" : "")
                                        + (w.asking() ? " asking" : "")
                                        + (w.rollout().isEmpty() ? "" : " by " + w.rollout()))
                                .orElse("");
    }

    @Test
    void everyEventHasASampleHere() {
        // ScriptCommandsTest has the events of commands, which depend on the run's earlier ones.
        Stream<Class<?>> ofCommands = Stream.of(
                RunEvent.CommandChanged.class,
                RunEvent.Closed.class,
                RunEvent.Halted.class,
                RunEvent.UndoRetried.class);
        assertThat(Stream.concat(EVENTS.values().stream().map(Object::getClass).distinct(), ofCommands))
                .containsExactlyInAnyOrder(RunEvent.class.getPermittedSubclasses());
    }

    @Test
    void eachStepFollowsTheOneBefore() {
        assertThat(fits(begin(FOUR))).containsExactly("done -> Working 2", "failed -> Stopped 1", "aborted -> Aborted");
        assertThat(fits(after(begin(FOUR), "done")))
                .containsExactly(
                        "rollout begun -> Working 2 by chat-1",
                        "done -> Working 3",
                        "skipped -> Working 3",
                        "failed -> Stopped 2",
                        "aborted -> Aborting 2");
        assertThat(fits(after(begin(FOUR), "done", "rollout begun")))
                .containsExactly("done -> Working 3", "failed -> Stopped 2", "aborted -> Aborting 2 by chat-1");
        assertThat(fits(after(begin(FOUR), "done", "done", "done")))
                .contains("confirmed -> Succeeded", "aborted -> Aborted");
    }

    @Test
    void aRunThatHasStoppedContinuesWhereItWas() {
        Run stopped = after(begin(FOUR), "done", "done", "failed");

        assertThat(fits(stopped)).containsExactly("resumed -> Working 3 again", "aborted -> Aborted");
        Run again = after(stopped, "resumed");
        assertThat(again.by()).isEqualTo("bob");
        assertThat(again.attempt())
                .isNotEqualTo(after(begin(FOUR), "done", "done").attempt());
        assertThat(after(again, "done", "confirmed").ends())
                .extracting(ScriptStepResult::attempt)
                .containsExactly(1, 1, 2, 1);
    }

    @Test
    void anAbortedRunEndsWithTheRolloutOfItsStep() {
        Run aborting = after(begin(FOUR), "done", "aborted");

        assertThat(fits(aborting))
                .containsExactly(
                        "rollout begun -> Aborting 2 by chat-1",
                        "done -> Aborted",
                        "skipped -> Aborted",
                        "failed -> Aborted");
        assertThat(fits(after(aborting, "failed"))).isEmpty();
    }

    @Test
    void aSkippedOperationCountsAsPassedOverAndAnAbortedStepNotAsFinished() {
        Run skipped = after(begin(FOUR), "done", "skipped");
        Run ofCondition = ((RunMachine.Move.To) RunMachine.next(
                        begin(script("sunday", onlyIf("full", upgrade("chat", "2.0")))),
                        new RunEvent.TaskEnded(Outcome.SKIPPED, "CONDITION", "", AT)))
                .run();

        assertThat(new RunResults(skipped).passedOver()).isOne();
        assertThat(new RunResults(ofCondition).passedOver()).isZero();
        assertThat(new RunResults(after(skipped, "aborted")).finished()).isEqualTo(2);
        assertThat(new RunResults(after(skipped, "failed", "aborted")).finished())
                .isEqualTo(2);
    }

    @Test
    void aConditionDecidesWhetherAStepIsDone() {
        Run asking = begin(script("sunday", onlyIf("full", upgrade("chat", "2.0")), manual("rest")));

        assertThat(fits(asking))
                .containsExactly("condition held -> Working 1", "skipped -> Working 2", "aborted -> Aborted");
        assertThat(where(after(asking, "condition held", "failed", "resumed"))).isEqualTo("Working 1 again asking");
    }

    @Test
    void aStepThatMayFailStopsNothing() {
        Run run = begin(script("sunday", continues(check("backup")), manual("rest")));

        assertThat(where(after(run, "failed"))).isEqualTo("Working 2");
        assertThat(after(run, "failed").ends().get(0).outcome()).isEqualTo(Outcome.FAILED);
    }

    @Test
    void whatLeadsToTheFirstOperationWaitsForTheWindow() {
        Script script = in(
                "night",
                script("sunday", announce("it begins"), check("backup"), upgrade("chat", "2.0"), check("chat")));

        assertThat(fits(begin(script))).containsExactly("opened -> Working 1", "aborted -> Aborted");
        assertThat(where(after(begin(script), "opened", "done"))).isEqualTo("Waiting 2");
        assertThat(where(after(begin(script), "opened", "done", "opened", "done")))
                .as("an operation waits by itself")
                .isEqualTo("Working 3");
        assertThat(where(after(begin(script), "opened", "done", "opened", "done", "done")))
                .as("what was done is checked at once")
                .isEqualTo("Working 4");
        assertThat(where(begin(in("night", script("sunday", onlyIf("full", upgrade("chat", "2.0")))))))
                .isEqualTo("Waiting 1");
    }

    @Test
    void aScriptMayBeChangedFromTheStepOnThatHasFailed() {
        Run stopped = after(begin(FOUR), "done", "done", "failed");
        Script.Step[] steps = FOUR.steps().toArray(Script.Step[]::new);

        Script without = script("sunday", steps[0], steps[1], steps[3]);
        assertThat(RunMachine.next(stopped, new RunEvent.Resumed(without, "bob", AT)))
                .isInstanceOfSatisfying(
                        RunMachine.Move.To.class,
                        to -> assertThat(to.run().manualTask()).isPresent());
        assertThat(RunMachine.next(stopped, new RunEvent.Resumed(in("night", FOUR), "bob", AT)))
                .as("in another window")
                .isInstanceOf(RunMachine.Move.To.class);
        assertThat(RunMachine.next(stopped, new RunEvent.Resumed(script("sunday", steps[0], steps[1]), "bob", AT)))
                .as("nothing is left")
                .isInstanceOfSatisfying(
                        RunMachine.Move.To.class,
                        to -> assertThat(to.run().ended()).isTrue());

        steps[1] = upgrade("chat", "3.0");
        for (Script other : List.of(script("sunday", steps), script("sunday", Arrays.copyOf(steps, 1)))) {
            assertThat(RunMachine.next(stopped, new RunEvent.Resumed(other, "bob", AT)))
                    .isInstanceOfSatisfying(RunMachine.Move.Rejected.class, no -> {
                        assertThat(no.code().name()).isEqualTo("OTHER_STEPS");
                        assertThat(no.reason())
                                .startsWith("steps 1 to 2 of run sunday-1 are complete")
                                .contains("rota run abort sunday");
                    });
        }
    }
}
