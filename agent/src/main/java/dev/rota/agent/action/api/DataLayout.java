package dev.rota.agent.action.api;

import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The paths inside the agent's data directory. */
public record DataLayout(Path data) {
    /** Mode of a hop's directory of backups: the recipe's user passes through it to its own. */
    public static final Set<PosixFilePermission> BACKUPS_OF_A_HOP = PosixFilePermissions.fromString("rwx--x--x");

    /** Job directories. */
    public Path jobs() {
        return data.resolve("jobs");
    }

    /** The scripts of the recipe with that digest. */
    public Path scripts(String recipeDigest) {
        return data.resolve("scripts").resolve(recipeDigest.substring(0, Math.min(16, recipeDigest.length())));
    }

    /** Names of modules whose files may be newer than the code that runs. */
    public Path staleModules() {
        return data.resolve("stale-modules");
    }

    /** What recipes keep between steps: a directory for each. */
    public Path state() {
        return data.resolve("state");
    }

    /** Fetched artifacts. */
    public Path artifacts() {
        return data.resolve("artifacts");
    }

    /** Staged and secured packages: a directory for each product. */
    public Path packages() {
        return data.resolve("packages");
    }

    /** The value of {@code ${artifact.file}}: the artifact itself, or a bundle's file for this node's architecture. */
    public Path artifact(ArtifactRef artifact) {
        String name = artifact.fileName();
        return download(artifact).resolveSibling(artifact.isBundle() ? name.substring(0, name.lastIndexOf('.')) : name);
    }

    /** Where a complete artifact is kept; its own name is kept for programs that go by the suffix. */
    public Path download(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256()).resolve(artifact.fileName());
    }

    /** Where an artifact is unpacked before a step asks for it. */
    public Path unpacked(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256()).resolve("tree");
    }

    /** Where an artifact grows while it is being fetched. */
    public Path artifactPart(ArtifactRef artifact) {
        return artifacts().resolve(artifact.sha256() + ".part");
    }

    /** Backups of a node in a hop; both names are checked to be plain. */
    public Path backup(String hop, String node) {
        return backups().resolve(hop).resolve(node);
    }

    /** All backups: a directory for each hop. */
    public Path backups() {
        return data.resolve("backups");
    }
}
