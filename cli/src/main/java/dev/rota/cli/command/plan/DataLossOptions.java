package dev.rota.cli.command.plan;

import picocli.CommandLine.Option;

/** Options that accept data loss when a backup is restored. */
final class DataLossOptions {
    @Option(
            names = "--accept-loss",
            description = "Accept the loss of data written since the backups. Without this, a plan that loses data is"
                    + " refused, except in a dry run.")
    boolean accept;

    @Option(
            names = "--no-backup",
            description = "Do not keep the data that the restore replaces; it will be lost. Use this if the product"
                    + " can no longer make a backup.")
    boolean noBackup;
}
