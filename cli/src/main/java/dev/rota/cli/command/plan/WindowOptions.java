package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that bind a plan to a maintenance window. */
public final class WindowOptions {
    @Option(
            names = "--in-window",
            arity = "0..1",
            paramLabel = "NAME",
            defaultValue = "",
            fallbackValue = "any",
            description = "Run in this maintenance window, across several openings if needed. Without a name, use any"
                    + " matching window. Default: start when applied.")
    String window = "";

    @Option(
            names = "--at-close",
            paramLabel = "WHAT",
            completionCandidates = Choices.AtCloses.class,
            description = "Action for a node that is still in its turn when the window closes: finish continues until"
                    + " it serves (default); rollback rolls it back and ends the rollout; hold waits for an"
                    + " operator.")
    Choices.@Nullable AtClose atClose;

    public void validate(OptionValidator options) {
        options.require(atClose == null || !window.isEmpty(), "at-close", "--at-close needs --in-window");
    }

    public void into(CreatePlanRequest.Builder request) {
        request.setInWindow(window).setAtClose(atClose == null ? "" : Choices.word(atClose));
    }
}
