package dev.rota.cli.command.base;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.PlanStepsView;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.List;

/** Follows a rollout, and shows each manual step and asks about it when it is due. */
public final class ManualStepPrompt {
    private final CommandContext context;
    private final OperatorClient client;
    private final List<ManualStep> steps;

    public ManualStepPrompt(CommandContext context, OperatorClient client, Plan plan) {
        this.context = context;
        this.client = client;
        this.steps = plan.getManualList();
    }

    /** Unless {@code patient}, ends when the rollout has to wait for the calendar. */
    public ExitCode follow(Rollout started, boolean patient) {
        Rollout rollout = started;
        while (true) {
            ExitCode result = context.follow(client, rollout, patient, this::asksAbout);
            if (result != ExitCode.HELD) {
                return result;
            }
            rollout = client.rollout(started.getId());
            List<String> due = rollout.getHold().getStepsList();
            if (due.isEmpty()) {
                return result;
            }
            for (String step : due) {
                ExitCode answer = ask(step);
                if (answer != ExitCode.DONE) {
                    context.console()
                            .note("the rollout stays held; when the step is done, run: rota rollouts confirm "
                                    + started.getId() + " " + step);
                    return answer == ExitCode.INTERRUPTED ? answer : result;
                }
                rollout = client.call(
                        OperatorGrpc.getControlRolloutMethod(),
                        ControlRolloutRequest.newBuilder()
                                .setRequestId(context.requestId())
                                .setRollout(started.getId())
                                .setControl(RolloutControl.ROLLOUT_CONTROL_CONFIRM)
                                .addSteps(step)
                                .build());
                context.console().print("\n");
            }
        }
    }

    /** Whether the questions show all that the hold waits for. */
    private boolean asksAbout(Hold hold) {
        return hold.getStepsCount() > 0
                && steps.stream().map(ManualStep::getId).toList().containsAll(hold.getStepsList());
    }

    private ExitCode ask(String id) {
        steps.stream()
                .filter(step -> step.getId().equals(id))
                .forEach(step -> context.console()
                        .print(PlanStepsView.due(step, context.console().page())));
        return context.session()
                .interrupts()
                .guard(() -> context.confirm("Is manual step " + id + " done, or not needed?"));
    }
}
