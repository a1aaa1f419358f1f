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

    @Mixin
    DataLossOptions loss = new DataLossOptions();
}
