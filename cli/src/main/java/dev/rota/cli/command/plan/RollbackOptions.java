package dev.rota.cli.command.plan;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select the rollout to roll back and the acceptable data loss. */
final class RollbackOptions {
    @Option(
            names = "--rollback-of",
            paramLabel = "ROLLOUT",
            defaultValue = "",
            description = "Roll back a rollout that has ended. Its backups are restored if the previous release cannot"
                    + " use the current data. The plan shows what is lost.")
    String of = "";

    @Option(
            names = "--from-backups",
            description =
                    "With --rollback-of: stop all nodes and restore the backups, whatever state the cluster is in."
                            + " Works with every node down, and after later rollouts.")
    boolean fromBackups;

    @Mixin
    DataLossOptions loss = new DataLossOptions();
}
