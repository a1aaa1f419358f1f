package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.RunningVersion;
import dev.rota.cli.command.catalogue.SourceCommands;
import dev.rota.cli.command.rehearsal.RehearseOption;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota plan}: creates or shows an upgrade or rollback plan. */
@Command(
        name = "plan",
        header = "Plan an upgrade or a rollback without changing any node.",
        customSynopsis = {
            "rota plan [OPTIONS] CLUSTER --to VERSION",
            "       rota plan [OPTIONS] CLUSTER --rollback-of ROLLOUT",
            "       rota plan show PLAN",
            "       rota plan approve PLAN",
            "       rota plan reject PLAN --reason TEXT",
        },
        description = "Plan how a cluster reaches a version, without changing any node. The output is a summary;"
                + " --explain shows all rules, batches, digests, rollback details and time-outs. 'rota apply'"
                + " runs exactly this plan, and refuses it if its inputs have changed.",
        footer = {
            "  rota plan chat --to 24.02",
            "  rota plan chat --to 24.02 --stable 2m --max-unavailable 2 --min-serving 3",
            "  rota plan chat --to 24.02 --max-unavailable 30%% --canary 2",
            "  rota plan chat --to 24.02 --canary n3 --pause-after canary",
            "  rota plan chat --to 24.02 --mode full-stop",
            "  rota plan chat --to 24.02 --rehearse",
            "  rota plan chat --to 24.02 --exclude n3",
            "  rota plan chat --to 24.02 --retries 2 --on-failure rollback-node",
            "  rota plan chat --to 24.02 --assume storage=mysql --explain",
            "  rota plan chat --to 24.02 --in-window sunday --at-close rollback",
            "  rota plan chat --rollback-of chat-7 --dry-run",
            "  rota plan show 3f9a2c41d07e"
        })
public final class PlanCommand extends RemoteCommand {
    @Parameters(arity = "0..1", paramLabel = "CLUSTER", defaultValue = "", description = "The cluster to upgrade.")
    String cluster = "";

    @Mixin
    PlanFlags options = new PlanFlags(
            PlanKind.UPGRADE, option -> option.appliesTo(PlanKind.UPGRADE) || option.appliesTo(PlanKind.ROLLBACK));

    @Mixin
    RehearseOption rehearse = new RehearseOption();

    @Mixin
    ExplainOption explain = new ExplainOption();

    @Option(
            names = "--dry-run",
            description = "Show the plan without saving it or prefetching artifacts. Works for the viewer role, and"
                    + " while a rollout is in progress.")
    boolean dryRun;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() {
        CreatePlanRequest.Builder request = request();
        PlanKind kind = PlanKind.of(request);
        boolean upgrade = kind == PlanKind.UPGRADE;
        boolean hasTarget = PlanOption.TO.isGiven(request);
        require(!cluster.isEmpty(), "missing cluster: rota plan CLUSTER --to VERSION");
        require(hasTarget || !upgrade, "missing target version: rota plan " + cluster + " --to VERSION");
        require(!hasTarget || upgrade, "use either --to or --rollback-of, not both");
        for (PlanOption option : PlanOption.values()) {
            require(
                    option.appliesTo(kind) || !option.isGiven(request),
                    "--" + option.key() + (upgrade ? " needs" : " cannot be used with") + " --rollback-of");
        }
        require(!rehearse.enabled() || upgrade, "only upgrades can be rehearsed, not --rollback-of");
        require(!rehearse.enabled() || !dryRun, "--rehearse needs a saved plan and runs on a node; omit --dry-run");
    }

    private CreatePlanRequest.Builder request() {
        return options.request().setCluster(cluster).setDryRun(dryRun);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ifNeeded.begin(context());
        try {
            return plan(client);
        } catch (CommandFailure refusal) {
            String to = request().getTo();
            boolean uncatalogued = ifNeeded.begin(context())
                    && RefusalCode.NO_RELEASE.matches(refusal.rotaCode())
                    && !to.isEmpty()
                    && !to.equals(SourceCommands.LATEST)
                    && RunningVersion.reported(client, request());
            if (!uncatalogued) {
                ifNeeded.require(to.isEmpty() ? RefusalCode.ROLLOUT_TOO_OLD : RefusalCode.ALREADY_THERE, refusal);
            }
            String version = to.isEmpty()
                    ? RunningVersion.require(
                            context(), client, finishedRollback(client).orElseThrow(() -> refusal))
                    : RunningVersion.require(context(), client, request());
            return IfNeeded.holds(
                    context(),
                    Plan.newBuilder().setCluster(cluster).setTo(version).build(),
                    uncatalogued ? "every selected node already runs " + to : refusal.sentence());
        }
    }

    /** The cluster's newest rollout, if it is the requested rollback and has succeeded. */
    private Optional<Rollout> finishedRollback(OperatorClient client) {
        return Optional.of(client.rollout(cluster))
                .filter(r -> r.getRollbackOf().equals(request().getRollbackOf())
                        && r.getState().equals("succeeded"));
    }

    private ExitCode plan(OperatorClient client) {
        return rehearse.plan(context(), client, request())
                .map(plan -> {
                    context().console().changed(true);
                    ExitCode shown = context().show(client, plan, explain::text);
                    if (rehearse.enabled()) {
                        RehearseOption.requireEvidence(plan);
                    }
                    return shown;
                })
                .orElse(ExitCode.INTERRUPTED);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw CommandFailure.of(ExitCode.USAGE, otherwise, "see rota help plan");
        }
    }

    @Command(
            name = "show",
            header = "Show a saved plan.",
            description = "Show the summary of a saved plan, or all its details with --explain.",
            footer = "  rota plan show 3f9a2c41d07e")
    public static final class Show extends RemoteCommand {
        @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
        String plan = "";

        @Mixin
        ExplainOption explain = new ExplainOption();

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            client,
                            client.call(
                                    OperatorGrpc.getGetPlanMethod(),
                                    GetPlanRequest.newBuilder().setPlanId(plan).build()),
                            explain::text);
        }
    }
}
