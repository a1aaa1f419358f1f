package dev.rota.cli.command.access;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.TimeFormat;
import dev.rota.contract.text.Digest;
import dev.rota.wire.operator.v1.ConsoleLink;
import dev.rota.wire.operator.v1.CreateConsoleLinkRequest;
import dev.rota.wire.operator.v1.WebConsoleGrpc;
import java.security.SecureRandom;
import java.util.HexFormat;
import picocli.CommandLine.Command;

/** {@code rota console}: prints a sign-in link for the web console. */
@Command(
        name = "console",
        header = "Print a link that signs you in to the web console.",
        description =
                "Print a link that signs one browser in with your identity and role. It works once, within 5 minutes."
                        + " The coordinator needs 'web' in its configuration.",
        footer = {"  rota console", "  xdg-open \"$(rota console)\""})
public final class ConsoleCommand extends RemoteCommand {
    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    @Override
    protected ExitCode run(OperatorClient client) {
        byte[] random = new byte[TOKEN_BYTES];
        RANDOM.nextBytes(random);
        String token = HexFormat.of().formatHex(random);
        ConsoleLink link = client.call(
                WebConsoleGrpc.getCreateConsoleLinkMethod(),
                CreateConsoleLinkRequest.newBuilder()
                        .setRequestId(context().requestId())
                        .setTokenSha256(Digest.sha256(token))
                        .build());
        ExitCode done = context()
                .show(link.toBuilder().setUrl(link.getUrl() + token).build(), (shown, page) -> shown.getUrl() + "\n");
        if (!context().json()) {
            context()
                    .console()
                    .note("The link signs in " + link.getName() + " (" + link.getRole() + "), once, until "
                            + TimeFormat.full(link.getExpiresAt()) + ".");
            context()
                    .console()
                    .note("If the browser warns about the certificate, its SHA-256 must be "
                            + link.getCertificateSha256() + ".");
        }
        return done;
    }
}
