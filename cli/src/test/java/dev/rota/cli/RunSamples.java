package dev.rota.cli;

import static dev.rota.cli.Samples.at;

import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunProgress;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptOutlook;
import dev.rota.wire.operator.v1.ScriptProblem;

/** A script of four steps, from its beginning to its end. */
public final class RunSamples {
    private static final String[] TITLES = {
        "announce: Maintenance of chat starts", "upgrade chat to 24.02", "check command backup-fresh", "restart files"
    };
    private static final String[] TASKS = {"announce", "upgrade", "check", "restart"};

    private RunSamples() {}

    private static Run.Builder run(long revision, String state, int over) {
        return Run.newBuilder()
                .setId("sunday-3")
                .setName("sunday")
                .setDigest("4f".repeat(32))
                .setInWindow("night")
                .setState(state)
                .setBy("ada")
                .setStartedAt(at(0))
                .setStepsTotal(TITLES.length)
                .setStepsDone(over)
                .setRevision(revision);
    }

    private static RunProgress.Builder step(int number, String state) {
        return RunProgress.newBuilder()
                .setNumber(number)
                .setTitle(TITLES[number - 1])
                .setTask(TASKS[number - 1])
                .setCluster(number == 2 ? "chat" : number == 4 ? "files" : "")
                .setState(state);
    }

    private static RunProgress done(int number, long from, long to) {
        return step(number, "done")
                .setAttempt(1)
                .setStartedAt(at(from))
                .setEndedAt(at(to))
                .setRollout(number == 2 ? "chat-7" : number == 4 ? "files-2" : "")
                .build();
    }

    /** For its window. */
    public static Run waiting() {
        Run.Builder run = run(0, "waiting", 0)
                .setBarred(Barred.newBuilder()
                        .setCode("OUTSIDE_WINDOW")
                        .setSentence("window night is closed")
                        .setSince(at(0))
                        .setNext(at(10_000)));
        for (int i = 1; i <= TITLES.length; i++) {
            run.addSteps(step(i, "waiting"));
        }
        return run.build();
    }

    /** In the middle of its upgrade. */
    public static Run upgrading() {
        return run(3, "running", 1)
                .addSteps(done(1, 0, 100))
                .addSteps(step(2, "running").setAttempt(1).setStartedAt(at(100)).setRollout("chat-7"))
                .addSteps(step(3, "waiting"))
                .addSteps(step(4, "waiting"))
                .setRollout(Samples.running())
                .build();
    }

    /** At a check that has failed. */
    public static Run stopped() {
        return run(5, "stopped", 2)
                .addSteps(done(1, 0, 100))
                .addSteps(done(2, 100, 22_000))
                .addSteps(step(3, "failed")
                        .setAttempt(1)
                        .setStartedAt(at(22_000))
                        .setEndedAt(at(23_000))
                        .setSaid("command backup-fresh: the newest is two days old"))
                .addSteps(step(4, "waiting"))
                .setHold(Hold.newBuilder()
                        .setCode("CHECK_FAILED")
                        .setSentence(
                                "step 3 of 4 (check command backup-fresh) has failed: command backup-fresh: the newest is two"
                                        + " days old")
                        .setSince(at(23_000))
                        .addAnswers(Answer.newBuilder()
                                .setName("go on")
                                .setEffect("fix the cause, then run the script again: it resumes at this step")
                                .setCommand("rota run FILE"))
                        .addAnswers(Answer.newBuilder()
                                .setName("abort")
                                .setEffect("end the run; completed work is kept")
                                .setCommand("rota run abort sunday")))
                .build();
    }

    /** After the check was tried again. */
    public static Run succeeded() {
        return run(9, "succeeded", 4)
                .addSteps(done(1, 0, 100))
                .addSteps(done(2, 100, 22_000))
                .addSteps(done(3, 24_000, 25_000).toBuilder().setAttempt(2))
                .addSteps(done(4, 25_000, 29_000))
                .setEndedAt(at(29_000))
                .build();
    }

    /** As lists have them. */
    public static RunList runs() {
        return RunList.newBuilder()
                .addRuns(succeeded().toBuilder().clearSteps().setId("sunday-2"))
                .addRuns(stopped().toBuilder().clearSteps())
                .addRuns(waiting().toBuilder().clearSteps().setId("monday-4").setName("monday"))
                .build();
    }

    /** That nothing is wrong, and what each step would do. */
    public static ScriptAnswer checked() {
        return ScriptAnswer.newBuilder()
                .addSteps(outlook(1, ""))
                .addSteps(outlook(2, "23.10 to 24.02, soft, 3 nodes, about 8m"))
                .addSteps(outlook(3, ""))
                .addSteps(outlook(4, "11.0.13, full-stop, 1 node, about 50s"))
                .build();
    }

    private static ScriptOutlook.Builder outlook(int number, String sentence) {
        return ScriptOutlook.newBuilder()
                .setNumber(number)
                .setTitle(TITLES[number - 1])
                .setSentence(sentence);
    }

    /** Something a coordinator says about a key. */
    public static ScriptProblem problem(int step, String key, String code, String sentence, boolean refused) {
        return ScriptProblem.newBuilder()
                .setStep(step)
                .setKey(key)
                .setCode(code)
                .setSentence(sentence)
                .setRefused(refused)
                .build();
    }
}
