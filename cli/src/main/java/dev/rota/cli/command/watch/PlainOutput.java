package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.client.ReconnectingFeed;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.rollout.TransferNotices;
import dev.rota.cli.view.rollout.WaitNotices;
import dev.rota.wire.operator.v1.Rollout;

/** Prints one line per change. Connection messages, long waits and the progress of transfers go to standard error. */
final class PlainOutput<T extends Message> implements WatchOutput<T> {
    private final Console console;
    private final WatchRenderer<T> look;
    private final TransferNotices transfers = new TransferNotices();
    private final WaitNotices waits = new WaitNotices();
    private Rollout rollout = Rollout.getDefaultInstance();

    PlainOutput(Console console, WatchRenderer<T> look) {
        this.console = console;
        this.look = look;
    }

    @Override
    public void seen(T now) {
        console.print(look.changes(now, console.page()));
        transfers.due(look.rollout(now), console.page().now()).forEach(console::note);
        rollout = look.rollout(now);
        quiet();
    }

    @Override
    public void quiet() {
        waits.due(rollout, console.page()).forEach(console::note);
    }

    @Override
    public void lost(CommandFailure failure) {
        console.note(lostNotice(failure));
    }

    @Override
    public void regained() {
        console.note("rota: reconnected to a coordinator");
    }

    @Override
    public void concluded(T last) {
        console.print("\n" + look.conclusion(last, console.page()));
    }

    @Override
    public void close() {}

    static String lostNotice(CommandFailure failure) {
        return "rota: lost the connection to the coordinator (" + failure.sentence() + "); retrying for "
                + Units.setting(ReconnectingFeed.LONGEST_OUTAGE.toMillis());
    }
}
