package dev.rota.coordinator.app;

import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.enrollment.IdentityFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of {@code init --local} that can be repeated: it has the agent join this host's applications to the coordinator. */
final class LocalSetup {
    /** The launcher sets this property to its own directory. */
    private static final String PROGRAMS = "rota.programs";

    private LocalSetup() {}

    /** Describes a coordinator that is already configured, and returns its settings. */
    static FirstSetup existing(Path file, Path identity, PrintWriter out) throws IOException {
        CoordinatorConfig config = CoordinatorConfig.load(file);
        if (!Files.exists(IdentityFiles.in(identity).key())) {
            throw new IOException("coordinator " + config.name() + " is set up, but " + identity
                    + " holds no identity; name an admin's with --identity");
        }
        InetAddress address = config.listen().address().getAddress();
        out.println("Coordinator " + config.name() + " is already set up, and " + file + " is unchanged."
                + (address.isLoopbackAddress() ? "" : " It listens on " + config.listen() + ", not only on loopback.")
                + (config.review() == ReviewRule.ALWAYS
                        ? " With its 'review: always', untested upgrades need a review even without notes."
                        : ""));
        // The certificate need not be valid for the address that the coordinator listens on.
        Path known = identity.resolve(IdentityFiles.COORDINATORS);
        String host = (Files.exists(known) ? Files.readAllLines(known) : List.<String>of())
                .stream()
                        .map(String::strip)
                        .filter(line -> line.endsWith(":" + config.listen().port()))
                        .map(line -> line.replaceAll("^\\[|]?:\\d+$", ""))
                        .findFirst()
                        .orElse(
                                address.isAnyLocalAddress()
                                        ? "localhost"
                                        : config.listen().host());
        return new FirstSetup(
                file,
                config.data(),
                config.name(),
                List.of(host),
                config.listen().toString(),
                "",
                identity,
                Optional.empty(),
                true);
    }

    /** Runs {@code rota hold --release} on this terminal, and returns its exit code. */
    static int releaseHold(FirstSetup setup) throws IOException, InterruptedException {
        String program = Path.of(System.getProperty(PROGRAMS, ""), "rota").toString();
        return new ProcessBuilder(program, "hold", "--release", "--identity=" + setup.identity())
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Runs {@code rota-agent join-all} on this terminal, and returns its exit code. */
    static int joinAll(FirstSetup setup, boolean yes, boolean noStart, Optional<Boolean> testAccount)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty(PROGRAMS, ""), "rota-agent").toString(),
                "join-all",
                "--identity=" + setup.identity(),
                "--coordinator=" + setup.address(),
                "--directory=" + setup.config().getParent(),
                "--data=" + setup.data() + "-agents"));
        testAccount.ifPresent(wanted -> command.add(wanted ? "--test-account" : "--no-test-account"));
        if (yes) {
            command.add("--yes");
        }
        if (noStart) {
            command.add("--no-start");
        }
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
