package dev.rota.contract.recipe;

import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Conditional;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Labelled;
import java.util.List;
import java.util.Map;

/**
 * How an upgrade is tried on an isolated copy.
 *
 * @param leftOut what is not copied or not tried, for the report
 * @param needs conditions without which the rehearsal is refused
 * @param hosts templates of host names and addresses that resolve to the sandbox itself
 */
public record RehearsalSpec(
        List<String> leftOut,
        List<Condition> needs,
        List<Mount> mounts,
        List<String> hosts,
        Map<Stage, PhaseSpec> stages) {
    public enum Stage implements Labelled {
        STAGE(Phase.STAGE),
        BACKUP(Phase.BACKUP),
        RESTORE(Phase.RESTORE),
        SCHEMA(Phase.CHECK),
        MIGRATE(Phase.MIGRATE),
        START(Phase.START),
        VERIFY(Phase.VERIFY),
        STOP(Phase.STOP),
        /** Starts the previous release on the copy as it is, and tests it. */
        PREVIOUS(Phase.START),
        /** Lists the stored rows. */
        ROWS(Phase.CHECK),
        /** Adds a node of the new release to the previous one, and tests both. */
        MIXED(Phase.START),
        /** Lists what the installation has, as {@code NAME} or {@code NAME=COUNT}. */
        CENSUS(Phase.CHECK),
        /** Lists the errors in the product's log. */
        ERRORS(Phase.CHECK),
        /** In a drill, instead of {@link #BACKUP}: makes the copy from a stored backup, which is unpacked in {@code ${backup.dir}/saved}. */
        DRILL(Phase.BACKUP),
        /** In a drill: logs in with the test account. */
        LOGIN(Phase.VERIFY),
        /** In a drill: lists the recipe's census of production, taken on the copy. */
        RECOUNT(Phase.CHECK);

        private final Phase phase;

        Stage(Phase phase) {
            this.phase = phase;
        }

        /** The phase whose rules apply to its actions. */
        public Phase phase() {
            return phase;
        }

        /** Whether its commands print a listing. */
        public boolean lists() {
            return this == SCHEMA || this == ROWS || this == CENSUS || this == ERRORS || this == RECOUNT;
        }

        /** Whether it runs in the sandbox. */
        public boolean isolated() {
            return this != STAGE && this != BACKUP && this != DRILL;
        }
    }

    /** A part of the scratch directory that appears at one of production's paths in the sandbox. */
    public record Mount(String path, String from, Map<String, String> when) implements Conditional {}
}
