package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.RolloutView;
import dev.rota.wire.operator.v1.AdoptRecipeRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that control a rollout. */
public final class ControlCommands {
    private ControlCommands() {}

    @Command(
            name = "pause",
            header = "Pause a rollout.",
            description = "Let the turns in progress finish, and start no others until the rollout is resumed.",
            footer = "  rota rollouts pause chat")
    public static final class Pause extends Control {
        @Mixin
        IfNeeded ifNeeded = new IfNeeded();

        public Pause() {
            super(RolloutControl.ROLLOUT_CONTROL_PAUSE);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return ifNeeded.unlessFound(
                    context(),
                    () -> Optional.of(rollout(client))
                            .filter(r -> r.getPauseRequested()
                                    || Set.of("paused", "pausing").contains(r.getState())),
                    "the rollout is paused or pausing",
                    () -> super.run(client));
        }
    }

    @Command(
            name = "resume",
            header = "Resume a paused rollout.",
            description = "Continue a paused rollout.",
            footer = "  rota rollouts resume chat")
    public static final class Resume extends Control {
        @Mixin
        IfNeeded ifNeeded = new IfNeeded();

        public Resume() {
            super(RolloutControl.ROLLOUT_CONTROL_RESUME);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return ifNeeded.unlessFound(
                    context(),
                    () -> inState(client, "running", "waiting", "succeeded"),
                    "the rollout is not paused",
                    () -> super.run(client));
        }
    }

    @Command(
            name = "abort",
            header = "Abort a rollout.",
            description =
                    "End a rollout without starting another node's turn. Finished nodes stay upgraded. A full stop that"
                            + " has installed nothing yet returns the old release to service. If a host has"
                            + " died in the middle of a step, --force ends the rollout at once.",
            footer = {"  rota rollouts abort chat", "  rota rollouts abort chat --force --reason 'n2 has died'"})
    public static final class Abort extends Sender {
        @Option(
                names = "--force",
                description = "Do not wait for steps in progress, and undo nothing. Their outcomes are recorded as"
                        + " unknown, and they may still be running. Admins only; needs --reason.")
        boolean force;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why the abort is forced.")
        String reason = "";

        @Option(names = "--yes", description = "Accepted for scripts; this command never asks.")
        boolean yes;

        @Mixin
        IfNeeded ifNeeded = new IfNeeded();

        @Override
        public void validate() {
            if (force == reason.isBlank()) {
                throw CommandFailure.of(ExitCode.USAGE, force ? "--force needs --reason" : "--reason needs --force");
            }
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return ifNeeded.unlessFound(
                    context(),
                    () -> force ? inState(client, "aborted") : inState(client, "aborted", "aborting"),
                    "the rollout is aborted or aborting",
                    () -> abort(client));
        }

        private ExitCode abort(OperatorClient client) {

            return send(
                    client,
                    ControlRolloutRequest.newBuilder()
                            .setControl(
                                    force
                                            ? RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT
                                            : RolloutControl.ROLLOUT_CONTROL_ABORT)
                            .setReason(reason));
        }
    }

    @Command(
            name = "retry",
            header = "Retry the failed step.",
            description = "Retry the step at which a rollout is held.",
            footer = "  rota rollouts retry chat")
    public static final class Retry extends RestoringControl {
        public Retry() {
            super(RolloutControl.ROLLOUT_CONTROL_RETRY);
        }
    }

    @Command(
            name = "rollback",
            header = "Roll back the node at which a rollout is held.",
            description = "Roll back the node at which a rollout is held to its previous release, in reverse order and"
                    + " with the same gates, then end the rollout. Nodes upgraded earlier stay upgraded unless --all"
                    + " is given. If the rollback itself is held, continue it. 'rota why' shows whether a rollback is"
                    + " possible, and its steps.",
            footer = {"  rota rollouts rollback chat", "  rota rollouts rollback chat --all"})
    public static final class Rollback extends RestoringControl {
        @Option(
                names = "--all",
                description = "Also roll back the nodes upgraded earlier, one at a time, in reverse order.")
        boolean all;

        public Rollback() {
            super(RolloutControl.ROLLOUT_CONTROL_ROLLBACK);
        }

        @Override
        RolloutControl control() {
            return all ? RolloutControl.ROLLOUT_CONTROL_ROLLBACK_ALL : super.control();
        }
    }

    @Command(
            name = "skip",
            header = "Skip the node or step at which a rollout is held.",
            description =
                    "Continue without the held node, if the rollout has not changed it yet, or without a failed"
                            + " announcement or cleanup. Also accepts failed smoke tests or metrics, and differences in the census.",
            footer = "  rota rollouts skip chat")
    public static final class Skip extends Control {
        public Skip() {
            super(RolloutControl.ROLLOUT_CONTROL_SKIP);
        }
    }

