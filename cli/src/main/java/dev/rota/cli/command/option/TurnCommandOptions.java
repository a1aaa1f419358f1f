package dev.rota.cli.command.option;

import com.google.common.base.Strings;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that name the commands around each node's turn. */
public class TurnCommandOptions {

    @Option(
            names = "--before-turn",
            paramLabel = "COMMAND",
            description =
                    "Run this command of the agents' configuration on each node before its turn. 'none' turns the cluster's default off.")
    @Nullable String beforeTurn;

    @Option(
            names = "--after-turn",
            paramLabel = "COMMAND",
            description = "Run this command on each node once it serves again, also after its rollback.")
    @Nullable String afterTurn;

    public void into(CreatePlanRequest.Builder request) {
        request.setBeforeTurn(Strings.nullToEmpty(beforeTurn)).setAfterTurn(Strings.nullToEmpty(afterTurn));
    }

    /** The same for operations that stop the nodes. */
    public static final class WithStop extends TurnCommandOptions {

        @Option(
                names = "--while-stopped",
                paramLabel = "COMMAND",
                description = "Run this command on each node after it has stopped, before anything is installed.")
        @Nullable String whileStopped;

        @Override
        public void into(CreatePlanRequest.Builder request) {
            super.into(request);
            request.setWhileStopped(Strings.nullToEmpty(whileStopped));
        }
    }
}
