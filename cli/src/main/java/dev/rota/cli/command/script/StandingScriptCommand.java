package dev.rota.cli.command.script;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.script.StandingScriptView;
import dev.rota.wire.operator.v1.ControlStandingScriptRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.StandingControl;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code rota run} that control a standing script. */
public abstract class StandingScriptCommand extends RemoteCommand {
    private final StandingControl control;

    @Parameters(paramLabel = "NAME", description = "The name of a standing script.")
    String name = "";

    StandingScriptCommand(StandingControl control) {
        this.control = control;
    }

    @Override
    protected final ExitCode run(OperatorClient client) {
        ControlStandingScriptRequest request = ControlStandingScriptRequest.newBuilder()
                .setRequestId(context().requestId())
                .setName(name)
                .setControl(control)
                .build();
        return context()
                .show(
                        client.call(OperatorGrpc.getControlStandingScriptMethod(), request),
                        StandingScriptView::acknowledged);
    }

    @Command(
            name = "pause",
            header = "Pause a standing script.",
            description =
                    "Start no further run of a standing script until it is resumed. A run in progress continues; 'rota run abort' ends it.",
            footer = "  rota run pause sunday")
    public static final class Pause extends StandingScriptCommand {
        public Pause() {
            super(StandingControl.STANDING_CONTROL_PAUSE);
        }
    }

    @Command(
            name = "resume",
            header = "Resume a standing script.",
            description =
                    "Let a paused script run again. If its window is open and it has not run in this opening, it starts now.",
            footer = "  rota run resume sunday")
    public static final class Resume extends StandingScriptCommand {
        public Resume() {
            super(StandingControl.STANDING_CONTROL_RESUME);
        }
    }

    @Command(
            name = "remove",
            header = "Remove a standing script.",
            description =
                    "Remove a standing script. Its runs are kept, and one in progress continues; 'rota run abort' ends it.",
            footer = "  rota run remove sunday")
    public static final class Remove extends StandingScriptCommand {
        public Remove() {
            super(StandingControl.STANDING_CONTROL_REMOVE);
        }
    }
}
