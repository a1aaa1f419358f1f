package dev.rota.cli.command.rehearsal;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.RehearsalClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.rehearsal.RehearsalView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.Requirement;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --rehearse} of {@code rota plan} and {@code rota upgrade}. */
public final class RehearseOption {
    @Option(
            names = "--rehearse",
            description = "First try the upgrade on an isolated copy of a node, then plan with the schema changes and"
                    + " times that were found. Exits with code 6 if the rehearsal fails, and with 3 if it has no"
                    + " result. See 'rota help rehearse'.")
    boolean enabled;

    public boolean enabled() {
        return enabled;
    }

    /**
     * Makes the plan. With the option, it rehearses that plan and then makes another, which takes the result into account.
     *
     * @return empty after Ctrl-C
     * @throws CommandFailure unless the rehearsal passes
     */
    public Optional<Plan> plan(CommandContext context, OperatorClient client, CreatePlanRequest.Builder request) {
        Plan first = client.createPlan(request.setRequestId(context.requestId()).build());
        return enabled ? rehearsed(context, client, request, first) : Optional.of(first);
    }

    /** Like {@link #plan} with the option set, for a first plan that already exists. */
    public static Optional<Plan> rehearsed(
            CommandContext context, OperatorClient client, CreatePlanRequest.Builder request, Plan first) {
        RehearsalClient rehearsals = new RehearsalClient(client);
        return RehearsalWatch.follow(context, rehearsals, rehearsals.start(context.requestId(), first.getId(), ""))
                .map(ended -> {
                    report(context, ended, first);
                    Plan plan = client.createPlan(
                            request.setRequestId(context.requestId()).build());
                    if (!plan.getMode().equals(first.getMode())) {
                        context.console()
                                .note("rota: the plan was " + first.getMode() + " before the rehearsal, and is "
                                        + plan.getMode() + " now");
                    }
                    return plan;
                });
    }

    /** Fails if the cluster requires evidence that the plan still lacks after a rehearsal. */
    public static void requireEvidence(Plan plan) {
        for (Requirement requirement : plan.getRequirementsList()) {
            if (RefusalCode.REHEARSAL_REQUIRED.matches(requirement.getCode())) {
                throw CommandFailure.of(ExitCode.REFUSED, TextWidth.printable(requirement.getSentence()));
            }
        }
    }

    private static void report(CommandContext context, Rehearsal ended, Plan plan) {
        if (!context.json()) {
            context.console().print(RehearsalView.text(ended, context.console().page()) + "\n");
        }
        ExitCode exitCode = RehearsalWatch.exitCode(ended);
        if (exitCode != ExitCode.DONE) {
            throw RehearseCommand.failure(ended, plan.getId());
        }
    }
}
