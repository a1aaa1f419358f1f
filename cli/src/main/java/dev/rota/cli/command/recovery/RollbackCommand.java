package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.RecoveryView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.wire.operator.v1.Obstacle;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.HashSet;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rota rollback}: takes the best checked way to undo a cluster's last change, until that is done. */
@Command(
        name = "rollback",
        header = "Undo a cluster's last upgrade, reload or reconfiguration.",
        description = {
            "Name the last change, show the least destructive way to undo it, ask, and follow the work. The change may be"
                    + " running, paused, held, aborted, finished or half rolled back. If there is no way, nothing is"
                    + " changed, and the command exits with code 3.",
            "",
            "It exits with 0 once the change is undone and the cluster serves, and with 7 if it needs an operator. Run it"
                    + " again to continue after an interruption: it never goes further back, or forward."
        },
        footer = {
            "  rota rollback chat",
            "  rota rollback chat --dry-run",
            "  rota rollback chat --of chat-7 --yes",
            "  rota rollback chat --accept-loss --yes"
        })
public final class RollbackCommand extends RecoveryCommand {
    @Option(
            names = "--of",
            paramLabel = "ROLLOUT",
            description = "The change to undo. With --yes, it is required if a reload or a reconfiguration came last.")
    String of = "";

    @Option(names = "--dry-run", description = "Only show the way. The viewer role may do this.")
    boolean dryRun;

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Undo the last upgrade, if that returns to this release.")
    String to = "";

    @Override
    public void validate() {
        if (!of.isEmpty() && !to.isEmpty()) {
            throw CommandFailure.of(ExitCode.USAGE, "use either --of or --to, not both");
        }
    }

    @Override
    ExitCode converse(OperatorClient client) throws InterruptedException {
        Recovery advice = acceptLoss ? client.recovery(cluster) : retryFirst(client.recovery(cluster));
        UndoDialogue undo = new UndoDialogue(this, context(), client, dryRun);
        if (!of.isEmpty() && !of.equals(advice.getUpgrade())) {
            return of.equals(advice.getLaterChange()) ? undo.last(advice) : undo.earlier(of);
        }
        boolean meansLaterChange =
                of.isEmpty() && to.isEmpty() && !advice.getLaterChange().isEmpty();
        if (meansLaterChange && (dryRun || (!yes && canAsk()))) {
            return undo.last(advice);
        } else if (meansLaterChange && !advice.getRolledBack()) {
            throw ambiguous(advice);
        }
        requireRelease(advice);
        return rollBackUpgrade(client, advice);
    }

    private ExitCode rollBackUpgrade(OperatorClient client, Recovery first) throws InterruptedException {
        Recovery advice = first;
        if (dryRun) {
            context().show(advice, RecoveryView::rollback);
            if (!advice.getRolledBack()) {
                best(advice);
            }
            return ExitCode.DONE;
        }
        String upgrade = advice.getUpgrade();
        RemedyRunner runner = runner(client, "");
        Set<Remedy> taken = new HashSet<>();
        ExitCode result = ExitCode.DONE;
        for (; !advice.getRolledBack(); advice = client.recovery(cluster)) {
            if (!advice.getUpgrade().equals(upgrade)) {
                throw CommandFailure.refused(
                        RefusalCode.NOT_NOW.name(), "the upgrade " + advice.getUpgrade() + " has begun meanwhile");
            }
            if (result == ExitCode.HELD && !mayContinue(advice, taken)) {
                return result;
            }
            show(advice);
            Remedy best = best(advice);
            if (!mayTake(best, taken, cluster + " does not serve " + advice.getPreviousRelease() + " yet")) {
                return ExitCode.HELD;
            }
            if (asksWhenPrepared(best)) {
                result = runner.runUnconfirmed(best);
            } else {
                confirm("Roll back to " + advice.getPreviousRelease() + "?");
                result = runner.run(best);
            }
            if (result != ExitCode.DONE && result != ExitCode.HELD) {
                return result;
            }
        }
        show(advice);
        return serving(advice);
    }

    private void requireRelease(Recovery advice) {
        String previous = advice.getPreviousRelease();
        if (!to.isEmpty() && !previous.isEmpty() && !Version.tryParse(to).equals(Version.tryParse(previous))) {
            throw CommandFailure.refused(
                    RefusalCode.NOT_NOW.name(),
                    "a rollback of " + cluster + " leads to " + previous + ", not to " + to);
        }
    }

    /** Nobody would read which change is meant, and a program may expect either. */
    private CommandFailure ambiguous(Recovery advice) {
        show(advice, page -> RecoveryView.laterChange(advice, page));
        boolean couldDowngrade = advice.getRollbacksCount() > 0;
        CommandFailure refusal = CommandFailure.refused(
                (couldDowngrade ? RefusalCode.ROLLOUT_TOO_OLD : RefusalCode.NOTHING_TO_TAKE_BACK).name(),
                "the last change of " + cluster
                        + " installed no release, so it must be named; nothing was rolled back");
        return couldDowngrade ? refusal.hint(RecoveryView.downgrade(advice)) : refusal;
    }

    /** A held rollback may have failed for a cause that the operator has since fixed. Retrying it loses nothing, unlike a restore. */
    private static Recovery retryFirst(Recovery advice) {
        return advice.getRollbacksList().stream()
                .filter(r -> r.getName().equals("retry")
                        && r.getLoses().isEmpty()
                        && !r.getPrecondition().getBlocks()
                        && !advice.getRollbacks(0).getLoses().isEmpty())
                .findFirst()
                .map(retry -> advice.toBuilder()
                        .clearObstacles()
                        .addRollbacks(0, retry)
                        .build())
                .orElse(advice);
    }

    private void show(Recovery advice) {
        show(advice, page -> RecoveryView.rollback(advice, page));
    }

    /** After a failure, another way is taken only if it needs nothing from the operator. */
    private boolean mayContinue(Recovery advice, Set<Remedy> taken) {
        return advice.getRollbacksList().stream()
                .limit(1)
                .anyMatch(next -> !next.hasPrecondition()
                        && next.getDoubt().isEmpty()
                        && (acceptLoss || next.getLoses().isEmpty())
                        && !taken.contains(next));
    }

    private Remedy best(Recovery advice) {
        if (advice.getRollbacksCount() > 0) {
            return advice.getRollbacks(0);
        }
        Obstacle first = advice.getObstaclesList().stream().findFirst().orElseGet(Obstacle::getDefaultInstance);
        CommandFailure none =
                CommandFailure.refused(first.getCode(), cluster + " cannot be rolled back: " + first.getSentence());
        throw advice.getRemediesCount() == 0 ? none : none.hint("for the other ways out, run: rota recover " + cluster);
    }
}
