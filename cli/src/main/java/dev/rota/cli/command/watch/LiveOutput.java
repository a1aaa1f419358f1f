package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.console.Screen;
import dev.rota.cli.exit.CommandFailure;
import org.jspecify.annotations.Nullable;

/** Redraws a live screen on every change and once a second. */
final class LiveOutput<T extends Message> implements WatchOutput<T> {
    private final Console console;
    private final WatchRenderer<T> look;
    private final Screen screen;
    private @Nullable T now;
    private String notice = "";

    LiveOutput(Console console, WatchRenderer<T> look) {
        this.console = console;
        this.look = look;
        this.screen = console.screen();
    }

    @Override
    public void seen(T seen) {
        if (now == null || look.revision(seen) >= look.revision(now)) {
            now = seen;
        }
        quiet();
    }

    @Override
    public void quiet() {
        if (now != null) {
            screen.draw(look.screen(now, notice, console.terminal().rows(), console.page()));
        }
    }

    @Override
    public void lost(CommandFailure failure) {
        notice = PlainOutput.lostNotice(failure);
        quiet();
    }

    @Override
    public void regained() {
        notice = "";
        quiet();
    }

    @Override
    public void concluded(T last) {
        close();
        console.print("\n" + look.conclusion(last, console.page()));
    }

    @Override
    public void close() {
        screen.close();
    }
}
