package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.internal.ShellWords;
import dev.rota.net.TlsCredentials;
import dev.rota.net.TlsFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Clock;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's certificate and key, and the CA certificate that verifies coordinators.
 *
 * @param ca certificate of the authority
 * @param cert the operator's certificate
 * @param key the operator's private key; readable by its owner only
 */
record ClientCredentials(Path ca, Path cert, Path key) {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /** Locates the identity in a directory. A failure names the missing file, or the command that fixes the key's permissions. */
    static ClientCredentials in(Path directory) {
        ClientCredentials identity = new ClientCredentials(
                readable(directory, "ca.pem"), readable(directory, "cert.pem"), readable(directory, "key.pem"));
        try {
            if (!OWNER_ONLY.containsAll(Files.getPosixFilePermissions(identity.key))) {
                throw CommandFailure.of(
                        ExitCode.USAGE,
                        "the private key " + identity.key + " is accessible to other users",
                        "restrict it with: chmod 0600 " + ShellWords.quote(identity.key.toString()));
            }
        } catch (IOException e) {
            throw unusable(directory, "cannot read the permissions of key.pem: " + e.getMessage());
        }
        return identity;
    }

    /** Reads the files. Validity is checked against the host's real clock, as in the handshake. */
    TlsCredentials read() throws TlsFileException {
        return new TlsCredentials(ca, cert, key, Clock.systemUTC().instant());
    }

    /**
     * Why a coordinator would refuse the identity in a directory. Checked only after a failure: it takes time, and a
     * coordinator may trust more authorities than ca.pem lists.
     */
    static Optional<String> diagnose(Path directory) {
        try {
            in(directory).read().verify(TlsCredentials.Usage.CLIENT);
            return Optional.empty();
        } catch (TlsFileException e) {
            return Optional.ofNullable(e.getMessage());
        } catch (CommandFailure removedMeanwhile) {
            return Optional.empty();
        }
    }

    /** The certificate of the identity in a directory that is out of date, if any. Checked only after a failure. */
    static Optional<CertificateValidity> outOfDate(Path directory) {
        try {
            return CertificateValidity.ofIdentity(in(directory));
        } catch (CommandFailure removedMeanwhile) {
            return Optional.empty();
        }
    }

    static CommandFailure unusable(Path directory, String why) {
        return CommandFailure.of(
                ExitCode.USAGE,
                "no usable identity in " + directory + ": " + why,
                "the directory must contain ca.pem, cert.pem and key.pem; choose another with --identity DIR or"
                        + " ROTA_IDENTITY");
    }

    private static Path readable(Path directory, String name) {
        Path file = directory.resolve(name);
        if (!Files.isReadable(file)) {
            throw unusable(directory, name + (Files.exists(file) ? " is not readable" : " is missing"));
        }
        return file;
    }
}
