package dev.rota.agent.host;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.host.RestoreRecord.Mark;
import dev.rota.input.YamlFiles;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.Snapshot;
import dev.rota.internal.restic.SnapshotKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Restores the coordinator that ran on the lost host, with the programs of Rota's package. */
record LostCoordinator(String repository, Path secrets, Snapshot snapshot) {
    static final Path OWN_SECRETS = Path.of("/etc/rota/coordinator-restic.env");
    static final String ADMIN = "admin";

    private static final Duration LIMIT = Duration.ofHours(2);
    private static final Path CONFIG = Path.of("/etc/rota/coordinator.yaml");
    private static final RestoreRecord RECORD = new RestoreRecord(".coordinator");

    /** The coordinator whose newest backup was made on this host. */
    static Optional<LostCoordinator> find(SetupCopies copies, Path secrets, String host) throws IOException {
        Map<List<String>, Snapshot> newest = new LinkedHashMap<>();
        copies.listed().all().stream()
                .filter(SnapshotKind.COORDINATOR::matches)
                .forEach(found -> newest.putIfAbsent(
                        List.of(found.tag(Restic.INSTALLATION), SnapshotKind.COORDINATOR.owner(found)), found));
        Optional<Snapshot> own = newest.values().stream()
                .filter(found -> found.host().equals(host))
                .findFirst();
        return own.map(found -> new LostCoordinator(copies.repository(), secrets, found));
    }

    String name() {
        return SnapshotKind.COORDINATOR.owner(snapshot);
    }

    /** The other coordinators have a newer state than any backup. */
    boolean hasPeers() {
        return snapshot.tag(SnapshotKind.HAS_PEERS).equals("yes");
    }

    /** Whether this host has a coordinator that this command has not begun to restore. */
    static boolean isOccupied() {
        return RECORD.has(Mark.DONE) || (!RECORD.has(Mark.BEGUN) && Files.exists(CONFIG));
    }

    /** Restores and starts it, and gives the invoking user the identity of an admin. */
    void restore(List<String> keptOperators, PrintWriter out) throws IOException, InterruptedException {
        RECORD.set(Mark.BEGUN, snapshot.id());
        if (Files.notExists(CONFIG) || Files.notExists(data().resolve("journal"))) {
            List<String> arguments = new ArrayList<>(List.of(
                    "restore",
                    "--config=" + CONFIG,
                    "--repository=" + repository,
                    "--secrets=" + secrets,
                    "--from=" + snapshot.id()));
            keptOperators.forEach(name -> arguments.add("--keep-operator=" + name));
            String report = run(arguments);
            out.println(isSingleServer() ? "Restored coordinator " + name() + "." : report);
        }
        // It continues to copy its backup there.
        if (Files.notExists(OWN_SECRETS)) {
            Files.copy(secrets, OWN_SECRETS, StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.setOwner(OWN_SECRETS, Files.getOwner(data()));
        out.println(run(List.of("start-restored", "--release-hold=" + isSingleServer())));
        RECORD.set(Mark.DONE, "");
    }

    /** No other host can have changed since its backup, so its hold needs no review. */
    private boolean isSingleServer() {
        return snapshot.tag(SnapshotKind.SINGLE_SERVER).equals("yes");
    }

    private static Path data() {
        return YamlFiles.path(
                CONFIG.resolveSibling(""), YamlFiles.read(CONFIG).map().require("data"));
    }

    private static String run(List<String> arguments) throws IOException, InterruptedException {
        Path file = Path.of(System.getProperty("rota.programs", ""), "rota-coordinator");
        List<String> command =
                Stream.concat(Stream.of(file.toString()), arguments.stream()).toList();
        // The variables say who has called sudo, and which proxy leads to the repository.
        CommandRunner.Result result = CommandRunner.run(
                new CommandLine(command, System.getenv(), Optional.empty(), Optional.empty(), RunAs.self()), LIMIT);
        if (result.exit() != 0 || result.timedOut()) {
            throw new IOException("'rota-coordinator " + arguments.get(0) + "' failed: "
                    + result.output().strip());
        }
        return result.output().strip();
    }
}
