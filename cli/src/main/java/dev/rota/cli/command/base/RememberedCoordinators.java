package dev.rota.cli.command.base;

import dev.rota.cli.client.Address;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.file.DurableFiles;
import dev.rota.input.InputFiles;
import dev.rota.internal.KnownCoordinators;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** The coordinators that are stored with an operator's identity. */
public final class RememberedCoordinators {
    private static final int MAX_BYTES = 64 << 10;

    private RememberedCoordinators() {}

    /** Empty if there is no such file. Addresses are separated by line breaks or commas, and {@code #} starts a comment. */
    static List<Address> read(Path identity) {
        Path file = identity.resolve(IdentityFiles.COORDINATORS);
        try {
            return !Files.exists(file)
                    ? List.of()
                    : Arrays.stream(InputFiles.text(file, MAX_BYTES)
                                    .replaceAll("#.*", "")
                                    .split("[,\\s]+", -1))
                            .filter(word -> !word.isEmpty())
                            .map(Address::parse)
                            .toList();
        } catch (IOException | IllegalArgumentException e) {
            throw CommandFailure.refused(ExitCode.USAGE, file + ": " + e.getMessage(), "", e);
        }
    }

    public static void write(Path identity, Collection<String> coordinators) throws IOException {
        DurableFiles.replace(
                identity.resolve(IdentityFiles.COORDINATORS), String.join("\n", coordinators) + "\n", "rw-r--r--");
    }

    /** Keeps what the leader has announced, if the identity directory is writable. */
    static void learn(Path identity, List<String> announced) {
        try {
            new KnownCoordinators(List.of(), identity).learn(announced);
        } catch (IOException readOnly) {
            // The configured addresses still work, and the command itself has not failed.
        }
    }

    /** The configured addresses, followed by the learned ones. */
    static List<Address> withLearned(List<Address> configured, Path identity) {
        return new KnownCoordinators(configured.stream().map(Address::toString).toList(), identity)
                .all().stream().map(Address::parse).toList();
    }
}
