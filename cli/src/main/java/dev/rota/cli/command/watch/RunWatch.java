package dev.rota.cli.command.watch;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.Subscription;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.console.Interrupts;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.script.RunChangeTracker;
import dev.rota.cli.view.script.RunView;
import dev.rota.wire.operator.v1.GetRunRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Run;
import java.util.List;
import java.util.Optional;

/** Follows the run of a script, with its rollouts. */
public final class RunWatch extends Watch<Run> {
    /** With {@code json}, prints each state as a JSON document. */
    public RunWatch(Console console, Interrupts interrupts, Pacer pacer, boolean json) {
        super(console, interrupts, pacer, json);
    }

    @Override
    Subscription<Run> subscribe(OperatorClient client, Run start) {
        return client.watch(GetRunRequest.newBuilder().setRun(start.getId()).build());
    }

    @Override
    Optional<ExitCode> end(Run run) {
        boolean asksForPerson = run.hasHold() || RolloutWatch.needsOperator(run.getBarred());
        return asksForPerson ? Optional.of(ExitCode.HELD) : ExitCode.ofRollout(run.getState(), run.hasEndedAt());
    }

    @Override
    String detachMessage(Run last, Page page) {
        return "the run " + (last.hasBarred() ? RunView.waits(last, page) + "; check again with" : "continues")
                + ": rota run watch " + last.getId();
    }

    @Override
    WatchRenderer<Run> renderer(Page page) {
        RunChangeTracker changes = new RunChangeTracker(page.zone());
        return new WatchRenderer<>() {
            @Override
            public long revision(Run now) {
                return now.getRevision();
            }

            @Override
            public Rollout rollout(Run now) {
                return now.getRollout();
            }

            @Override
            public String changes(Run now, Page on) {
                return changes.lines(now, on);
            }

            @Override
            public List<String> screen(Run now, String notice, int rows, Page on) {
                return RunView.screen(now, notice, rows, on);
            }

            @Override
            public String conclusion(Run last, Page on) {
                return RunView.text(last, on);
            }
        };
    }
}
