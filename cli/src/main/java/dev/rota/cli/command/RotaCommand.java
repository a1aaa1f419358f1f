package dev.rota.cli.command;

import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.GlobalOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The top-level {@code rota} command and its help text. */
@Command(
        name = "rota",
        description = {
            "Upgrade self-hosted clusters node by node while the service stays up, or with a full stop"
                    + " where the release notes, the version path or the cluster require one. This client sends"
                    + " requests to a coordinator, which does the work."
        },
        footer = {"  rota help upgrade", "  rota status --coordinator coordinator.example.org:7443 --output json"})
final class RotaCommand extends CommandGroup {
    @Mixin
    final GlobalOptions options;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    boolean version;

    RotaCommand(GlobalOptions options) {
        this.options = options;
    }
}