    @Command(
            name = "confirm",
            header = "Confirm a rollout's manual steps.",
            description = {
                "Confirm that manual steps are done or not needed, so that the rollout continues. 'rota why'"
                        + " shows the pending steps and their source in the release notes.",
            },
            footer = {"  rota rollouts confirm chat m1 m2", "  rota rollouts confirm chat --all"})
    public static final class Confirm extends Sender {
        @Parameters(index = "1..*", paramLabel = "STEP", description = "Ids of manual steps, such as m1.")
        List<String> steps = new ArrayList<>();

        @Option(names = "--all", description = "Confirm all pending manual steps.")
        boolean all;

        @Override
        public void validate() {
            if (all != steps.isEmpty()) {
                throw CommandFailure.of(
                        ExitCode.USAGE,
                        all ? "give either step ids or --all, not both" : "name the steps to confirm, or use --all",
                        "rota why " + name() + " shows them");
            }
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return send(
                    client,
                    ControlRolloutRequest.newBuilder()
                            .setControl(RolloutControl.ROLLOUT_CONTROL_CONFIRM)
                            .addAllSteps(steps));
        }
    }

    @Command(
            name = "accept-migration",
            header = "Continue after a failed migration that you repaired manually.",
            description =
                    "Record your name and reason, and continue the held rollout after the failed migration. Later"
                            + " migrations still run. A migration step whose outcome is unknown counts as finished. Rota does not check your repair. Available when 'rota why' offers it.",
            footer = "  rota rollouts accept-migration files --reason 'added the column manually'")
    public static final class AcceptMigration extends Sender {
        @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "What you repaired.")
        String reason;

        @Override
        protected ExitCode run(OperatorClient client) {
            return send(
                    client,
                    ControlRolloutRequest.newBuilder()
                            .setControl(RolloutControl.ROLLOUT_CONTROL_ACCEPT_MIGRATION)
                            .setReason(reason));
        }
    }

    @Command(
            name = "dismiss-evidence",
            header = "Set aside a failure that Rota holds against an upgrade.",
            description =
                    "When the old release fails beside the new one or on its data, Rota stops promising the opposite"
                            + " for all clusters. If the failure had another cause, this removes the evidence against the"
                            + " rollout's hops. Admins only, except with --rollback-only.",
            footer = "  rota rollouts dismiss-evidence chat-5 --reason 'the disk of n2 was full'")
    public static final class DismissEvidence extends RolloutsCommand.OneRollout {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "What you found, for the audit log.")
        String reason;

        @Option(
                names = "--rollback-only",
                description = "Keep the evidence, but let this upgrade be rolled back with its data.")
        boolean rollbackOnly;

        @Override
        protected ExitCode run(OperatorClient client) {
            ControlRolloutRequest request = ControlRolloutRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setRollout(name())
                    .setControl(
                            rollbackOnly
                                    ? RolloutControl.ROLLOUT_CONTROL_WAIVE_EVIDENCE
                                    : RolloutControl.ROLLOUT_CONTROL_DISMISS_EVIDENCE)
                    .setReason(reason)
                    .build();
            return context()
                    .show(
                            client,
                            client.call(OperatorGrpc.getControlRolloutMethod(), request),
                            (rollout, page) -> RolloutView.dismissed(rollout, rollbackOnly, page));
        }
    }

    @Command(
            name = "adopt-recipe",
            header = "Switch a held or paused rollout to the current recipe.",
            description =
                    "A rollout keeps the recipe revision it was planned with. After you have installed a corrected"
                            + " recipe on the coordinators and the agents, this switches the rollout to it, and records your"
                            + " name and reason. A failed step is retried with the new recipe. Admins only.",
            footer = "  rota rollouts adopt-recipe chat --reason 'corrected the start command'")
    public static final class AdoptRecipe extends RolloutsCommand.OneRollout {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "What changed in the recipe, and why.")
        String reason = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            AdoptRecipeRequest request = AdoptRecipeRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setRollout(name())
                    .setReason(reason)
                    .build();
            return context()
                    .show(client, client.call(OperatorGrpc.getAdoptRecipeMethod(), request), RolloutView::adopted);
        }
    }

    private abstract static class Sender extends RolloutsCommand.OneRollout {
        final ExitCode send(OperatorClient client, ControlRolloutRequest.Builder request) {
            request.setRequestId(context().requestId()).setRollout(name());
            var rollout = client.call(OperatorGrpc.getControlRolloutMethod(), request.build());
            return context().show(client, rollout, RolloutView::acknowledged);
        }
    }

    private abstract static class RestoringControl extends Control {
        @Option(
                names = "--no-backup",
                description = "Do not keep the data that a restore replaces on the held node; it will be lost.")
        boolean noBackup;

        RestoringControl(RolloutControl control) {
            super(control);
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return send(
                    client,
                    ControlRolloutRequest.newBuilder().setControl(control()).setNoBackup(noBackup));
        }
    }

    private abstract static class Control extends Sender {
        private final RolloutControl control;

        Control(RolloutControl control) {
            this.control = control;
        }

        RolloutControl control() {
            return control;
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            return send(client, ControlRolloutRequest.newBuilder().setControl(control()));
        }
    }
}
