package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.rollout.RolloutView;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.Rollout;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota apply}: starts the rollout of a plan. */
@Command(
        name = "apply",
        header = "Starts the rollout of a plan.",
        description =
                "Starts the rollout of a plan, or refuses when anything the plan rests on has changed since. With --wait follows the "
                        + "rollout to its end: a live view on a terminal, else one line for each change; stops with exit code 7 when the rollout "
                        + "needs a person. Interrupting the wait does not touch the rollout. A plan that is bound to a window waits until it opens; "
                        + "--wait then says until when, and goes on following.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota apply 3f9a2c41d07e",
            "  rota apply 3f9a2c41d07e --wait",
            "  rota apply 3f9a2c41d07e --wait --output json",
            "  rota apply 3f9a2c41d07e --no-wait --wait"
        })
public final class ApplyCommand extends RemoteCommand {
    @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
    String plan = "";

    @Option(names = "--wait", description = "Follow the rollout until it ends or needs a person.")
    boolean wait;

    @Option(
            names = "--no-wait",
            description =
                    "Start it only if its first turn may begin at once: ends with exit code 9 outside its window, in a freeze, and while"
                            + " everything is held.")
    boolean noWait;

    @Option(
            names = {"--in-window", "--at-close"},
            arity = "0..1",
            hidden = true,
            description = "Options of what makes a plan.")
    @Nullable String binding;

    public ApplyCommand(CommandContext context) {
        super(context);
    }

    @Override
    public void validate() {
        if (binding != null) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "a plan is carried out in the window it was made for, and --in-window and --at-close belong to making it",
                    "make another one: rota plan CLUSTER --to VERSION --in-window NAME");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        Rollout rollout = start(context(), client, plan, noWait);
        return wait ? context().follow(client, rollout) : context().show(client, rollout, RolloutView::acknowledged);
    }

    /**
     * Starts the rollout of a plan.
     *
     * @param noWait it fails where the calendar would let the rollout wait
     */
    static Rollout start(CommandContext context, OperatorClient client, String plan, boolean noWait) {
        try {
            return client.apply(ApplyPlanRequest.newBuilder()
                    .setRequestId(context.requestId())
                    .setPlanId(plan)
                    .setNoWait(noWait)
                    .build());
        } catch (CommandFailure refused) {
            throw refused.exitCode() == ExitCode.OUTSIDE_WINDOW
                    ? refused.hint("to have it begin by itself once it may: rota apply " + IdFormat.shown(plan))
                    : refused;
        }
    }
}
