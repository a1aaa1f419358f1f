package dev.rota.cli.command.plan;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select the rollout to roll back and the acceptable data loss. */
final class RollbackOptions {
    @Option(
            names = "--rollback-of",
            paramLabel = "ROLLOUT",
            defaultValue = "",
            description =
                    "Take this rollout back, which has ended: to what ran before it, with the data of its backups where the old release"
                            + " cannot go on with what is there. The plan says what is lost.")
    String of = "";

    @Mixin
    DataLossOptions loss = new DataLossOptions();
}
