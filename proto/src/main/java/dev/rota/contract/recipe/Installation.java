package dev.rota.contract.recipe;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import java.util.List;
import java.util.Optional;

/**
 * How a recipe reaches the installation on a node, outside the phases of a turn.
 *
 * @param installed template of the directory the current release lives in; its {@code .rota-artifact} file names the artifact
 * @param discover finds values for parameters that are not configured; groups {@code name} and {@code value}
 * @param survey finds facts and warnings for a plan; groups {@code name} and {@code value}
 * @param hotFixes lists the modules that differ from the installed release
 * @param sql runs the SQL statements of a plan
 * @param merge returns what the running product lacks from replaced data
 * @param secrets where the product keeps secrets that the agent must redact
 * @param rehearsal tries an upgrade on a copy of the installation
 * @param setup what an empty host needs besides the backup
 */
public record Installation(
        String installed,
        Optional<Query> discover,
        Optional<Query> survey,
        Optional<Query> hotFixes,
        Optional<PhaseSpec> sql,
        Optional<Work.Run> merge,
        List<SecretFile> secrets,
        Optional<RehearsalSpec> rehearsal,
        Publication releases,
        Optional<Configuration> configuration,
        Setup setup) {
    /**
     * The commands that bring an installation to an empty host.
     *
     * @param list prints what it needs, while the product runs
     * @param prepare makes the new host ready for the restore, as root
     * @param startRestores whether the first start after that brings the node's data, so that no restore or join is planned
     */
    public record Setup(Optional<Work.Run> list, Optional<Work.Run> prepare, boolean startRestores) {
        public static final Setup NONE = new Setup(Optional.empty(), Optional.empty(), false);
    }

    /**
     * A file on the node that holds secrets.
     *
     * @param path a template; the file need not exist
     * @param pattern found repeatedly, in multi-line mode; the group {@code value} is a secret
     */
    public record SecretFile(String path, String pattern) {}
}
