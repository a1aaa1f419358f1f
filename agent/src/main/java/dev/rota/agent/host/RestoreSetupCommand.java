package dev.rota.agent.host;

import dev.rota.agent.action.compose.ProjectSetup;
import dev.rota.agent.copy.NodeSetup;
import dev.rota.agent.file.FileTrees;
import dev.rota.enrollment.LocalHost;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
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
            "Only a package's untouched default files are overwritten, and nothing is started. 'restore-host' does this and the rest."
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
        SetupCopies copies = new SetupCopies(repository, ResticSecrets.read(secrets));
        List<Snapshot> snapshots = copies.select(chosen);
        if (snapshots.isEmpty()) {
            throw copies.unknown("no copy was made on a host named " + LocalHost.name());
        }
        PrintWriter out = spec.commandLine().getOut();
        List<String> next = new ArrayList<>();
        for (Snapshot snapshot : snapshots) {
            Path scratch = Files.createTempDirectory("rota-setup");
            try {
                next.add(
                        restore(new HostPreparation(copies, copies.fetch(snapshot, scratch.resolve("snapshot")), out)));
            } finally {
                FileTrees.delete(scratch);
            }
        }
        out.println("Next, start the agent, and restore the data:");
        next.forEach(command -> out.println("  " + command));
        return 0;
    }

    /** Returns the command that brings the data. */
    private static String restore(HostPreparation host) throws IOException, InterruptedException {
        SetupCopy copy = host.copy();
        HostUsers.adapt(copy.list(), copy.tree());
        NodeSetup.Outcome outcome = host.restoreFiles(false);
        if (host.repository().hasPeers(copy)) {
            return "rota recover " + copy.cluster() + "    # the other nodes may have newer data than the copy";
        }
        String restore = "rota nodes restore " + copy.node() + " --backup "
                + Snapshot.shortId(copy.snapshot().id());
        if (!outcome.kept().isEmpty() || outcome.created().isEmpty()) {
            return restore + " --dry-run    # this host was not empty, and may have newer data than the copy";
        }
        // An empty product may fail its own backup, and Compose needs none.
        boolean empty = outcome.created().containsAll(outcome.present()) && !ProjectSetup.isAmong(outcome.present());
        return restore + (empty ? " --no-backup" : "") + " --accept-loss --apply";
    }
}
