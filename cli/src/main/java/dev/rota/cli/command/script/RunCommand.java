package dev.rota.cli.command.script;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.script.RunView;
import dev.rota.cli.view.script.ScriptView;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.ControlRunRequest;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota run}: checks and starts scripts, and controls their runs. */
@Command(
        name = "run",
        header = "Runs a maintenance script.",
        customSynopsis = {
            "rota run [--check | --wait] [--no-wait] [--once WHAT] FILE",
            "       rota run list [NAME]",
            "       rota run show|watch|confirm|abort RUN",
        },
        description =
                "Has the coordinators carry out what a YAML file says: upgrades, reloads, restarts, checks, announcements and work by hand, one"
                        + " after the other. The file is checked as a whole first; if anything is wrong, all of it is said and nothing begins. The run"
                        + " stops at a step that fails. The same command again goes on with that step, and never has two runs of a script at a time:"
                        + " one that is under way is left alone.%n%nWith --wait follows the run to its end, and ends with exit code 7 when it needs"
                        + " a person, 6 when it was ended early.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota run sunday.yaml --check",
            "  rota run sunday.yaml --wait",
            "  rota run sunday.yaml --wait --output json",
            "  rota run sunday.yaml --no-wait --once 2026-03-01",
            "  rota run list"
        })
public final class RunCommand extends RemoteCommand {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The script. Without one the runs are listed.")
    @Nullable Path file;

    @Option(
            names = "--check",
            description =
                    "Only say what is wrong with it, or what each step would do now. Nothing begins, and viewers may.")
    boolean check;

    @Option(names = "--wait", description = "Follow the run until it ends or needs a person.")
    boolean wait;

    @Option(
            names = "--no-wait",
            description =
                    "Run it only if it may begin at once: ends with exit code 9 outside its window, in a freeze, and while everything is held.")
    boolean noWait;

    @Option(
            names = "--once",
            paramLabel = "WHAT",
            defaultValue = "",
            description =
                    "Run it once for this, such as a date or the number of a job: when that run has ended, the same command only says how.")
    String once = "";

    private @Nullable ScriptFile script;

    public RunCommand(CommandContext context) {
        super(context);
    }

    @Override
    public void validate() throws IOException {
        if (file == null && (check || wait || noWait)) {
            throw CommandFailure.of(ExitCode.USAGE, "run which script? rota run FILE", "more about it: rota help run");
        }
        if (check && wait) {
            throw CommandFailure.of(ExitCode.USAGE, "either --check or --wait, not both: --check begins nothing");
        }
        script = file == null ? null : ScriptFile.read(file, new OperationReader(context()));
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        if (script == null) {
            return context().show(client.runs(ListRunsRequest.getDefaultInstance()), RunView::list);
        }
        ScriptAnswer answer = ask(client, script);
        if (answer.getProblemsCount() > 0) {
            return refused(answer);
        } else if (check) {
            return context().show(answer, ScriptView::outlook);
        }
        return wait
                ? context().follow(client, answer.getRun())
                : context().show(client, answer.getRun(), RunView::acknowledged);
    }

    /** What is wrong with the file keeps the coordinators from running it, not from saying what else is wrong. */
    private ScriptAnswer ask(OperatorClient client, ScriptFile read) {
        boolean sound = read.problems().isEmpty();
        ScriptAnswer answer = client.runScript(RunScriptRequest.newBuilder()
                .setRequestId(context().requestId())
                .setScript(read.script())
                .setCheck(check || !sound)
                .setNoWait(noWait)
                .setOnce(once)
                .build());
        return answer.toBuilder()
                .clearProblems()
                .addAllProblems(read.placed(answer.getProblemsList()))
                .build();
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
                        + "; nothing was begun");
        if (problems.stream().allMatch(p -> RefusalCode.OUTSIDE_WINDOW.matches(p.getCode()))) {
            return ExitCode.OUTSIDE_WINDOW;
        }
        return problems.stream().allMatch(ScriptProblem::getRefused) ? ExitCode.REFUSED : ExitCode.USAGE;
    }

    @Command(
            name = "list",
            header = "Lists runs of scripts.",
            description =
                    "Lists the runs that are remembered, oldest first, and what those wait for that have not ended.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota run list", "  rota run list sunday"})
    public static final class Runs extends RemoteCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                defaultValue = "",
                description = "Only runs of the script with this name; default: all.")
        String name = "";

        public Runs(CommandContext context) {
            super(context);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(client.runs(ListRunsRequest.newBuilder().setName(name).build()), RunView::list);
        }
    }

    @Command(
            name = "show",
            header = "Shows one run.",
            description =
                    "Shows a run: what came of each step, which rollout it led to, and, if it needs a person, why.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota run show sunday", "  rota run show sunday-3 --output json"})
    public static final class Show extends OneRun {
        public Show(CommandContext context) {
            super(context);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(client, now(client), RunView::text);
        }
    }

    @Command(
            name = "watch",
            header = "Follows a run to its end.",
            description =
                    "Follows a run and its rollouts: a live view on a terminal, else one line for each change. Stops with exit code 7 when"
                            + " the run needs a person, 6 when it was ended early. Interrupting the watch does not touch the run.",
            footerHeading = "%nExamples:%n",
            footer = {"  rota run watch sunday", "  rota run watch sunday-3 --output json"})
    public static final class Watch extends OneRun {
        public Watch(CommandContext context) {
            super(context);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return context().follow(client, now(client));
        }
    }

    @Command(
            name = "confirm",
            header = "Says that what a run waits for is done.",
            description =
                    "Lets a run go on that waits for a person to do something by hand. What a rollout of it waits for is"
                            + " confirmed with 'rota rollouts confirm'.",
            footerHeading = "%nExamples:%n",
            footer = "  rota run confirm sunday")
    public static final class Confirm extends Control {
        public Confirm(CommandContext context) {
            super(context, RunControl.RUN_CONTROL_CONFIRM);
        }
    }

    @Command(
            name = "abort",
            header = "Ends a run early.",
            description =
                    "Ends a run: no further step begins, and the rollout under way ends at its next safe point. What is done stays as it is. A"
                            + " rollout that is held stays so until a person has decided what becomes of its node.",
            footerHeading = "%nExamples:%n",
            footer = "  rota run abort sunday")
    public static final class Abort extends Control {
        public Abort(CommandContext context) {
            super(context, RunControl.RUN_CONTROL_ABORT);
        }
    }

    /** A command that tells a run what to do. */
    abstract static class Control extends OneRun {
        private final RunControl control;

        Control(CommandContext context, RunControl control) {
            super(context);
            this.control = control;
        }

        @Override
        protected final ExitCode run(OperatorClient client) {
            ControlRunRequest request = ControlRunRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setRun(name)
                    .setControl(control)
                    .build();
            return context().show(client, client.control(request), RunView::acknowledged);
        }
    }

    /** A command about one run. */
    abstract static class OneRun extends RemoteCommand {
        @Parameters(
                paramLabel = "RUN",
                description =
                        "The run's id, or the name of its script (the run that has not ended, or else the newest).")
        String name = "";

        OneRun(CommandContext context) {
            super(context);
        }

        final Run now(OperatorClient client) {
            return client.run(GetRunRequest.newBuilder().setRun(name).build());
        }
    }
}
