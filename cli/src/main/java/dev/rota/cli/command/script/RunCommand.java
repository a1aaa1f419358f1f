package dev.rota.cli.command.script;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.script.RunView;
import dev.rota.cli.view.script.ScriptView;
import dev.rota.cli.view.script.StandingScriptView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.input.YamlFiles;
import dev.rota.script.ScriptFile;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota run}: checks and starts scripts, and controls their runs. */
@Command(
        name = "run",
        header = "Run a maintenance script.",
        customSynopsis = {
            "rota run [--check | --wait] [--no-wait] [--once WHAT] FILE",
            "       rota run list [NAME]",
            "       rota run show|watch|confirm|retry|abort RUN",
            "       rota run pause|resume|remove NAME",
        },
        description = "Run the steps of a YAML script on the coordinators, in order: upgrades, reloads, restarts,"
                + " patches, commands, checks, announcements, waits and manual steps. The whole file is validated first; if"
                + " it has errors, all are reported and nothing starts. The run stops at a failed step, and the"
                + " same command resumes it there. A script has at most one run at a time: a run in progress is"
                + " left alone.%n%nA script with 'repeat: true' becomes a standing script, which runs once in each opening of its window. It replaces the standing script of the same name."
                + "%n%nWith --wait, follow the run. Exits with 7 if it needs an operator, and with 6"
                + " if it ended early or its clean-up failed.",
        footer = {
            "  rota run sunday.yaml --check",
            "  rota run sunday.yaml --wait",
            "  rota run sunday.yaml --wait --output json",
            "  rota run sunday.yaml --no-wait --once 2026-03-01",
            "  rota run list"
        })
public final class RunCommand extends RemoteCommand {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The script. If omitted, list the runs.")
    @Nullable Path file;

    @Option(
            names = "--check",
            description =
                    "Validate the script and show what each step would do now, without starting it. The viewer role"
                            + " is sufficient.")
    boolean check;

    @Option(names = "--wait", description = "Follow the run until it ends or needs an operator.")
    boolean wait;

    @Option(
            names = "--no-wait",
            description =
                    "Run only if the script can start now. Exits with 9 outside its window, in a freeze, or during"
                            + " 'rota hold --all'.")
    boolean noWait;

    @Option(
            names = "--once",
            paramLabel = "WHAT",
            defaultValue = "",
            description = "Run at most once for this key, such as a date or a job number. After that run has ended, the"
                    + " same command only reports its result.")
    String once = "";

    private @Nullable ScriptFile script;

    @Override
    public void validate() throws IOException {
        if (file == null && (check || wait || noWait)) {
            throw CommandFailure.of(ExitCode.USAGE, "no script given: rota run FILE", "see: rota help run");
        }
        if (check && wait) {
            throw CommandFailure.of(ExitCode.USAGE, "--check and --wait cannot be combined: --check starts nothing");
        }
        script = file == null ? null : read(file);
        if (wait && script != null && script.script().getRepeat()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "a script that repeats never ends, so --wait cannot follow it",
                    "submit it without --wait, and follow one of its runs with: rota run watch "
                            + script.script().getName());
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        if (script == null) {
            return context()
                    .show(
                            client.call(OperatorGrpc.getListRunsMethod(), ListRunsRequest.getDefaultInstance()),
                            RunView::list);
        }
        ScriptAnswer answer = ask(client, script);
        if (!check || !context().json()) {
            answer.getWarningsList()
                    .forEach(p -> context().console().note(ScriptView.warning(String.valueOf(file), p)));
        }
        if (answer.getProblemsCount() > 0) {
            return refused(answer);
        } else if (check) {
            return context().show(answer, ScriptView::outlook);
        } else if (answer.hasStanding()) {
            return context().show(answer.getStanding(), StandingScriptView::acknowledged);
        }
        return wait
                ? context().follow(client, answer.getRun())
                : context().show(client, answer.getRun(), RunView::acknowledged);
    }

