package dev.rota.cli.command.rehearsal;

import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.ReconnectingFeed;
import dev.rota.cli.client.RehearsalClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.console.ProgressLine;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.operator.v1.Rehearsal;
import java.time.Duration;
import java.util.Optional;

/** Follows a rehearsal to its end, across changes of the leader. Progress goes to standard error. */
final class RehearsalWatch {
    private static final Duration POLL = Duration.ofMillis(500);

    private final CommandContext context;
    private final RehearsalClient client;
    private Rehearsal last;

    private RehearsalWatch(CommandContext context, RehearsalClient client, Rehearsal start) {
        this.context = context;
        this.client = client;
        this.last = start;
    }

    /** The rehearsal once it has ended; empty after Ctrl-C, which leaves it running. */
    static Optional<Rehearsal> follow(CommandContext context, RehearsalClient client, Rehearsal start) {
        RehearsalWatch watch = new RehearsalWatch(context, client, start);
        return context.session().interrupts().guard(watch::follow) == ExitCode.DONE
                ? Optional.of(watch.last)
                : Optional.empty();
    }

    /** Only a failed rehearsal counts against the upgrade. A state that this version does not know is not a pass. */
    static ExitCode exitCode(Rehearsal ended) {
        return switch (ended.getState()) {
            case "passed" -> ExitCode.DONE;
            case "failed" -> ExitCode.ROLLOUT_FAILED;
            default -> ExitCode.REFUSED;
        };
    }

    private ExitCode follow() {
        try (ProgressLine line = context.console().progressLine()) {
            String shown = "";
            while (!last.hasEndedAt()) {
                String now = "rehearsal " + last.getId() + " on " + last.getNode() + ": "
                        + TextWidth.printable(last.getProgress());
                if (!now.equals(shown)) {
                    line.show(now);
                    shown = now;
                }
                last = next();
            }
            return ExitCode.DONE;
        } catch (CommandFailure failure) {
            throw failure.hint("the rehearsal may still run; " + advice());
        } catch (InterruptedException e) {
            context.console().note("rota: rehearsal " + last.getId() + " continues");
            context.console().note("hint: " + advice());
            return ExitCode.INTERRUPTED;
        }
    }

    private Rehearsal next() throws InterruptedException {
        Pacer pacer = context.session().pacer();
        Duration since = pacer.uptime();
        while (true) {
            pacer.sleep(POLL);
            try {
                return client.get(last.getId());
            } catch (CommandFailure failure) {
                if (Thread.interrupted()) {
                    throw (InterruptedException) new InterruptedException().initCause(failure);
                }
                if (!failure.passing() || pacer.uptime().minus(since).compareTo(ReconnectingFeed.LONGEST_OUTAGE) > 0) {
                    throw failure;
                }
            }
        }
    }

    private String advice() {
        return "follow it with 'rota rehearse show " + last.getId() + " --wait', or end it with 'rota rehearse cancel "
                + last.getId() + "'";
    }
}
