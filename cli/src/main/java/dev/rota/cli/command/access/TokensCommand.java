package dev.rota.cli.command.access;

import dev.rota.cli.client.Address;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.CoordinatorNameOption;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.AccessView;
import dev.rota.contract.text.Digest;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DeleteTokenRequest;
import dev.rota.wire.operator.v1.ListTokensRequest;
import dev.rota.wire.operator.v1.TokenList;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota tokens}: creates, lists and deletes join tokens. */
@Command(
        name = "tokens",
        header = "Create, list and delete join tokens.",
        description = "A token lets one node, operator or coordinator obtain a certificate. Requires the admin role.")
public final class TokensCommand extends CommandGroup {
    private static final int TOKEN_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    @Command(
            name = "create",
            header = "Print the command that joins a node, an operator or a coordinator.",
            description =
                    "Create a short-lived, single-use token, and print the command to run on the new host. With --coordinator NAME,"
                            + " the host becomes a further coordinator, or replaces the lost one of that name.",
            footer = {
                "  rota tokens create",
                "  rota tokens create --cluster chat --node n4 --zone b",
                "  rota tokens create --operator ops --role operator",
                "  rota tokens create --operator web --role operator --cluster wiki",
                "  rota tokens create --coordinator c2"
            })
    public static final class Create extends RemoteCommand implements CoordinatorNameOption {
        @Option(
                names = "--node",
                paramLabel = "NAME",
                description = "The node's name. Default: the node chooses a name that is not in use.")
        String node = "";

        @Option(
                names = "--cluster",
                paramLabel = "NAME",
                description =
                        "The cluster to join or create. Default: the one for the node's product. With --operator, limit the role to this cluster; repeatable.")
        java.util.List<String> clusters = java.util.List.of();

        @Option(names = "--zone", paramLabel = "ZONE", description = "The node's zone.")
        String zone = "";

        @Option(names = "--operator", paramLabel = "NAME", description = "Admit this operator instead of a node.")
        String operator = "";

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                description = "The operator's role: viewer, operator or admin. For a node: a role of its recipe.")
        String role = "";

        @Option(
                names = "--ttl",
                defaultValue = "15m",
                paramLabel = "TIME",
                description = "How long the token is valid, at most 7 days (default: ${DEFAULT-VALUE}).")
        Duration lifetime = Duration.ofMinutes(15);

        private String coordinator = "";

        @Override
        public void coordinatorName(String name) {
            coordinator = name;
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            byte[] random = new byte[TOKEN_BYTES];
            RANDOM.nextBytes(random);
            String token = "rota_" + HexFormat.of().formatHex(random);
            CreatedToken created = client.createToken(CreateTokenRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setTokenSha256(Digest.sha256(token))
                    .setLifetimeSeconds((int) Math.min(lifetime.toSeconds(), Integer.MAX_VALUE))
                    .setNode(node)
                    .setCluster(String.join(",", clusters))
                    .setZone(zone)
                    .setOperator(operator)
                    .setRole(role)
                    .setCoordinator(coordinator)
                    .build());
            java.util.List<String> coordinators = created.getCoordinatorsCount() > 0
                    ? created.getCoordinatorsList()
                    : context().coordinators().stream()
                            .map(Address::toString)
                            .map(own -> isLoopback(own)
                                            && !created.getOwnAddress().isEmpty()
                                            && !isLoopback(created.getOwnAddress())
                                    ? created.getOwnAddress()
                                    : own)
                            .toList();
            CreatedToken shown = created.toBuilder()
                    .setCommand(AccessView.joinCommand(created, coordinators, token))
                    .build();
            ExitCode done = context().show(shown, (answer, page) -> answer.getCommand() + "\n");
            if (!context().json()) {
                context().console().note(AccessView.joinHint(created));
            }
            return done;
        }

        private static boolean isLoopback(String address) {
            return address.matches("(localhost|127\\.[\\d.]+|\\[::1]):\\d+");
        }
    }

    @Command(
            name = "list",
            header = "List the join tokens.",
            description = "List the tokens by id. The tokens themselves are not stored.",
            footer = {"  rota tokens list"})
    public static final class List extends RemoteCommand {

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            client.call(
                                    AccessControlGrpc.getListTokensMethod(), ListTokensRequest.getDefaultInstance()),
                            AccessView::tokens);
        }
    }

    @Command(
            name = "delete",
            header = "Delete a join token.",
            description = "Delete a token, so that it cannot be used.",
            footer = {"  rota tokens delete 3f9a2c41d07e"})
    public static final class Delete extends RemoteCommand {
        @Parameters(paramLabel = "ID", description = "The token's id, as in 'rota tokens list'.")
        String id = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            TokenList deleted = client.call(
                    AccessControlGrpc.getDeleteTokenMethod(),
                    DeleteTokenRequest.newBuilder()
                            .setRequestId(context().requestId())
                            .setId(id)
                            .build());
            return context().show(deleted, (answer, page) -> "deleted token " + id + "\n");
        }
    }
}
