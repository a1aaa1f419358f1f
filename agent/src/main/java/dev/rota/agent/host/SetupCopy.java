package dev.rota.agent.host;

import dev.rota.agent.copy.NodeSetup;
import dev.rota.agent.copy.SetupList;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's setup, fetched from a snapshot.
 *
 * @param tree mirrors the absolute paths of its files
 * @param list empty in a copy of release 1.3.0
 */
record SetupCopy(Snapshot snapshot, Backup backup, Path tree, SetupList list) {
    private static final Path CONFIGURATIONS = Path.of("/etc/rota");

    String node() {
        return backup.getNode();
    }

    String cluster() {
        return cluster(backup);
    }

    static String cluster(Backup backup) {
        return backup.getRollout().replaceFirst("-\\d+$", "");
    }

    String described() {
        return "backup " + backup.getHop() + " of version " + backup.getVersion() + ", made at "
                + Instant.ofEpochSecond(backup.getAt().getSeconds());
    }

    /** The agent's configuration file. */
    Path agent() throws IOException {
        return Stream.concat(
                        list.paths(SetupList.Item.AGENT).stream(),
                        Stream.of("agents/" + node() + ".yaml", "agent-" + node() + ".yaml", "agent.yaml")
                                .map(CONFIGURATIONS::resolve))
                .filter(file -> Files.exists(NodeSetup.below(tree, file)))
                .findFirst()
                .orElseThrow(() -> new IOException("the copy of " + node() + " has no agent's configuration in "
                        + CONFIGURATIONS + "; use 'rota-agent restore-setup'"));
    }

    /** The unit of Rota's package that runs the agent; empty if there is none. */
    Optional<String> agentUnit() throws IOException {
        String name = CONFIGURATIONS.relativize(agent()).toString();
        if (name.startsWith("agents/")) {
            return Optional.of("rota-agents.service");
        }
        return Optional.of(name)
                .filter(any -> name.matches("agent(-[^/]+)?\\.yaml"))
                .map(any -> "rota-" + name.replaceFirst("-", "@").replaceFirst("yaml$", "service"));
    }

    /** Whether the file is one of Rota's own. */
    static boolean isRotas(Path file) {
        return file.startsWith(CONFIGURATIONS);
    }
}
