package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.CoordinatorsView;
import dev.rota.wire.operator.v1.ChangeCoordinatorRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.StepDownRequest;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota coordinators}: lists, adds and removes coordinators, and makes the leader step down. */
@Command(
        name = "coordinators",
        header = "List, add and remove coordinators, or change the leader.",
        description = "Manage the coordinators that share one journal. Three coordinators tolerate the loss of one,"
                + " five the loss of two.")
public final class CoordinatorsCommand extends CommandGroup {
    /** The most polls for a new leader; enough for an election even if a candidate hangs. */
    private static final int LOOKS = 40;

    private static final Duration PAUSE = Duration.ofMillis(250);

    @Command(
            name = "list",
            header = "List the coordinators.",
            description =
                    "List the coordinators with their role, connection and lag in journal entries. Without a leader,"
                            + " any coordinator answers from its own state.",
            footer = {"  rota coordinators list", "  rota coordinators list --output json"})
    public static final class List extends RemoteCommand {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(client.coordinators(), CoordinatorsView::text);
        }
    }

    @Command(
            name = "add",
            header = "Add a coordinator.",
            description =
                    "Add a voting coordinator that was set up manually; one from 'rota tokens create --coordinator NAME' needs no such command."
                            + " It must already be running, with a certificate from the same CA and a"
                            + " configuration that lists all coordinators, including itself. Add one at a time. Requires the"
                            + " admin role.",
            footer = "  rota coordinators add rota-4")
    public static final class Add extends OneCoordinator {
        @Override
        protected ExitCode run(OperatorClient client) {
            ExitCode done = context()
                    .show(client.call(OperatorGrpc.getAddCoordinatorMethod(), request()), CoordinatorsView::text);
            context()
                    .console()
                    .note("hint: if the other coordinators' files list 'coordinators', add " + name + " there");
            return done;
        }
    }

    @Command(
            name = "remove",
            header = "Remove a coordinator.",
            description = "Remove a coordinator's vote, for example after its host is permanently lost. Refused for the"
                    + " leader (use step-down first), for the last coordinator, and when too few of the others are"
                    + " reachable. Requires the admin role.",
            footer = "  rota coordinators remove rota-2")
    public static final class Remove extends OneCoordinator {
        @Override
        protected ExitCode run(OperatorClient client) {
            ExitCode done = context()
                    .show(client.call(OperatorGrpc.getRemoveCoordinatorMethod(), request()), CoordinatorsView::text);
            context()
                    .console()
                    .note("hint: stop " + name
                            + " permanently; if the other coordinators' files list 'coordinators', remove it there");
            return done;
        }
    }

    @Command(
            name = "step-down",
            header = "Transfer the leadership to another coordinator.",
            description = "Make the leader step down, for example before rebooting its host, and wait for a new leader."
                    + " Rollouts continue. Requires the admin role.",
            footer = "  rota coordinators step-down")
    public static final class StepDown extends RemoteCommand {
        @Override
        protected ExitCode run(OperatorClient client) throws InterruptedException {
            long term = client.coordinators().getTerm();
            client.call(
                    OperatorGrpc.getStepDownMethod(),
                    StepDownRequest.newBuilder()
                            .setRequestId(context().requestId())
                            .setTerm(term)
                            .build());
            CoordinatorList list = client.coordinators();
            for (int i = 0; i < LOOKS && !takenOver(list, term); i++) {
                context().session().pacer().sleep(PAUSE);
                list = client.coordinators();
            }
            ExitCode shown = context().show(list, CoordinatorsView::text);
            if (!takenOver(list, term)) {
                throw CommandFailure.of(
                        ExitCode.NO_COORDINATOR,
                        "the leader of term " + term + " has stepped down, but there is no new leader yet",
                        "check again with: rota coordinators list",
                        "a majority of the coordinators must be connected to each other");
            }
            return shown;
        }

        private static boolean takenOver(CoordinatorList list, long term) {
            return !list.getMayBeOld() && !list.getLeaderName().isEmpty() && list.getTerm() > term;
        }
    }

    abstract static class OneCoordinator extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "The coordinator's name, as in its configuration.")
        String name = "";

        final ChangeCoordinatorRequest request() {
            return ChangeCoordinatorRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setName(name)
                    .build();
        }
    }
}
