package dev.rota.agent.host;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.config.Settings;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.host.RestoreRecord.Mark;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.enrollment.LocalHost;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.ReturnRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rota-agent restore-host}: brings back everything that a lost host ran. */
@Command(
        name = "restore-host",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "On an empty host, bring back what a lost one ran, from its restic repository: the coordinator, the agents, and each product with its release, configuration and data.",
            "A node whose peers serve gets their data. A cluster's only node gets its newest copy. The command shows this, and asks first.",
            "Repeat it after an interruption. It exits with 3 if a node needs an operator."
        })
public final class RestoreHostCommand implements Callable<Integer> {
    private static final int NOT_RESTORED = 3;

    @Parameters(
            paramLabel = "NODE|SNAPSHOT",
            description =
                    "A node, for its newest copy, or one snapshot. Default: the nodes whose copies were made on a host of this name.")
    List<String> chosen = List.of();

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description =
                    "The file with the repository, its password and its credentials. Default: /etc/rota/restic.env.")
    Path secrets = ResticSecrets.DEFAULT_FILE;

    @Option(
            names = "--keep-operator",
            paramLabel = "NAME",
            description =
                    "If a coordinator is restored: an operator who keeps their certificates and scripts. Repeatable. All others are revoked. Default: admin.")
    List<String> keptOperators = List.of(LostCoordinator.ADMIN);

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    boolean yes;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    public RestoreHostCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!RunAs.agentIsRoot()) {
            throw new IOException("run this command as root");
        }
        // A release may be larger than a /tmp that is in memory.
        Path scratch = Files.createTempDirectory(Path.of("/var/tmp"), "rota-setup");
        try {
            return restore(scratch) ? 0 : NOT_RESTORED;
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        } finally {
            FileTrees.delete(scratch);
        }
    }

    private boolean restore(Path scratch) throws ActionFailure, IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        boolean ownRepository = Files.exists(LostCoordinator.OWN_SECRETS);
        SetupCopies copies = open(ownRepository && Files.notExists(secrets) ? LostCoordinator.OWN_SECRETS : secrets);
        List<Snapshot> snapshots = copies.select(chosen);
        String host = snapshots.isEmpty() ? LocalHost.name() : snapshots.get(0).host();
        Optional<LostCoordinator> found = ownRepository
                ? LostCoordinator.find(open(LostCoordinator.OWN_SECRETS), LostCoordinator.OWN_SECRETS, host)
                : LostCoordinator.find(copies, secrets, host);
        if (snapshots.isEmpty() && found.isEmpty()) {
            throw copies.unknown("no copy was made on a host named " + host);
        }
        Optional<LostCoordinator> coordinator = found.filter(lost -> !LostCoordinator.isOccupied() && !lost.hasPeers());
        List<HostPreparation> nodes = new ArrayList<>();
        for (Snapshot snapshot : snapshots) {
            HostPreparation node =
                    new HostPreparation(copies, copies.fetch(snapshot, scratch.resolve(snapshot.id())), out);
            if (isInUse(node)) {
                out.println(node.copy().node() + " is set up on this host already, and is left as it is; 'rota recover "
                        + node.copy().cluster() + "' shows its state.");
            } else {
                nodes.add(node);
            }
        }
        found.filter(lost -> lost.hasPeers() && !LostCoordinator.isOccupied())
                .ifPresent(lost -> out.println(
                        "Coordinator " + lost.name() + " is not restored, because the others have a newer state."
                                + " To replace it, run 'rota tokens create --coordinator " + lost.name() + "'."));
        if (nodes.isEmpty() && coordinator.isEmpty()) {
            return true;
        }
        describe(coordinator, nodes, out);
        if (!yes && !confirmed(out)) {
            out.println("Nothing was changed. Answer y, or give --yes.");
            return false;
        }
        if (coordinator.isPresent()) {
            coordinator.get().restore(keptOperators, out);
        }
        return bringBack(nodes, scratch, out);
    }

    private static SetupCopies open(Path file) throws IOException, InterruptedException {
        ResticSecrets read = ResticSecrets.read(file);
        return new SetupCopies(Restic.repositoryOf(read), read);
    }

    /** A node that has made a copy since an interrupted restore was brought back in another way. */
    private static boolean isInUse(HostPreparation node) throws IOException {
        RestoreRecord record = node.record();
        return record.has(Mark.BEGUN)
                ? record.has(Mark.DONE) || node.copy().snapshot().time().isAfter(record.time(Mark.BEGUN))
                : Files.exists(node.copy().agent());
    }

    private void describe(Optional<LostCoordinator> coordinator, List<HostPreparation> nodes, PrintWriter out)
            throws ActionFailure, IOException, InterruptedException {
        out.println("This host takes the place of the lost one, which must stay switched off.");
        coordinator.ifPresent(lost -> out.println("  coordinator " + lost.name() + ": from its backup of "
                + lost.snapshot().time().truncatedTo(ChronoUnit.SECONDS) + "; all operators but "
                + String.join(", ", keptOperators) + " are revoked"));
        for (HostPreparation node : nodes) {
            SetupCopy copy = node.copy();
            String source = node.repository().hasPeers(copy)
                    ? "gets the data of the other nodes, which keep serving"
                    : "from " + copy.described() + "; what was written since is lost";
            String unless = node.record().has(Mark.PREPARED) ? "keeps its data if it serves already; otherwise " : "";
            out.println("  " + copy.node() + " of " + copy.cluster() + ": " + unless + source);
            List<String> packages = node.missingPackages();
            if (!packages.isEmpty()) {
                out.println("    installs the packages " + String.join(" ", packages));
            }
        }
    }

    private static boolean confirmed(PrintWriter out) throws IOException {
        out.print("Restore this host? [y/N] ");
        out.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        return answer != null && answer.strip().matches("(?i)y|yes");
    }

    /** A node that cannot be prepared does not keep the others away. */
    private static boolean bringBack(List<HostPreparation> nodes, Path scratch, PrintWriter out)
            throws IOException, InterruptedException {
        for (HostPreparation node : nodes) {
            node.begin();
        }
        Map<HostPreparation, Settings> prepared = new LinkedHashMap<>();
        Set<String> units = new TreeSet<>();
        for (HostPreparation node : nodes) {
            try {
                prepared.put(
                        node, node.prepare(scratch.resolve("node-" + node.copy().node())));
                node.copy()
                        .agentUnit()
                        .ifPresentOrElse(
                                units::add,
                                () -> out.println(
                                        "Start the agent of " + node.copy().node() + " now."));
            } catch (ActionFailure | IOException e) {
                out.println("error: "
                        + KnownSecrets.redactor()
                                .text(
                                        e instanceof ActionFailure failure
                                                ? failure.message()
                                                : String.valueOf(e.getMessage())));
            }
        }
        for (String unit : units) {
            LocalHost.enableAndReload(unit);
        }
        List<HostPreparation> serving = new ArrayList<>();
        for (Map.Entry<HostPreparation, Settings> entry : prepared.entrySet()) {
            HostPreparation node = entry.getKey();
            ReturnRequest request = ReturnRequest.newBuilder()
                    .setSnapshot(node.copy().snapshot().id())
                    .setSurvived(node.record().read(Mark.SURVIVED))
                    .build();
            if (ReturnClient.follow(entry.getValue(), request, out)) {
                serving.add(node);
            }
        }
        // The last step starts a project's other services, among which may be a node that still lacks its data.
        boolean complete = serving.size() == nodes.size();
        if (complete) {
            for (Map.Entry<HostPreparation, Settings> entry : prepared.entrySet()) {
                entry.getKey().finish(entry.getValue());
            }
        }
        return complete;
    }
}
