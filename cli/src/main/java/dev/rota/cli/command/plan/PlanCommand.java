package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.RunningVersion;
import dev.rota.cli.command.catalogue.SourceCommands;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.command.rehearsal.RehearseOption;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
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
                + " runs exactly this plan, and refuses it if its inputs have changed. Options that you omit take the"
                + " cluster's defaults from the coordinator's configuration, if it has any.",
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
public final class PlanCommand extends RemoteCommand implements PlanRequestSource {
    @Parameters(arity = "0..1", paramLabel = "CLUSTER", defaultValue = "", description = "The cluster to upgrade.")
    String cluster = "";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            defaultValue = "",
            description = "The target version. Required unless --rollback-of is given.")
    String to = "";

    @Option(
            names = "--image",
            paramLabel = "NAME",
            defaultValue = "",
            description = "Allow releases from this image repository, although the service runs another.")
    String image = "";

    @Mixin
    RollbackOptions rollback = new RollbackOptions();

    @Mixin
    UpgradeOptions upgrade = new UpgradeOptions();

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
        require(!cluster.isEmpty(), "missing cluster: rota plan CLUSTER --to VERSION");
        require(
                !to.isEmpty() || !rollback.of.isEmpty(),
                "missing target version: rota plan " + cluster + " --to VERSION");
        require(to.isEmpty() || rollback.of.isEmpty(), "use either --to or --rollback-of, not both");
        require(
                !(rollback.loss.accept || rollback.loss.noBackup) || !rollback.of.isEmpty(),
                (rollback.loss.accept ? "--accept-loss" : "--no-backup") + " needs --rollback-of");
        require(!rollback.fromBackups || !rollback.of.isEmpty(), "--from-backups needs --rollback-of");
        upgrade.validate(new OptionValidator("plan"));
        require(
                upgrade.turns.canaries.canary.isEmpty() || rollback.of.isEmpty(),
                "--canary cannot be used with --rollback-of");
        require(
                !upgrade.selection.given() || rollback.of.isEmpty(),
                "--nodes and --exclude cannot be used with --rollback-of: a rollback covers the nodes that the rollout changed");
        require(
                upgrade.deferFinalize == null || rollback.of.isEmpty(),
                "--defer-finalize cannot be used with --rollback-of");
        require(!rehearse.enabled() || rollback.of.isEmpty(), "only upgrades can be rehearsed, not --rollback-of");
        require(!rehearse.enabled() || !dryRun, "--rehearse needs a saved plan and runs on a node; omit --dry-run");
    }

    @Override
    public CreatePlanRequest.Builder request() {
        return upgrade.request(cluster, to)
                .setImage(image)
                .setRollbackOf(rollback.of)
                .setFromBackups(rollback.fromBackups)
                .setAcceptLoss(rollback.loss.accept)
                .setNoBackup(rollback.loss.noBackup)
                .setDryRun(dryRun);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ifNeeded.begin(context());
        try {
            return plan(client);
        } catch (CommandFailure refusal) {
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
        return Optional.of(client.call(
                        OperatorGrpc.getGetRolloutMethod(),
                        GetRolloutRequest.newBuilder().setRollout(cluster).build()))
                .filter(r ->
                        r.getRollbackOf().equals(rollback.of) && r.getState().equals("succeeded"));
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
