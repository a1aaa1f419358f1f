package dev.rota.cli.command.base;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.TlsFileException;
import dev.rota.wire.enrollment.v1.RenewCertificateRequest;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/** Renews the operator's certificate in the last third of its lifetime. A failure never fails the command. */
final class IdentityRenewal {
    private static final Duration WARNING_PERIOD = Duration.ofDays(30);

    private IdentityRenewal() {}

    static void renewIfDue(CommandContext context, OperatorClient client) {
        IdentityFiles files = IdentityFiles.in(context.identity());
        Instant now = context.session().clock().instant();
        X509Certificate certificate;
        try {
            certificate = files.leaf();
        } catch (TlsFileException removedMeanwhile) {
            return;
        }
        if (!RotaCertificates.isDueForRenewal(certificate, now)) {
            return;
        }
        try {
            files.requireRenewable();
            files.renew(
                    client.call(RenewalGrpc.getRenewCertificateMethod(), RenewCertificateRequest.getDefaultInstance())
                            .getCertificate());
        } catch (IOException | CommandFailure e) {
            Instant end = certificate.getNotAfter().toInstant();
            if (now.plus(WARNING_PERIOD).isAfter(end)) {
                context.console()
                        .note("warning: your certificate expires at " + end + " and was not renewed: "
                                + e.getMessage());
            }
        }
    }
}
