package dev.rota.cli.command.calendar;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.FreezesView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rota freezes}: lists and removes freezes. */
@Command(
        name = "freezes",
        header = "List, add and remove freezes.",
        customSynopsis = {
            "rota freezes [list]",
            "       rota freezes add [OPTIONS] (--to TIME | --for TIME) --reason TEXT",
            "       rota freezes import [OPTIONS] FILE",
            "       rota freezes remove NAME",
        },
        description = "List the current and upcoming freezes. A freeze blocks new work, even inside a window. Turns in"
                + " progress continue until their nodes serve. A freeze blocks rollbacks and restores only if it"
                + " names those operations.",
        footer = {
            "  rota freezes",
            "  rota freezes add --from 2026-12-21 --to 2027-01-03 --reason 'end of the year'",
            "  rota freezes remove freeze-1"
        })
public final class FreezesCommand extends RemoteCommand {
    @Override
    protected ExitCode run(OperatorClient client) {
        return context().show(client.calendar(), FreezesView::text);
    }

    @Command(
            name = "list",
            header = "List freezes.",
            description = "List the current and upcoming freezes. Same as 'rota freezes'.",
            footer = {"  rota freezes list", "  rota freezes list --output json"})
    public static final class List extends RemoteCommand {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(client.calendar(), FreezesView::text);
        }
    }

    @Command(
            name = "remove",
            header = "Remove a freeze.",
            description = "Remove a freeze. Rollouts that were waiting only for this freeze resume immediately.",
            footer = "  rota freezes remove freeze-1")
    public static final class Remove extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "The freeze's name.")
        String name = "";

        @Mixin
        IfNeeded ifNeeded = new IfNeeded();

        @Override
        protected ExitCode run(OperatorClient client) {
            RemoveFromCalendarRequest request = RemoveFromCalendarRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setName(name)
                    .build();
            return ifNeeded.unlessAbsent(
                    context(),
                    RefusalCode.NO_FREEZE,
                    () -> context()
                            .show(client.call(OperatorGrpc.getRemoveFreezeMethod(), request), FreezesView::removed));
        }
    }
}
