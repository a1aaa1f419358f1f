package dev.rota.cli.command.calendar;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.GlobalPauseView;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ListRolloutsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rota hold}: shows, sets or releases the global pause. */
@Command(
        name = "hold",
        customSynopsis = {
            "rota hold [OPTIONS]",
            "       rota hold --all REASON",
            "       rota hold --release",
        },
        header = "Pause all rollouts at the next safe point, or resume them.",
        description = "Without options, show whether all rollouts are paused, and where each one stops. --all pauses"
                + " every rollout of every cluster at its next safe point and blocks new ones, including"
                + " rollbacks. Turns in progress continue until their nodes serve. To pause one rollout, use 'rota"
                + " rollouts pause'.",
        footer = {"  rota hold --all 'the storage is failing'", "  rota hold", "  rota hold --release"})
public final class HoldCommand extends RemoteCommand {
    @ArgGroup
    @Nullable Change change;

    static final class Change {
        @Option(names = "--all", paramLabel = "REASON", description = "Pause all rollouts, with this reason.")
        @Nullable String reason;

        @Option(names = "--release", description = "Resume all rollouts, subject to windows and freezes.")
        boolean release;
    }

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    protected ExitCode run(OperatorClient client) {
        return ifNeeded.unlessFound(
                context(),
                () -> Optional.of(client.calendar()).filter(this::holds),
                change != null && change.release ? "there is no global pause" : "all rollouts are paused",
                () -> show(client));
    }

    private boolean holds(Calendar calendar) {
        if (change == null) {
            throw CommandFailure.of(ExitCode.USAGE, "--if-needed needs --all or --release");
        }
        return change.reason == null
                ? !calendar.hasStandstill()
                : calendar.getStandstill().getReason().strip().equals(change.reason.strip());
    }

    private ExitCode show(OperatorClient client) {
        Calendar calendar = change == null
                ? client.calendar()
                : change.reason == null ? release(client) : hold(client, change.reason);
        if (change != null && change.release && !context().json()) {
            context().console().note("Released the global pause.");
        }
        return context().show(calendar, (shown, page) -> GlobalPauseView.text(shown, inProgress(client), page));
    }

    private Calendar hold(OperatorClient client, String reason) {
        return client.call(
                OperatorGrpc.getHoldAllMethod(),
                HoldAllRequest.newBuilder()
                        .setRequestId(context().requestId())
                        .setReason(reason)
                        .build());
    }

    private Calendar release(OperatorClient client) {
        return client.call(
                OperatorGrpc.getReleaseAllMethod(),
                ReleaseAllRequest.newBuilder()
                        .setRequestId(context().requestId())
                        .build());
    }

    /** The active rollouts. A failure is only reported, because the requested change has already taken effect. */
    private List<Rollout> inProgress(OperatorClient client) {
        try {
            return client.call(
                            OperatorGrpc.getListRolloutsMethod(),
                            ListRolloutsRequest.newBuilder().setActiveOnly(true).build())
                    .getRolloutsList();
        } catch (CommandFailure failure) {
            context().console().note("rota: cannot list the active rollouts: " + failure.sentence());
            return List.of();
        }
    }
}
