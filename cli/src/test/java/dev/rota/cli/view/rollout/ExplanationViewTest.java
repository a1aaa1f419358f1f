package dev.rota.cli.view.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The first five lines must be enough to resolve a hold. */
class ExplanationViewTest {
    private static final Page PAGE = new Page(100, false, Instant.EPOCH, ZoneOffset.UTC);
    private static final String CAUSE = "n2 failed to start: the process exited (Exec format error)";
    private static final Answer RETRY = answer("retry", "fix the cause on n2, then retry the step");
    private static final Answer ABORT = answer("abort", "end the rollout");
    private static final String TITLE = "m1: run 1 SQL statement (mysql) (23.04/sql.md:6)";
    private static final String SQL = "ALTER TABLE archive ADD COLUMN reply text;";

    @Test
    void aHoldStartsWithItsCauseAndTheNextCommand() {
        assertThat(lines(held(CAUSE).addAllEvidence(Collections.nCopies(80, "output"))))
                .hasSize(ExplanationView.SCREEN)
                .startsWith(
                        "chat-1: held (STEP_FAILED)",
                        "  cause        " + CAUSE,
                        "  next         rota rollouts retry chat-1",
                        "               fix the cause on n2, then retry the step")
                .endsWith("other options:", "  rota rollouts abort chat-1", "      end the rollout");
    }

    @Test
    void aRolloutShowsItsHoldInTheSameOrder() {
        Hold hold = Hold.newBuilder()
                .setCode("STEP_FAILED")
                .setSentence(CAUSE)
                .addEvidence("output")
                .addAnswers(RETRY)
                .addAnswers(ABORT)
                .build();

        assertThat(HoldView.text(hold, PAGE).lines().skip(1))
                .containsExactlyElementsOf(lines(held(CAUSE).addEvidence("output")).stream()
                        .skip(1)
                        .toList());
    }

    @Test
    void aLongCauseDoesNotDisplaceTheCommand() {
        List<String> lines = lines(held("word ".repeat(60) + "last"));

        assertThat(lines.get(2)).endsWith(" ...");
        assertThat(lines.get(3)).endsWith("rota rollouts retry chat-1");
        assertThat(lines.get(5)).startsWith("  full cause ");
        assertThat(lines).anyMatch(line -> line.endsWith("last"));
    }

    @Test
    void aCommandIsNeverFolded() {
        String command = "rota rollouts retry " + "x".repeat(120);

        assertThat(lines(held(CAUSE).setAnswers(0, RETRY.toBuilder().setCommand(command))))
                .contains("  next         " + command);
    }

    @Test
    void aManualStepShowsWhatToDoBeforeTheCommand() {
        assertThat(lines(manual("manual step m1 must be confirmed: run 1 SQL statement (mysql)")))
                .startsWith(
                        "chat-1: held (MANUAL_STEP)",
                        "  cause        manual step m1 must be confirmed: run 1 SQL statement (mysql)",
                        "  to do        " + SQL,
                        "  next         rota rollouts confirm chat-1")
                .contains("  | " + TITLE);
    }

    @Test
    void aTitleThatTheCauseOmitsIsPartOfWhatToDo() {
        assertThat(lines(manual("manual step m1 must be confirmed")
                                .clearTask()
                                .addTask(TITLE)
                                .addTask(SQL))
                        .subList(2, 5))
                .containsExactly(
                        "  to do        " + TITLE,
                        "               " + SQL,
                        "  next         rota rollouts confirm chat-1");
    }

    @Test
    void partOfAManualStepIsMarkedAsIncomplete() {
        List<String> lines = lines(manual("manual step m1 must be confirmed: run 1 SQL statement (mysql)")
                .addEvidence("  second;")
                .addEvidence("  third;")
                .addTask("second;")
                .addTask("third;"));

        assertThat(lines.get(2)).isEqualTo("  to do        " + SQL + " ... (full text below)");
        assertThat(lines).contains("  |   third;");
    }

    @Test
    void workThatContinuesByItselfHasNoNextCommand() {
        for (Answer first : List.of(answer("pause", "pause at the next safe point"), ABORT)) {
            assertThat(lines(held("the start of n2").setState("running").setAnswers(0, first)))
                    .contains("  waits for    the start of n2", "options:", "  " + first.getCommand())
                    .noneMatch(line -> line.startsWith("  next"));
        }
    }

    @Test
    void removingAFreezeIsOnlyAnOption() {
        Answer lift = answer("lift", "remove the freeze");

        assertThat(lines(held("the calendar: a freeze").setState("waiting").setAnswers(0, lift)))
                .contains("options:")
                .noneMatch(line -> line.startsWith("  next"));
        assertThat(lines(held("an operator: ben paused all rollouts")
                        .setCause("ben paused all rollouts")
                        .setState("waiting")
                        .setAnswers(0, lift)))
                .contains("  cause        ben paused all rollouts", "  next         " + lift.getCommand());
    }

    private static Explanation.Builder held(String cause) {
        return Explanation.newBuilder()
                .setSubject("chat-1")
                .setState("held")
                .setCode("STEP_FAILED")
                .setWaitingFor(cause)
                .addAnswers(RETRY)
                .addAnswers(ABORT);
    }

    private static Explanation.Builder manual(String cause) {
        return held(cause)
                .setCode("MANUAL_STEP")
                .addTask(SQL)
                .addEvidence(TITLE)
                .addEvidence("  " + SQL)
                .setAnswers(0, answer("confirm", "do the work, then confirm"));
    }

    private static Answer answer(String name, String effect) {
        return Answer.newBuilder()
                .setName(name)
                .setEffect(effect)
                .setCommand("rota rollouts " + name + " chat-1")
                .build();
    }

    private static List<String> lines(Explanation.Builder explanation) {
        return ExplanationView.text(explanation.build(), Rollout.getDefaultInstance(), PAGE, false)
                .lines()
                .toList();
    }
}
