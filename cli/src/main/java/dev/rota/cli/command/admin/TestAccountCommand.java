package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.InventoryChangeView;
import dev.rota.wire.inventory.v1.ChangeTestAccountsRequest;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.inventory.v1.TestAccountList;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota nodes test-account}: turns the login test of a cluster on or off. */
@Command(
        name = "test-account",
        header = "Create the accounts with which a cluster's logins are tested.",
        description =
                "Let each agent of a cluster create an unprivileged account in the product, and log in with it. Every"
                        + " rollout then tests logins. The passwords stay on the nodes. Refused during a rollout of the cluster. Exits"
                        + " with 7 if a node fails. Requires the admin role.",
        footer = {"  rota nodes test-account chat", "  rota nodes test-account chat --remove"})
public final class TestAccountCommand extends RemoteCommand {
    private static final Duration AGENTS_ASKED = Duration.ofSeconds(20);

    @Parameters(paramLabel = "CLUSTER", description = "The cluster.")
    String cluster = "";

    @Option(names = "--remove", description = "Remove the accounts instead.")
    boolean remove;

    @Override
    protected ExitCode run(OperatorClient client) {
        TestAccountList result = client.call(
                NodeInventoryGrpc.getChangeTestAccountsMethod(),
                ChangeTestAccountsRequest.newBuilder()
                        .setCluster(cluster)
                        .setRemove(remove)
                        .build(),
                AGENTS_ASKED);
        context().show(result, (accounts, page) -> InventoryChangeView.testAccounts(accounts, remove, page));
        return result.getNodesList().stream().allMatch(node -> node.getError().isEmpty())
                ? ExitCode.DONE
                : ExitCode.HELD;
    }
}
