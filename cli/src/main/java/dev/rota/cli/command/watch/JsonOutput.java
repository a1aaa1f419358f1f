package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import org.jspecify.annotations.Nullable;

/** Prints each new state as one line of JSON. */
final class JsonOutput<T extends Message> implements WatchOutput<T> {
    private final Console console;
    private final WatchRenderer<T> look;
    private @Nullable T last;

    JsonOutput(Console console, WatchRenderer<T> look) {
        this.console = console;
        this.look = look;
    }

    @Override
    public void seen(T now) {
        boolean old = last != null && (look.revision(now) < look.revision(last) || now.equals(last));
        if (!old) {
            last = now;
            console.line(now);
        }
    }

    @Override
    public void quiet() {}

    @Override
    public void lost(CommandFailure failure) {
        console.note(PlainOutput.lostNotice(failure));
    }

    @Override
    public void regained() {
        console.note("rota: reconnected to a coordinator");
    }

    @Override
    public void concluded(T last) {}

    @Override
    public void close() {}
}
