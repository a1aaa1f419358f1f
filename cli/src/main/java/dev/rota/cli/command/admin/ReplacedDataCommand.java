package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.ReplacedDataView;
import dev.rota.wire.operator.v1.ReplacedDataChange;
import dev.rota.wire.operator.v1.ReplacedDataRequest;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that act on one copy of the data that a restore has replaced. */
public abstract class ReplacedDataCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node that keeps the copy.")
    String node = "";

    @Parameters(index = "1", paramLabel = "COPY", description = "The copy, as 'rota nodes backups' names it.")
    String copy = "";

    final ExitCode send(Function<ReplacedDataRequest, ReplacedDataChange> call) {
        ReplacedDataChange change = call.apply(
                ReplacedDataRequest.newBuilder().setNode(node).setCopy(copy).build());
        context().show(change, ReplacedDataView::change);
        return change.getError().isEmpty() ? ExitCode.DONE : ExitCode.HELD;
    }

    /** {@code rota nodes merge-data}. */
    @Command(
            name = "merge-data",
            header = "Return missing data from the copy that a restore has kept.",
            description = "Add to the running product what only the copy has, and overwrite nothing. For ejabberd on"
                    + " Mnesia, those are accounts, roster entries and offline messages. Repeating the command adds"
                    + " nothing twice. Refused during a rollout of the cluster. Exits with 7 if it fails.",
            footer = "  rota nodes merge-data n3 chat-2.1")
    public static final class Merge extends ReplacedDataCommand {
        @Override
        protected ExitCode run(OperatorClient client) {
            return send(client::mergeReplacedData);
        }
    }

    /** {@code rota nodes discard-data}. */
    @Command(
            name = "discard-data",
            header = "Delete a copy of the data that a restore has replaced.",
            description = "Delete the copy's directories, and the backup that was made just before the restore. Refused"
                    + " during a rollout of the cluster. Exits with 7 if it fails.",
            footer = "  rota nodes discard-data n1 wiki-4.1.back")
    public static final class Discard extends ReplacedDataCommand {
        @Option(
                names = "--yes",
                description = "Do not ask. Required if standard input is not a terminal, and with --output json.")
        boolean yes;

        @Override
        public void validate() {
            if (!yes && (context().json() || !context().session().input().interactive())) {
                throw CommandFailure.of(
                        ExitCode.USAGE, "cannot ask for confirmation", "add --yes to delete the copy without asking");
            }
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            String question = "Delete the data that " + copy + " replaced on " + node + " for good?";
            ExitCode answer = yes
                    ? ExitCode.DONE
                    : context().session().interrupts().guard(() -> context().confirm(question));
            return answer == ExitCode.DONE ? send(client::discardReplacedData) : answer;
        }
    }
}
