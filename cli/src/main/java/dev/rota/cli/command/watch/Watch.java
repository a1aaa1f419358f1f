package dev.rota.cli.command.watch;

import com.google.protobuf.Message;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.ReconnectingFeed;
import dev.rota.cli.client.Subscription;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import java.time.Duration;
import java.util.Optional;

/**
 * Follows a rollout or run until it ends, needs an operator, or is interrupted.
 *
 * @param <T> what is followed
 */
public abstract class Watch<T extends Message> {
    /** The longest interval between redraws, which keeps elapsed times current. */
    private static final Duration REDRAW = Duration.ofSeconds(1);

    private final Console console;
    private final Interrupts interrupts;
    private final Pacer pacer;
    private final boolean json;

    /** With {@code json}, prints each state as a JSON document. */
    Watch(Console console, Interrupts interrupts, Pacer pacer, boolean json) {
        this.console = console;
        this.interrupts = interrupts;
        this.pacer = pacer;
        this.json = json;
    }

    abstract Subscription<T> subscribe(OperatorClient client, T start);

    abstract WatchRenderer<T> renderer(Page page);

    /** The exit code; empty while the watch must continue. */
    abstract Optional<ExitCode> end(T now);

    /** The last state, with whatever the stream leaves out. */
    T completed(OperatorClient client, T last) {
        return last;
    }

    /** Whether a terminal gets the view that is redrawn in place. */
    boolean drawsScreen() {
        return true;
    }

    /** The message after Ctrl-C: the work continues, and how to watch it again. */
    abstract String detachMessage(T last, Page page);

    /**
     * Follows the subject from {@code start} until the watch ends, and returns the exit code.
     *
     * @throws CommandFailure if the coordinators are unreachable for too long
     */
    public final ExitCode follow(OperatorClient client, T start) {
        return interrupts.guard(() -> {
            try (ReconnectingFeed<T> feed = new ReconnectingFeed<>(() -> subscribe(client, start), pacer);
                    WatchOutput<T> output = output()) {
                return follow(client, feed, output, start);
            }
        });
    }

    private ExitCode follow(OperatorClient client, ReconnectingFeed<T> feed, WatchOutput<T> output, T start) {
        T last = start;
        try {
            output.seen(last);
            while (end(last).isEmpty()) {
                ReconnectingFeed.Event<T> event = feed.next(REDRAW);
                if (event instanceof ReconnectingFeed.Seen<T> seen) {
                    last = end(seen.now()).isPresent() ? completed(client, seen.now()) : seen.now();
                    output.seen(last);
                } else {
                    told(event, output);
                }
                if (console.abandoned()) {
                    return end(last).orElse(ExitCode.INTERRUPTED);
                }
            }
            output.concluded(last);
            return end(last).orElseThrow();
        } catch (CommandFailure failure) {
            throw failure.hint(detachMessage(last, console.page()));
        } catch (InterruptedException e) {
            output.close();
            console.note("rota: " + detachMessage(last, console.page()));
            return ExitCode.INTERRUPTED;
        }
    }

    private void told(ReconnectingFeed.Event<T> event, WatchOutput<T> output) {
        if (event instanceof ReconnectingFeed.Lost<T> lost) {
            output.lost(lost.failure());
        } else if (event instanceof ReconnectingFeed.Regained<T>) {
            output.regained();
        } else {
            output.quiet();
        }
    }

    private WatchOutput<T> output() {
        WatchRenderer<T> look = renderer(console.page());
        if (json) {
            return new JsonOutput<>(console, look);
        }
        return console.terminal().interactive() && drawsScreen()
                ? new LiveOutput<>(console, look)
                : new PlainOutput<>(console, look);
    }
}
