package dev.rota.agent.copy;

import dev.rota.agent.action.compose.ProjectSetup;
import dev.rota.agent.file.FileTrees;
import dev.rota.enrollment.LocalHost;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.Backup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-agent restore-setup}: prepares an empty host for the restore of its nodes. */
@Command(
        name = "restore-setup",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "On a replacement host, restore the files that were copied with a node's backup: the agent's configuration and identity, the product's configuration, and a Compose project.",
            "Nothing is overwritten or started. 'rota nodes restore' then restores the data."
        })
public final class RestoreSetupCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "NODE|SNAPSHOT",
            description =
                    "A node, for its newest copy, or one snapshot. Default: the nodes whose copies were made on a host of this name.")
    List<String> chosen = List.of();

    @Option(names = "--repository", required = true, paramLabel = "REPOSITORY", description = "The restic repository.")
    String repository = "";

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = "The file with its password and credentials. Default: /etc/rota/restic.env.")
    Path secrets = ResticSecrets.DEFAULT_FILE;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    public RestoreSetupCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        Restic restic = new Restic(repository, ResticSecrets.read(secrets), Optional.empty());
        List<Snapshot> all = restic.snapshots(Duration.ofMinutes(2)).stream()
                .filter(snapshot -> snapshot.tag(CopyTags.SETUP).equals("yes"))
                .filter(snapshot -> CopyTags.read(snapshot, "").isPresent())
                .toList();
        String host = LocalHost.name();
        List<String> names = chosen.isEmpty()
                ? nodes(all.stream().filter(snapshot -> snapshot.host().equals(host)))
                : chosen;
        if (names.isEmpty()) {
            throw unknown("no copy was made on a host named " + host, all);
        }
        List<Snapshot> snapshots = new ArrayList<>();
        for (String name : names) {
            snapshots.add(select(name, all));
        }

        PrintWriter out = spec.commandLine().getOut();
        List<String> next = new ArrayList<>();
        for (Snapshot snapshot : snapshots) {
            next.add(restore(restic, snapshot, out));
        }
        out.println("Next, start the agent, and restore the data:");
        next.forEach(command -> out.println("  " + command));
        return 0;
    }

    private static List<String> nodes(Stream<Snapshot> snapshots) {
        return snapshots
                .map(snapshot -> snapshot.tag(CopyTags.NODE))
                .distinct()
                .sorted()
                .toList();
    }

    private IOException unknown(String problem, List<Snapshot> all) {
        return new IOException(problem
                + (all.isEmpty()
                        ? "; " + repository + " has no copy with a node's setup"
                        : "; name one of these nodes: " + String.join(", ", nodes(all.stream()))));
    }

    private Snapshot select(String name, List<Snapshot> all) throws IOException {
        List<Snapshot> found = all.stream()
                .filter(snapshot -> snapshot.tag(CopyTags.NODE).equals(name) || Snapshot.isNamedBy(snapshot.id(), name))
                .toList();
        if (found.isEmpty()) {
            throw unknown("there is no copy of " + name, all);
        }
        Map<String, Snapshot> newest = new LinkedHashMap<>();
        found.forEach(snapshot -> newest.putIfAbsent(snapshot.tag(Restic.INSTALLATION), snapshot));
        if (newest.size() > 1) {
            throw new IOException("several installations of Rota have a node " + name
                    + "; name one of their newest snapshots: "
                    + newest.values().stream()
                            .map(snapshot -> Snapshot.shortId(snapshot.id()) + " (" + snapshot.host() + ", "
                                    + snapshot.time().truncatedTo(ChronoUnit.SECONDS) + ")")
                            .collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    /** Returns the command that restores the data. */
    private static String restore(Restic restic, Snapshot snapshot, PrintWriter out)
            throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory("rota-setup");
        try {
            restic.restore(snapshot, Optional.of(NodeSetup.ENTRY), scratch.resolve("snapshot"));
            NodeSetup.Outcome outcome =
                    NodeSetup.restore(scratch.resolve("snapshot").resolve(NodeSetup.ENTRY), Path.of("/"));
            Backup backup = CopyTags.read(snapshot, "").orElseThrow().getBackup();
            out.println(backup.getNode() + ": restored " + outcome.present().size() + " files from backup "
                    + backup.getHop() + " of version " + backup.getVersion() + ", made at "
                    + Instant.ofEpochSecond(backup.getAt().getSeconds()));
            outcome.kept().forEach(file -> out.println("  kept " + file + ", which differs from the copy"));
            ProjectSetup.pullImages(outcome.present())
                    .forEach(image -> out.println(
                            "  the image " + image + " came from no registry; load or build it before the restore"));
            // An empty product may fail its own backup. Compose needs none, and a host that was in use must keep its
            // data.
            boolean empty = outcome.kept().isEmpty()
                    && outcome.created().containsAll(outcome.present())
                    && !ProjectSetup.isAmong(outcome.present());
            return "rota nodes restore " + backup.getNode() + " --backup " + Snapshot.shortId(snapshot.id())
                    + (empty ? " --no-backup" : "") + " --accept-loss --apply";
        } finally {
            FileTrees.delete(scratch);
        }
    }
}
