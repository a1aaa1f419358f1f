package dev.rota.contract.template;

import java.util.Set;

/** Names of the values the coordinator or the agent supplies to a recipe's templates, in addition to the recipe's own parameters. */
public final class Values {
    /** Name of the node whose turn it is. */
    public static final String NODE_NAME = "node.name";
    /** The node's name inside the product's cluster. */
    public static final String NODE_MEMBER = "node.member";
    /** Name of the serving node that runs a peer phase or is joined. */
    public static final String PEER_NAME = "peer.name";
    /** The peer's name inside the product's cluster. */
    public static final String PEER_MEMBER = "peer.member";

    public static final String CLUSTER_NAME = "cluster.name";
    /** Version that is being installed. */
    public static final String RELEASE_VERSION = "release.version";
    /** Version that was installed before. */
    public static final String RELEASE_PREVIOUS = "release.previous";
    /** The hop's migrations in order, separated by spaces. Alternative names of one are separated by {@code |}, newest first. */
    public static final String HOP_MIGRATIONS = "hop.migrations";
    /** The failed migrations of this hop and node that an operator has repaired and accepted, separated by spaces. */
    public static final String MIGRATION_ACCEPTED = "migration.accepted";
    /** {@code yes}; {@link #STOPPED_BACKUP} if the backup is made with all nodes stopped; empty if the hop makes none, as for a restart. */
    public static final String HOP_BACKUP = "hop.backup";

    /** The mode of the hop: {@code soft} or {@code full-stop}. */
    public static final String HOP_MODE = "hop.mode";

    /** {@code yes} if the hop replaces the current data with a backup; otherwise empty. */
    public static final String HOP_RESTORE = "hop.restore";

    /** If the hop gives a node the data of the other nodes, a member that it will join; otherwise empty. */
    public static final String HOP_REJOIN = "hop.rejoin";

    /** See {@link #HOP_BACKUP}. */
    public static final String STOPPED_BACKUP = "stopped";

    public static final String ROLLOUT_ID = "rollout.id";
    /** The hop's id, such as {@code chat-7.2}; a plain file name. Work that runs once runs once per hop. */
    public static final String HOP_ID = "hop.id";
    /** The fetched artifact on this node (set by the agent). */
    public static final String ARTIFACT_FILE = "artifact.file";
    /** Digest of the artifact (set by the agent). */
    public static final String ARTIFACT_SHA256 = "artifact.sha256";
    /** Names of the modules that a step changes, in order, separated by spaces; only in a recipe's section {@code modules}. */
    public static final String MODULE_NAMES = "module.names";
    /** The packages to install, each as {@code NAME=VERSION}, separated by spaces; only in the recipe {@code system}. */
    public static final String PATCH_PACKAGES = "patch.packages";
    /** Whether to reboot the host: {@code when-needed}, {@code always} or {@code never}; only in the recipe {@code system}. */
    public static final String PATCH_REBOOT = "patch.reboot";
    /** Directory for this hop's backups of this node (set by the agent; made before the step). */
    public static final String BACKUP_DIR = "backup.dir";

    /** The destination for an archive that is made while the product runs, and that its backup then completes (set by the agent). */
    public static final String BACKUP_PRECOPY = "backup.precopy";

    /** {@code yes} on the one node whose backup includes what the cluster shares, such as an SQL database; empty on the others. */
    public static final String BACKUP_SHARED = "backup.shared";

    /** In a rollback or a join, the directory for the data that it replaces (set by the agent). Empty otherwise, and with {@code --no-backup}. */
    public static final String REPLACED_DIR = "replaced.dir";
    /** A directory in which the recipe may keep files between steps (set by the agent). */
    public static final String STATE_DIR = "state.dir";
    /** Directory of the statements to run, one in each file, in the order of their names; only in the section {@code sql}. */
    public static final String SQL_DIR = "sql.dir";

    /** The scratch directory of a rehearsal; only in the section {@code rehearsal}. */
    public static final String REHEARSAL_DIR = "rehearsal.dir";
    /** The values that only the recipe {@code system} may use. */
    public static final Set<String> OF_SYSTEM = Set.of(PATCH_PACKAGES, PATCH_REBOOT);

    /** The values that a product's recipe may use. */
    public static final Set<String> ALL = Set.of(
            NODE_NAME,
            NODE_MEMBER,
            PEER_NAME,
            PEER_MEMBER,
            CLUSTER_NAME,
            RELEASE_VERSION,
            RELEASE_PREVIOUS,
            HOP_MIGRATIONS,
            MIGRATION_ACCEPTED,
            HOP_BACKUP,
            HOP_MODE,
            HOP_RESTORE,
            HOP_REJOIN,
            ROLLOUT_ID,
            HOP_ID,
            ARTIFACT_FILE,
            ARTIFACT_SHA256,
            MODULE_NAMES,
            BACKUP_DIR,
            BACKUP_PRECOPY,
            BACKUP_SHARED,
            REPLACED_DIR,
            STATE_DIR);

    private static final String SCRIPT = "script.";

    private Values() {}

    /** The file in which the agent keeps the recipe's script of that name. */
    public static String script(String name) {
        return SCRIPT + name;
    }
}
