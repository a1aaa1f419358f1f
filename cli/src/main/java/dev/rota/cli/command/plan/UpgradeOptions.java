package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Choices.Mode;
import dev.rota.cli.command.option.MixedVersionOption;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.command.option.TurnCommandOptions;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The planning options that {@code rota plan} and {@code rota upgrade} share. Scripts accept them too. */
final class UpgradeOptions {
    @Option(
            names = "--mode",
            paramLabel = "MODE",
            completionCandidates = Choices.Modes.class,
            description = "soft or full-stop. Default: decided by the rules. soft is refused if a rule forbids it.")
    @Nullable Mode mode;

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    GateOptions gate = new GateOptions();

    @Mixin
    TurnOptions turns = new TurnOptions();

    @Option(
            names = "--allow-downgrade",
            description = "Allow a target older than the running version, if the recipe supports it.")
    boolean allowDowngrade;

    @Option(
            names = "--assume",
            paramLabel = "NAME=VALUE",
            mapFallbackValue = "yes",
            description = "State a fact that release notes or manual steps depend on, such as storage=sql, or ldap=no"
                    + " if the plan says [only ldap=yes]. Applied on top of the coordinator's assume setting."
                    + " Repeatable.")
    Map<String, String> assume = new LinkedHashMap<>();

    @Option(
            names = "--override-notes",
            paramLabel = "WHY",
            description = "Do not treat unclear release notes as a ban on a soft upgrade. Explicit bans still apply."
                    + " Admins only; the reason is saved with the plan.")
    @Nullable String overrideNotes;

    @Mixin
    FailureOptions failure = new FailureOptions();

    @Mixin
    MixedVersionOption mixed = new MixedVersionOption();

    @Option(
            names = "--again",
            paramLabel = "WHY",
            description = "Retry a version that was rolled back on this cluster. The reason is saved with the plan.")
    @Nullable String again;

    @Option(
            names = "--defer-finalize",
            negatable = true,
            description =
                    "Leave the recipe's irreversible finalize phase to 'rota rollouts finalize', so that a rollback"
                            + " stays possible until then.")
    @Nullable Boolean deferFinalize;

    @Mixin
    MonitoringOptions monitoringOptions = new MonitoringOptions();

    @Mixin
    TurnCommandOptions.WithStop commands = new TurnCommandOptions.WithStop();

    @Mixin
    WindowOptions binding = new WindowOptions();

    void validate(OptionValidator options) {
        selection.validate(options);
        turns.validate(options);
        failure.validate(options);
        mixed.validate(options);
        options.require(
                monitoringOptions.failedProbes == null || monitoringOptions.failedProbes >= 0,
                "failed-probes",
                "--failed-probes must be at least 0");
        binding.validate(options);
    }

    /** The plan request, without a request id. */
    CreatePlanRequest.Builder request(String cluster, String to) {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setCluster(cluster)
                .setTo(to)
                .setMode(mode == null ? "" : Choices.word(mode))
                .setAllowDowngrade(allowDowngrade)
                .putAllAssume(assume)
                .setOverrideNotes(overrideNotes == null ? "" : overrideNotes)
                .setAgain(again == null ? "" : again);
        selection.into(request);
        if (deferFinalize != null) {
            request.setDeferFinalize(deferFinalize);
        }
        turns.into(request);
        failure.into(request);
        gate.into(request);
        GateOptions.ifGiven(mixed.limit, request::setMixedLimitMs);
        monitoringOptions.into(request);
        commands.into(request);
        binding.into(request);
        return request;
    }
}
