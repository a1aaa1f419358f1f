package dev.rota.cli.command.access;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.AccessView;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.IdentityList;
import dev.rota.wire.operator.v1.KnownIdentity;
import dev.rota.wire.operator.v1.ListIdentitiesRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota identities}: lists and revokes the holders of certificates. */
@Command(
        name = "identities",
        header = "List and revoke agents and operators.",
        description = "Show who holds a certificate and when it expires, or lock someone out.")
public final class IdentitiesCommand extends CommandGroup {
    @Command(
            name = "list",
            header = "List the holders of certificates.",
            description =
                    "List agents, operators and coordinators with their newest certificate. A certificate from 'rota-coordinator issue' or a company PKI appears after its first use.",
            footer = {"  rota identities list"})
    public static final class List extends RemoteCommand {

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            client.call(
                                    AccessControlGrpc.getListIdentitiesMethod(),
                                    ListIdentitiesRequest.getDefaultInstance()),
                            AccessView::identities);
        }
    }

    @Command(
            name = "revoke",
            header = "Lock out an agent or an operator.",
            description =
                    "Revoke every certificate that was issued to a name so far, on all coordinators, and end its open streams. A new token admits the name again. Requires the admin role.",
            footer = {"  rota identities revoke ops --reason 'laptop stolen'"})
    public static final class Revoke extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "The node or operator.")
        String name = "";

        @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why, for the audit log.")
        String reason = "";

        @Option(names = "--kind", paramLabel = "KIND", description = "agent or operator, if both have this name.")
        String kind = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            IdentityList revoked = client.call(
                    AccessControlGrpc.getRevokeIdentityMethod(),
                    RevokeIdentityRequest.newBuilder()
                            .setRequestId(context().requestId())
                            .setName(name)
                            .setKind(kind)
                            .setReason(reason)
                            .build());
            ExitCode done = context().show(revoked, AccessView::identities);
            boolean account = name.startsWith("oidc:");
            if (!account && revoked.getIdentitiesList().stream().noneMatch(KnownIdentity::hasExpiresAt)) {
                context()
                        .console()
                        .note("warning: Rota has not seen a certificate of " + name
                                + "; check the name with 'rota identities list'");
            }
            return done;
        }
    }
}
