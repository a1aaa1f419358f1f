package dev.rota.cli.command.calendar;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.PreviewView;
import dev.rota.cli.view.calendar.WindowsView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.Window;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota windows}: lists, shows, previews and removes maintenance windows. */
@Command(
        name = "windows",
        header = "List, add and remove maintenance windows.",
        customSynopsis = {
            "rota windows [list]",
            "       rota windows add [OPTIONS] NAME --zone ZONE --start TIME --duration TIME",
            "       rota windows import [OPTIONS] FILE",
            "       rota windows preview [OPTIONS] [NAME]",
            "       rota windows show NAME",
            "       rota windows remove NAME",
        },
        description = "List the maintenance windows with their next openings, and the freezes. A plan bound to a"
                + " window with --in-window starts a node's turn only while that window is open. Other plans start"
                + " when they are applied.",
        footer = {
            "  rota windows",
            "  rota windows add sunday --weekly sun --start 02:00 --duration 4h \\",
            "      --zone Europe/Berlin",
            "  rota windows preview",
            "  rota plan chat --to 24.02 --in-window sunday"
        })
public final class WindowsCommand extends RemoteCommand {
    @Override
    protected ExitCode run(OperatorClient client) {
        return context().show(client.calendar(), WindowsView::text);
    }

    @Command(
            name = "list",
            header = "List windows and freezes.",
            description = "List all windows with their next openings, and the freezes. Same as 'rota windows'.",
            footer = {"  rota windows list", "  rota windows list --output json"})
    public static final class List extends RemoteCommand {
        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(client.calendar(), WindowsView::text);
        }
    }

    @Command(
            name = "show",
            header = "Show one window.",
            description = "Show a window's rule and next openings, in its own time zone and in UTC.",
            footer = "  rota windows show sunday")
    public static final class Show extends OneWindow {
        private static final int OPENINGS = 10;

        @Override
        protected ExitCode run(OperatorClient client) {
            Calendar calendar = client.call(
                    OperatorGrpc.getGetCalendarMethod(),
                    GetCalendarRequest.newBuilder().setOpenings(OPENINGS).build());
            Window window = calendar.getWindowsList().stream()
                    .filter(w -> w.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> CommandFailure.of(
                            ExitCode.NOT_FOUND,
                            "there is no window '" + name + "'",
                            calendar.getWindowsCount() == 0
                                    ? "no windows are defined; add one with: rota windows add"
                                    : "known windows: "
                                            + String.join(
                                                    ", ",
                                                    calendar.getWindowsList().stream()
                                                            .map(Window::getName)
                                                            .toList())));
            return context().show(window, WindowsView::one);
        }
    }

    @Command(
            name = "preview",
            header = "List the next openings.",
            description =
                    "List the next openings in the window's time zone and in UTC, with the freezes that overlap them"
                            + " and the work that waiting rollouts would do in them.",
            footer = {
                "  rota windows preview",
                "  rota windows preview sunday --count 52",
                "  rota windows preview --cluster chat"
            })
    public static final class Preview extends RemoteCommand {
        private static final int MOST = 1000;

        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                defaultValue = "",
                description = "Only this window. Default: all.")
        String name = "";

        @Option(names = "--count", paramLabel = "N", description = "Number of openings, at most 1000. Default: 10.")
        int count = 10;

        @Option(
                names = "--cluster",
                paramLabel = "CLUSTER",
                defaultValue = "",
                description = "Only windows that apply to this cluster.")
        String cluster = "";

        @Override
        public void validate() {
            if (count < 1 || count > MOST) {
                throw CommandFailure.of(ExitCode.USAGE, "--count must be from 1 to " + MOST + ", not " + count);
            }
        }

        @Override
        protected ExitCode run(OperatorClient client) {
            PreviewWindowsRequest request = PreviewWindowsRequest.newBuilder()
                    .setName(name)
                    .setCluster(cluster)
                    .setCount(count)
                    .build();
            return context().show(client.call(OperatorGrpc.getPreviewWindowsMethod(), request), PreviewView::text);
        }
    }

    @Command(
            name = "remove",
            header = "Remove a window.",
            description = "Remove a window. Refused while an unfinished rollout or script run is bound to it.",
            footer = "  rota windows remove sunday")
    public static final class Remove extends OneWindow {
        @Option(
                names = "--force",
                description =
                        "Remove the window even if unapplied plans are bound to it. Those plans must then be created again.")
        boolean force;

        @Mixin
        IfNeeded ifNeeded = new IfNeeded();

        @Override
        protected ExitCode run(OperatorClient client) {
            RemoveFromCalendarRequest request = RemoveFromCalendarRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setName(name)
                    .setForce(force)
                    .build();
            return ifNeeded.unlessAbsent(
                    context(),
                    RefusalCode.NO_WINDOW,
                    () -> context()
                            .show(client.call(OperatorGrpc.getRemoveWindowMethod(), request), WindowsView::removed));
        }
    }

    abstract static class OneWindow extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "The window's name.")
        String name = "";
    }
}
