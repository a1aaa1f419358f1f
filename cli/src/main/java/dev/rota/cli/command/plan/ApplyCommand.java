package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.RunningVersion;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.rollout.RolloutView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota apply}: starts the rollout of a plan. */
@Command(
        name = "apply",
        header = "Start the rollout of a plan.",
        description = "Start the rollout of a plan. The plan is refused if its inputs have changed. --wait follows"
                + " the rollout: a live view on a terminal, otherwise one line per change. It exits with code 7"
                + " if the rollout needs an operator. Ctrl-C does not stop the rollout. A plan bound to a"
                + " window waits for it to open; --wait shows the opening time and keeps following.",
        footer = {
            "  rota apply 3f9a2c41d07e",
            "  rota apply 3f9a2c41d07e --wait",
            "  rota apply 3f9a2c41d07e --wait --output json",
            "  rota apply 3f9a2c41d07e --no-wait --wait"
        })
public final class ApplyCommand extends RemoteCommand {
    @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
    String plan = "";

    @Option(names = "--wait", description = "Follow the rollout until it ends or needs an operator.")
    boolean wait;

    @Option(
            names = "--no-wait",
            description = "Start only if the first turn can start now. Exit with code 9 outside the window, during a"
                    + " freeze, or under 'rota hold --all'.")
    boolean noWait;

    @Option(
            names = {"--in-window", "--at-close"},
            arity = "0..1",
            fallbackValue = "any",
            hidden = true,
            description = "Planning options; rejected here.")
    @Nullable String binding;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() {
        if (binding != null) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "--in-window and --at-close are planning options; apply cannot change a plan's window",
                    "plan again: rota plan CLUSTER --to VERSION --in-window NAME");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ifNeeded.begin(context());
        Rollout rollout;
        try {
            rollout = start(context(), client, plan, noWait);
        } catch (CommandFailure refusal) {
            ifNeeded.require(RefusalCode.PLAN_APPLIED, refusal);
            rollout = applied(client).orElseThrow(() -> refusal);
            if (!wait || rollout.hasEndedAt()) {
                return IfNeeded.holds(
                        context(), rollout, "the plan is rollout " + rollout.getId() + " (" + rollout.getState() + ")");
            }
        }
        return wait ? context().follow(client, rollout) : context().show(client, rollout, RolloutView::acknowledged);
    }

    /** The plan's rollout, if it is the cluster's newest, and is on its way or has left the nodes serving its version. */
    private Optional<Rollout> applied(OperatorClient client) {
        Plan saved = client.call(
                OperatorGrpc.getGetPlanMethod(),
                GetPlanRequest.newBuilder().setPlanId(plan).build());
        Rollout newest = client.rollout(saved.getCluster());
        String state = newest.getState();
        if (!newest.getPlanId().equals(saved.getId()) || saved.getHostsCount() > 0) {
            return Optional.empty();
        }
        if (state.equals("succeeded")) {
            RunningVersion.require(context(), client, newest);
            return Optional.of(newest);
        }
        return Optional.of(newest).filter(r -> state.equals("running") || (state.equals("waiting") && !noWait));
    }

    /**
     * Starts the rollout of a plan.
     *
     * @param noWait fail instead of waiting for the calendar
     */
    public static Rollout start(CommandContext context, OperatorClient client, String plan, boolean noWait) {
        return start(context, client, plan, noWait, false);
    }

    /** The same for a plan that this command has just made. */
    static Rollout startNew(CommandContext context, OperatorClient client, String plan, boolean noWait) {
        return start(context, client, plan, noWait, true);
    }

    private static Rollout start(
            CommandContext context, OperatorClient client, String plan, boolean noWait, boolean justPlanned) {
        try {
            Rollout started = client.call(
                    OperatorGrpc.getApplyPlanMethod(),
                    ApplyPlanRequest.newBuilder()
                            .setRequestId(context.requestId())
                            .setPlanId(plan)
                            .setNoWait(noWait)
                            .setJustPlanned(justPlanned)
                            .build());
            context.console().changed(true);
            return started;
        } catch (CommandFailure refused) {
            throw refused.exitCode() == ExitCode.OUTSIDE_WINDOW
                    ? refused.hint("to start it automatically when allowed: rota apply " + IdFormat.shown(plan))
                    : refused;
        }
    }
}
