package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Choices.Mode;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.command.option.TurnCommandOptions;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class for commands that give each node a turn without changing its release. */
abstract class SameVersionCommand extends RemoteCommand implements PlanRequestSource {
    @Parameters(paramLabel = "CLUSTER", description = "The cluster.")
    String cluster = "";

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            completionCandidates = Choices.Modes.class,
            description = "soft or full-stop; default: soft. A full stop is an outage.")
    @Nullable Mode mode;

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    GateOptions gate = new GateOptions();

    @Mixin
    TurnOptions turns = new TurnOptions();

    @Mixin
    FailureOptions failure = new FailureOptions();

    @Mixin
    MonitoringOptions monitoringOptions = new MonitoringOptions();

    @Mixin
    TurnCommandOptions.WithStop commands = new TurnCommandOptions.WithStop();

    @Mixin
    WindowOptions binding = new WindowOptions();

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    /** The command's name. */
    abstract String verb();

    @Override
    public void validate() {
        var options = new OptionValidator(verb());
        selection.validate(options);
        turns.validate(options);
        failure.validate(options);
        binding.validate(options);
        applyOptions.validate(options);
    }

    @Override
    public CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request =
                CreatePlanRequest.newBuilder().setCluster(cluster).setMode(mode == null ? "" : Choices.word(mode));
        selection.into(request);
        turns.into(request);
        failure.into(request);
        gate.into(request);
        monitoringOptions.into(request);
        commands.into(request);
        binding.into(request);
        return request;
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        return applyOptions.run(
                context(), client, request().setRequestId(context().requestId()));
    }
}
