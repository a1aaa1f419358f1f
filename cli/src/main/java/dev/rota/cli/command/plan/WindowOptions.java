package dev.rota.cli.command.plan;

import dev.rota.cli.command.option.Choices;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that bind a plan to a maintenance window. */
final class WindowOptions {
    @Option(
            names = "--in-window",
            arity = "0..1",
            paramLabel = "NAME",
            defaultValue = "",
            fallbackValue = "any",
            description =
                    "Carry it out in this maintenance window, over several openings if need be; without a name in any that is"
                            + " about it. Default: it begins when it is applied.")
    String window = "";

    @Option(
            names = "--at-close",
            paramLabel = "WHAT",
            completionCandidates = Choices.AtCloses.class,
            description =
                    "What becomes of a node that is still in its turn when the window closes: finish lets it go on until it serves"
                            + " (default), rollback takes it back and ends the rollout, hold waits for a person.")
    Choices.@Nullable AtClose atClose;

    /** What is wrong with them, empty if nothing is. */
    String problem() {
        return atClose != null && window.isEmpty() ? "--at-close needs --in-window: the window that closes" : "";
    }

    void into(CreatePlanRequest.Builder request) {
        request.setInWindow(window).setAtClose(atClose == null ? "" : Choices.word(atClose));
    }
}
