package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.client.ReconnectingFeed;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.view.layout.Units;

/** Prints one line per change. Connection messages go to standard error. */
final class PlainOutput<T extends Message> implements WatchOutput<T> {
    private final Console console;
    private final WatchRenderer<T> look;

    PlainOutput(Console console, WatchRenderer<T> look) {
        this.console = console;
        this.look = look;
    }

    @Override
    public void seen(T now) {
        console.print(look.changes(now, console.page()));
    }

    @Override
    public void quiet() {}

    @Override
    public void lost(CommandFailure failure) {
        console.note(lostNotice(failure));
    }

    @Override
    public void regained() {
        console.note("rota: a coordinator answers again");
    }

    @Override
    public void concluded(T last) {
        console.print("\n" + look.conclusion(last, console.page()));
    }

    @Override
    public void close() {}

    static String lostNotice(CommandFailure failure) {
        return "rota: lost the coordinator (" + failure.sentence() + "); trying again for "
                + Units.setting(ReconnectingFeed.LONGEST_OUTAGE.toMillis());
    }
}
