package dev.rota.cli.command.watch;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.Subscription;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.rollout.HoldView;
import dev.rota.cli.view.rollout.LiveView;
import dev.rota.cli.view.rollout.RolloutChange;
import dev.rota.cli.view.rollout.RolloutChangeTracker;
import dev.rota.cli.view.rollout.RolloutView;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Follows a rollout. */
public final class RolloutWatch extends Watch<Rollout> {
    /** Calendar wait codes that only an operator can resolve. */
    private static final Set<String> NEED_AN_OPERATOR = Set.of("NO_WINDOW", "STALE_PLAN");

    private final boolean patient;
    private final Predicate<Hold> shownLater;
    private boolean brief;

    /** Unless it is {@code patient}, the watch ends when the rollout has to wait for the calendar. */
    public RolloutWatch(
            Console console,
            Interrupts interrupts,
            Pacer pacer,
            boolean json,
            boolean patient,
            Predicate<Hold> shownLater) {
        super(console, interrupts, pacer, json);
        this.patient = patient;
        this.shownLater = shownLater;
    }

    /** With {@code only}, it shows no progress, and of a success only the remarks. */
    public RolloutWatch briefly(boolean only) {
        brief = only;
        return this;
    }

    @Override
    boolean drawsScreen() {
        return !brief;
    }

    @Override
    Subscription<Rollout> subscribe(OperatorClient client, Rollout start) {
        return client.watch(
                GetRolloutRequest.newBuilder().setRollout(start.getId()).build());
    }

    @Override
    Optional<ExitCode> end(Rollout rollout) {
        boolean paused = rollout.getState().equals("paused") && rollout.hasHold();
        boolean asksForPerson = paused || needsOperator(rollout.getBarred());
        return asksForPerson
                ? Optional.of(ExitCode.HELD)
                : ExitCode.ofRollout(rollout.getState(), rollout.hasEndedAt())
                        .or(() ->
                                Optional.of(ExitCode.OUTSIDE_WINDOW).filter(waits -> !patient && rollout.hasBarred()));
    }

    /** A stream does not wait for the adviser, so its holds have unchecked answers. */
    @Override
    Rollout completed(OperatorClient client, Rollout last) {
        if (!last.getState().equals("held")) {
            return last;
        }
        try {
            Rollout advised = client.rollout(last.getId());
            return advised.getRevision() == last.getRevision() && advised.hasHold() ? advised : last;
        } catch (CommandFailure unreachable) {
            return last;
        }
    }

    /** Whether the calendar wait would never end without an operator. */
    static boolean needsOperator(Barred barred) {
        return NEED_AN_OPERATOR.contains(barred.getCode());
    }

    @Override
    String detachMessage(Rollout last, Page page) {
        String state =
                last.hasBarred() ? ScheduleView.waits(last.getBarred(), page) + "; check again with" : "continues";
        return "the rollout " + state + ": rota rollouts watch " + IdFormat.shown(last.getId());
    }

    @Override
    WatchRenderer<Rollout> renderer(Page page) {
        RolloutChangeTracker changes = new RolloutChangeTracker(page.zone());
        return new WatchRenderer<>() {
            @Override
            public long revision(Rollout now) {
                return now.getRevision();
            }

            @Override
            public Rollout rollout(Rollout now) {
                return now;
            }

            @Override
            public String changes(Rollout now, Page on) {
                int width = RolloutChangeTracker.nodeWidth(now);
                StringBuilder lines = new StringBuilder();
                for (RolloutChange change : changes.take(now)) {
                    lines.append(change.line(width, on)).append('\n');
                }
                return brief ? "" : lines.toString();
            }

            @Override
            public List<String> screen(Rollout now, String notice, int rows, Page on) {
                return LiveView.lines(now, notice, rows, on);
            }

            /** The hold of a held rollout, otherwise its summary. */
            @Override
            public String conclusion(Rollout last, Page on) {
                if (!last.hasHold()) {
                    return brief && last.getState().equals("succeeded")
                            ? RolloutView.remarks(last, on)
                            : RolloutView.summary(last, on);
                }
                return shownLater.test(last.getHold()) ? "" : HoldView.text(last.getHold(), on);
            }
        };
    }
}
