package dev.rota.contract.protocol;

import java.util.Arrays;
import java.util.Optional;

/** The named stages of one node's turn, in the order a soft upgrade runs them. */
public enum Phase {
    STAGE("stage"),
    CHECK("check"),
    ANNOUNCE("announce"),
    BACKUP("backup"),
    DRAIN("drain"),
    LEAVE("leave"),
    STOP("stop"),
    INSTALL("install"),
    MIGRATE("migrate"),
    RESTORE("restore"),
    /** Makes the running product load the installed modules; only in a recipe's section {@code modules}. */
    RELOAD("reload"),
    START("start"),
    JOIN("join"),
    VERIFY("verify"),
    UNDRAIN("undrain"),
    CLEANUP("cleanup"),
    /** Runs SQL that the old release tolerates, with the recipe's section {@code sql}; not part of a turn. */
    EXPAND("expand"),
    /** Runs SQL that the old release may not tolerate, with the recipe's section {@code sql}; not part of a turn. */
    CONTRACT("contract"),
    /** Irreversible work that runs once, on one node, when every node runs the new release. */
    FINALIZE("finalize"),
    /** The operator's command before a node's turn, while the node still serves. */
    BEFORE_TURN("before-turn"),
    /** The operator's command between a node's stop and its start. */
    WHILE_STOPPED("while-stopped"),
    /** The operator's command once a node serves again. */
    AFTER_TURN("after-turn"),
    /** The command of a script's step; not part of a rollout. */
    RUN("run"),
    /** Records the node's setup for the copy of its backup, and tests a repository that is required. */
    PREPARE_COPY("prepare-copy"),
    /** Copies the rollout's backups to the cluster's repository, once the service is back. */
    COPY("copy"),
    /** Restores the newest backup in a sandbox, and tests the product there. */
    DRILL("drill");

    private final String label;

    Phase(String label) {
        this.label = label;
    }

    /** The word used in recipes, on the wire, in logs and on the command line. */
    public String label() {
        return label;
    }

    /** Whether its steps run SQL statements of the plan. */
    public boolean runsSql() {
        return this == EXPAND || this == CONTRACT;
    }

    /** Whether its steps run a command of the host's configuration. No recipe defines such a phase. */
    public boolean runsCommand() {
        return this == BEFORE_TURN || this == WHILE_STOPPED || this == AFTER_TURN || this == RUN;
    }

    /** Whether its steps concern the copy of a backup. No recipe defines such a phase. */
    public boolean copies() {
        return this == PREPARE_COPY || transfers();
    }

    /** Whether its steps move a whole backup while the product serves. They may take hours, and an abort ends them at once. */
    public boolean transfers() {
        return this == COPY || this == DRILL;
    }

    public static Optional<Phase> of(String label) {
        return Arrays.stream(values()).filter(p -> p.label.equals(label)).findFirst();
    }
}
