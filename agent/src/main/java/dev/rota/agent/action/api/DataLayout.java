package dev.rota.agent.action.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** The paths inside the agent's data directory. */
public record DataLayout(Path data) {
    /** The mode of a hop's backup directory, which the recipe's user must traverse to reach its own backups. */
    public static final Set<PosixFilePermission> BACKUPS_OF_A_HOP = PosixFilePermissions.fromString("rwx--x--x");

    /** The start of the name of every directory with replaced data. */
    public static final String REPLACED = ".rota-replaced-";

    public Path jobs() {
        return data.resolve("jobs");
    }

    /** The scripts of the recipe with that digest. */
    public Path scripts(String recipeDigest) {
        return data.resolve("scripts").resolve(recipeDigest.substring(0, Math.min(16, recipeDigest.length())));
    }

    /** The file that lists modules whose files may be newer than the running code. */
    public Path staleModules() {
        return data.resolve("stale-modules");
    }

    /** The file with the role that the inventory gives this node. */
    public Path role() {
        return data.resolve("role");
    }

    /** The file with the revocations of nodes that a coordinator has announced. */
    public Path revocations() {
        return data.resolve("revocations");
    }

    /** The file with the last answer of the query {@code shard}. */
    public Path shard() {
        return data.resolve("shard");
    }

    /** The state that recipes keep between steps, with one directory per recipe. */
    public Path state() {
        return data.resolve("state");
    }

    public Path artifacts() {
        return data.resolve("artifacts");
    }

    /** Staged and secured packages, with one directory per product. */
    public Path packages() {
        return data.resolve("packages");
    }

    /** The value of {@code ${artifact.file}}: the artifact itself, or a bundle's file for this node's architecture. */
    public Path artifact(ArtifactRef artifact) {
        String name = artifact.fileName();
        return download(artifact).resolveSibling(artifact.isBundle() ? name.substring(0, name.lastIndexOf('.')) : name);
    }

    /** The path of a complete download. It keeps the artifact's file name, because some programs depend on the suffix. */
    public Path download(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256()).resolve(artifact.fileName());
    }

    /** The directory into which a prefetched artifact is unpacked. */
    public Path unpacked(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256()).resolve("tree");
    }

    /** The path of a partial download. */
    public Path artifactPart(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256() + ".part");
    }

    /** The backup directory of a node in a hop. Both names must have been validated as plain file names. */
    public Path backup(String hop, String node) {
        return backups().resolve(hop).resolve(node);
    }

    /** The directory for the data that a hop's rollback replaces on a node. Its name is also used on other file systems. */
    public Path replaced(String hop, String node) {
        return backups().resolve(hop).resolve(REPLACED + hop + "-" + node);
    }

    /** The files that were archived before the stop. They are on the file system of the backups, and in the same place for every rollout. */
    public Path precopy() {
        return backups().resolve(".precopy");
    }

    /** The root of all backups, with one directory per hop. */
    public Path backups() {
        return data.resolve("backups");
    }

    /** Whether the operator has chosen the directory of the backups. {@link #backups} is then a link to it. */
    public boolean backupsArePlaced() {
        return Files.isSymbolicLink(backups());
    }

    /** What is wrong if the chosen directory of the backups is not there. */
    public Optional<String> missingBackups() {
        if (Files.isDirectory(backups())) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    "the directory of the backups, " + Files.readSymbolicLink(backups())
                            + ", is missing: mount its disk. If it is new (backups.directory), create it and restart the agent");
        } catch (IOException noLink) {
            return Optional.empty();
        }
    }

    /** The directory for the copies of backups: restic's cache, the latest list, and the node's setup. */
    public Path copies() {
        return data.resolve("copies");
    }

    /** The name and the secrets of the node's test account. */
    public Path testAccount() {
        return data.resolve("test-account.properties");
    }

    /** Exists after a restore has removed the test account from the product. */
    public Path lostTestAccount() {
        return data.resolve("test-account-lost");
    }

    /** The kinds of error that the product had logged before the node's last turn. */
    public Path knownErrors() {
        return data.resolve("known-errors");
    }

    /** The kinds of error that have begun with a turn. */
    public Path blamedErrors() {
        return data.resolve("blamed-errors");
    }
}
