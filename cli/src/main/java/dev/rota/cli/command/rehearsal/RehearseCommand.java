package dev.rota.cli.command.rehearsal;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.RehearsalClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.rehearsal.RehearsalView;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rehearsal;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota rehearse}: tries the upgrade of a plan on an isolated copy of a node. */
@Command(
        name = "rehearse",
        header = "Try an upgrade on an isolated copy of a node.",
        customSynopsis = {
            "rota rehearse [OPTIONS] PLAN",
            "       rota rehearse show|cancel REHEARSAL|CLUSTER|PLAN",
            "       rota rehearse override REHEARSAL|PLAN --reason TEXT",
        },
        description = {
            "Restore a fresh backup into a sandbox on one node, and migrate, start and verify the new release there"
                    + " while the cluster serves. A schema change that breaks old nodes rules out a soft upgrade. A"
                    + " failure blocks the upgrade until a rehearsal passes or an admin overrides it.",
            "",
            "Exits with code 0 if it passed and the plan still holds, 6 if it failed, and 3 if it was refused or"
                    + " interrupted or made the plan stale. Ctrl-C does not stop the rehearsal."
        },
        footer = {
            "  rota rehearse 3f9a2c41d07e",
            "  rota rehearse 3f9a2c41d07e --node n2 --output json",
            "  rota rehearse show chat"
        })
public final class RehearseCommand extends RemoteCommand {
    private static final String SUBJECT = "A rehearsal's id; or a cluster or plan, for its newest rehearsal.";

    @Parameters(
            arity = "0..1",
            paramLabel = "PLAN",
            defaultValue = "",
            description = "The plan's id, or at least its first 6 characters.")
    String plan = "";

    @Option(
            names = "--node",
            paramLabel = "NODE",
            defaultValue = "",
            description = "The node to copy. Default: a healthy node that runs the old version.")
    String node = "";

    @Override
    public void validate() {
        if (plan.isEmpty()) {
            throw CommandFailure.of(ExitCode.USAGE, "missing plan: rota rehearse PLAN", "see rota help rehearse");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        RehearsalClient rehearsals = new RehearsalClient(client);
        Optional<Rehearsal> ended = RehearsalWatch.follow(
                context(), rehearsals, rehearsals.start(context().requestId(), plan, node));
        if (ended.isEmpty()) {
            return ExitCode.INTERRUPTED;
        }
        context().show(ended.get(), RehearsalView::text);
        if (RehearsalWatch.exitCode(ended.get()) != ExitCode.DONE) {
            throw failure(ended.get(), plan);
        }
        Plan now = client.call(
                OperatorGrpc.getGetPlanMethod(),
                GetPlanRequest.newBuilder().setPlanId(plan).build());
        if (!now.getRehearsal().getObstacle().isEmpty()) {
            throw CommandFailure.of(
                    ExitCode.REFUSED, TextWidth.printable(now.getRehearsal().getObstacle()));
        }
        RehearseOption.requireEvidence(now);
        context().console().note("hint: a new plan uses the measured times in its estimates");
        return ExitCode.DONE;
    }

    /** Ends a command whose rehearsal did not pass. */
    static CommandFailure failure(Rehearsal ended, String plan) {
        String again = "rota rehearse " + IdFormat.shown(plan);
        String why = TextWidth.printable(ended.getMessage());
        ExitCode exitCode = RehearsalWatch.exitCode(ended);
        return exitCode == ExitCode.ROLLOUT_FAILED
                ? CommandFailure.of(
                        exitCode,
                        "rehearsal " + ended.getId() + " failed and blocks the upgrade: " + why,
                        "fix the cause, then run: " + again + " --node " + ended.getNode(),
                        "or, as an admin: rota rehearse override " + ended.getId() + " --reason TEXT")
                : CommandFailure.of(
                        exitCode,
                        "rehearsal " + ended.getId() + " was " + ended.getState()
                                + " and says nothing about the upgrade: " + why,
                        "to try again: " + again + " [--node NODE]");
    }

    /** {@code rota rehearse show}. */
    @Command(
            name = "show",
            header = "Show the report of a rehearsal.",
            description = "Show the report of a rehearsal, or its progress.",
            footer = {"  rota rehearse show chat", "  rota rehearse show r-5d41402abc --wait"})
    public static final class Show extends RemoteCommand {
        @Parameters(paramLabel = "REHEARSAL", description = SUBJECT)
        String subject = "";

        @Option(
                names = "--wait",
                description = "Follow it to its end. Exits with code 6 if it failed, and with 3 if it was refused or"
                        + " interrupted.")
        boolean wait;

        @Override
        protected ExitCode run(OperatorClient client) {
            RehearsalClient rehearsals = new RehearsalClient(client);
            Rehearsal found = rehearsals.get(subject);
            if (!wait) {
                return context().show(found, RehearsalView::text);
            }
            Optional<Rehearsal> ended = RehearsalWatch.follow(context(), rehearsals, found);
            ended.ifPresent(r -> context().show(r, RehearsalView::text));
            return ended.map(RehearsalWatch::exitCode).orElse(ExitCode.INTERRUPTED);
        }
    }

    /** {@code rota rehearse cancel}. */
    @Command(
            name = "cancel",
            header = "End a running rehearsal.",
            description = "End a running rehearsal without a result. The agent then removes the copy.",
            footer = "  rota rehearse cancel chat")
    public static final class Cancel extends RemoteCommand {
        @Parameters(paramLabel = "REHEARSAL", description = SUBJECT)
        String subject = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(new RehearsalClient(client).cancel(context().requestId(), subject), RehearsalView::text);
        }
    }

    /** {@code rota rehearse override}. */
    @Command(
            name = "override",
            header = "Allow an upgrade whose rehearsal failed.",
            description = "Let plans be applied although their rehearsal failed. A schema hazard that it found still"
                    + " rules out a soft upgrade. Admins only.",
            footer = "  rota rehearse override r-5d41402abc --reason 'needs the LDAP server'")
    public static final class OverrideFailure extends RemoteCommand {
        @Parameters(
                paramLabel = "REHEARSAL",
                description = "A rehearsal's id; or a plan, for the rehearsal that blocks it.")
        String subject = "";

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Why the failure does not concern production. It is shown with the plan.")
        String reason = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            new RehearsalClient(client).override(context().requestId(), subject, reason),
                            RehearsalView::text);
        }
    }
}