    private static ScriptFile read(Path path) {
        if (!Files.exists(path) || Files.isDirectory(path)) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    Files.isDirectory(path) ? path + " is a directory" : path + " does not exist",
                    "a script is a YAML file; see: rota help run");
        }
        try {
            return ScriptFile.read(YamlFiles.read(path));
        } catch (ConfigException e) {
            throw CommandFailure.of(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Submits the script. A file with errors is only checked, so that the coordinator still reports its other problems. */
    private ScriptAnswer ask(OperatorClient client, ScriptFile read) {
        boolean sound = read.problems().isEmpty();
        ScriptAnswer answer = client.runScript(RunScriptRequest.newBuilder()
                .setRequestId(context().requestId())
                .setScript(read.script())
                .setCheck(check || !sound)
                .setNoWait(noWait)
                .setOnce(once)
                .build());
        return read.placed(answer);
    }

    private ExitCode refused(ScriptAnswer answer) {
        List<ScriptProblem> problems = answer.getProblemsList();
        if (context().json()) {
            context().show(answer, ScriptView::outlook);
        }
        problems.forEach(p -> context().console().note(ScriptView.line(String.valueOf(file), p)));
        context()
                .console()
                .note("rota: " + (problems.size() == 1 ? "1 problem" : problems.size() + " problems")
                        + "; nothing was started");
        if (problems.stream().allMatch(p -> RefusalCode.OUTSIDE_WINDOW.matches(p.getCode()))) {
            return ExitCode.OUTSIDE_WINDOW;
        }
        return problems.stream().allMatch(ScriptProblem::getRefused) ? ExitCode.REFUSED : ExitCode.USAGE;
    }

    @Command(
            name = "list",
            header = "List script runs and standing scripts.",
            description =
                    "List the stored runs, oldest first, and what the unfinished ones are waiting for. Then list the standing scripts and their next openings.",
            footer = {"  rota run list", "  rota run list sunday"})
    public static final class Runs extends RemoteCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                defaultValue = "",
                description = "Only runs of this script. Default: all.")
        String name = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            client.call(
                                    OperatorGrpc.getListRunsMethod(),
                                    ListRunsRequest.newBuilder().setName(name).build()),
                            RunView::list);
        }
    }

    @Command(
            name = "show",
            header = "Show one run.",
            description = "Show a run: the result and rollout of each step, and the cause of any hold.",
            footer = {
                "  rota run show sunday",
                "  rota run show sunday-3 --output json",
                "  rota run show sunday --script > sunday.yaml"
            })
    public static final class Show extends OneRun {
        @Option(
                names = "--script",
                description =
                        "Print the standing script of that name, or else the run's script, as YAML for 'rota run'.")
        boolean script;

        @Override
        protected ExitCode run(OperatorClient client) {
            if (!script) {
                return context().show(client, now(client), RunView::text);
            }
            RunList answer = client.call(
                    OperatorGrpc.getListRunsMethod(),
                    ListRunsRequest.newBuilder().setName(name).setTextOf(name).build());
            if (!answer.hasText()) {
                throw CommandFailure.of(
                        ExitCode.REFUSED, "the coordinator is too old to print a script; upgrade it first");
            }
            return context().show(answer, (list, page) -> list.getText());
        }
    }

    @Command(
            name = "watch",
            header = "Follow a run until it ends.",
            description =
                    "Follow a run and its rollouts: a live view on a terminal, otherwise one line per change. Exits"
                            + " with 7 if the run needs an operator, and with 6 if it ended early. Interrupting the command"
                            + " does not affect the run.",
            footer = {"  rota run watch sunday", "  rota run watch sunday-3 --output json"})
    public static final class Watch extends OneRun {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().follow(client, now(client));
        }
    }

    @Command(
            name = "confirm",
            header = "Confirm a run's manual step or command.",
            description =
                    "Confirm that the script's manual step is done, or that a command with an unknown outcome has done its work, so that the run continues."
                            + " After a failed undo or a failed step under 'finally', confirm that you have dealt with it manually. If a run cannot end because its command is out of reach, confirm that the command no longer runs. For the manual steps"
                            + " of its rollouts, use 'rota rollouts confirm'.",
            footer = "  rota run confirm sunday")
    public static final class Confirm extends Control {
        public Confirm() {
            super(RunControl.RUN_CONTROL_CONFIRM);
        }
    }

    @Command(
            name = "retry",
            header = "Retry a run's failed step or undo.",
            description =
                    "Resume a stopped run at its failed step, which runs again. A command skips the nodes on which it has succeeded. If an undo command has failed, run only that again.",
            footer = "  rota run retry sunday")
    public static final class Retry extends Control {
        public Retry() {
            super(RunControl.RUN_CONTROL_RETRY);
        }
    }

    @Command(
            name = "abort",
            header = "Abort a run.",
            description =
                    "End a run: no further step starts, the command of a 'run' step is ended, and the rollout in progress ends at its next safe point."
                            + " Completed work is kept, but undo commands and the steps under 'finally' run. A held rollout stays held until an operator resolves it.",
            footer = "  rota run abort sunday")
    public static final class Abort extends Control {
        public Abort() {
            super(RunControl.RUN_CONTROL_ABORT);
        }
    }

    abstract static class Control extends OneRun {
        private final RunControl control;

        Control(RunControl control) {
            this.control = control;
        }

        @Override
        protected final ExitCode run(OperatorClient client) {
            ControlRunRequest request = ControlRunRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setRun(name)
                    .setControl(control)
                    .build();
            return context()
                    .show(client, client.call(OperatorGrpc.getControlRunMethod(), request), RunView::acknowledged);
        }
    }

    abstract static class OneRun extends RemoteCommand {
        @Parameters(
                paramLabel = "RUN",
                description = "A run id, or a script name (its active run, otherwise its newest).")
        String name = "";

        final Run now(OperatorClient client) {
            return client.call(
                    OperatorGrpc.getGetRunMethod(),
                    GetRunRequest.newBuilder().setRun(name).build());
        }
    }
}
