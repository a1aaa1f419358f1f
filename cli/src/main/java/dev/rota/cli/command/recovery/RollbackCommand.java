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

/** {@code rota rollback}: takes the best checked way to the release before the last upgrade, until that release serves. */
@Command(
        name = "rollback",
        header = "Return a cluster to the release before its last upgrade.",
        description = {
            "Show the least destructive way to the previous release, ask, and follow the work. The upgrade may be"
                    + " running, paused, held, aborted, finished or half rolled back. If there is no way, nothing is"
                    + " changed, and the command exits with code 3.",
            "",
            "It exits with 0 once the previous release serves, and with 7 if the rollback needs an operator. Run it"
                    + " again to continue after an interruption: it never goes further back, or forward."
        },
        footer = {"  rota rollback chat", "  rota rollback chat --dry-run", "  rota rollback chat --accept-loss --yes"})
public final class RollbackCommand extends RecoveryCommand {
    /** What only the operator can vouch for, and {@code --yes} does not. */
    private static final Set<String> NEED_AN_ANSWER = Set.of("MANUAL_STEP", "JOB_LOST", "OUTSIDE");

    /** A rollback needs a few remedies at most, each of which has failed or finished a part of it. */
    private static final int MAX_REMEDIES = 8;

    @Option(names = "--dry-run", description = "Only show the way. The viewer role may do this.")
    boolean dryRun;

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description =
                    "The release that you expect to return to. Required if a reload or a reconfiguration came after the upgrade.")
    String to = "";

    @Override
    ExitCode converse(OperatorClient client) throws InterruptedException {
        Recovery advice = acceptLoss ? client.recovery(cluster) : retryFirst(client.recovery(cluster));
        requireIntended(advice);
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
            if (runner.stopping() && advice.getRollbacksList().stream().limit(1).anyMatch(RemedyRunner::onlyWaits)) {
                result = runner.run(advice.getRollbacks(0));
                continue;
            }
            if (result == ExitCode.HELD && !mayContinue(advice, taken)) {
                return result;
            }
            show(advice);
            Remedy best = best(advice);
            requirePermitted(best);
            if (yes && NEED_AN_ANSWER.contains(best.getPrecondition().getCode())) {
                context()
                        .console()
                        .note("rota: --yes does not confirm this; when it is done, run: " + best.getCommand());
                return ExitCode.HELD;
            }
            if (taken.size() == MAX_REMEDIES || !taken.add(best)) {
                throw CommandFailure.of(
                        ExitCode.HELD,
                        cluster + " does not serve " + advice.getPreviousRelease() + " yet",
                        "see: rota recover " + cluster);
            }
            if (asksWhenPrepared(best)) {
                result = runner.runUnconfirmed(best);
            } else {
                confirm("Roll back to " + advice.getPreviousRelease() + "?");
                result = runner.run(yes ? best : current(client, best));
            }
            if (result != ExitCode.DONE && result != ExitCode.HELD) {
                return result;
            }
        }
        show(advice);
        boolean serves = !advice.getService().equals("down") && advice.getFailingNodesCount() == 0;
        return serves ? ExitCode.DONE : ExitCode.HELD;
    }

    /** An operator who has just reloaded or reconfigured probably wants to undo that, and does not expect a downgrade. */
    private void requireIntended(Recovery advice) {
        String previous = advice.getPreviousRelease();
        if (!to.isEmpty()) {
            if (!previous.isEmpty() && !Version.tryParse(to).equals(Version.tryParse(previous))) {
                throw CommandFailure.refused(
                        RefusalCode.NOT_NOW.name(),
                        "a rollback of " + cluster + " leads to " + previous + ", not to " + to);
            }
            return;
        }
        if (advice.getLaterChange().isEmpty() || advice.getRolledBack()) {
            return;
        }
        show(advice, page -> RecoveryView.laterChange(advice, page));
        boolean couldDowngrade = advice.getRollbacksCount() > 0;
        CommandFailure refusal = CommandFailure.refused(
                (couldDowngrade ? RefusalCode.ROLLOUT_TOO_OLD : RefusalCode.NOTHING_TO_TAKE_BACK).name(),
                "the last change of " + cluster + " installed no release, so nothing was rolled back");
        throw couldDowngrade
                ? refusal.hint(
                        "to go back to " + previous + " instead, run: rota rollback " + cluster + " --to " + previous)
                : refusal;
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
