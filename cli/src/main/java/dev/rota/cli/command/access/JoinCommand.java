package dev.rota.cli.command.access;

import dev.rota.cli.client.Address;
import dev.rota.cli.command.base.RememberedCoordinators;
import dev.rota.cli.command.base.Subcommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.enrollment.Enrollment;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rota join}: obtains an operator's certificate with a token. */
@Command(
        name = "join",
        header = "Get your certificate with a token.",
        description =
                "Run the line that 'rota tokens create --operator' printed. It makes your key, stores your certificate in the identity directory and remembers the coordinators.",
        footer = {"  rota join --coordinator c1:7443 --token TOKEN --ca-fingerprint SHA256"})
public final class JoinCommand extends Subcommand {
    @Option(names = "--token", required = true, paramLabel = "TOKEN", description = "The single-use join token.")
    String token = "";

    @Option(
            names = "--ca-fingerprint",
            required = true,
            paramLabel = "SHA256",
            description = "The fingerprint of the coordinator's CA.")
    String fingerprint = "";

    @Option(names = "--replace", description = "Replace the identity that the directory already holds.")
    boolean replace;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path directory = context().identity();
        IdentityFiles files = IdentityFiles.in(directory);
        if (!replace && Files.exists(files.key())) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    directory + " already holds an identity",
                    "replace it with --replace, or choose another directory with --identity DIR");
        }
        IssuedCertificate issued;
        try {
            issued = Enrollment.with(
                            context().coordinators().stream()
                                    .map(Address::toString)
                                    .toList(),
                            fingerprint)
                    .enroll(token, Optional.empty(), files);
        } catch (EnrollmentException e) {
            throw CommandFailure.refused(exitCode(e.reason()), String.valueOf(e.getMessage()), "", e);
        }
        RememberedCoordinators.write(directory, issued.getCoordinatorsList());
        return context()
                .show(
                        issued,
                        (answer, page) -> "joined as operator " + answer.getName() + " (" + answer.getRole()
                                + "); the identity is in " + directory + "\n")
                .code();
    }

    private static ExitCode exitCode(EnrollmentException.Reason reason) {
        return switch (reason) {
            case UNREACHABLE -> ExitCode.NO_COORDINATOR;
            case INVALID -> ExitCode.USAGE;
            case DENIED -> ExitCode.NOT_PERMITTED;
            case REFUSED -> ExitCode.REFUSED;
        };
    }
}
