package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and checks that {@code rota rollback} and {@code rota recover} share. */
abstract class RecoveryCommand extends RemoteCommand {
    /** What only the operator can vouch for, and {@code --yes} does not. */
    private static final Set<String> NEED_AN_ANSWER = Set.of("MANUAL_STEP", "JOB_LOST", "OUTSIDE");

    /** A rollback needs a few remedies at most, each of which has failed or finished a part of it. */
    private static final int MAX_REMEDIES = 8;

    @Parameters(paramLabel = "CLUSTER", description = "The cluster.")
    String cluster = "";

    @Option(
            names = "--yes",
            description = "Do not ask. Required if standard input is not a terminal, and with --output json.")
    boolean yes;

    @Option(
            names = "--accept-loss",
            description = "Allow a restore, which takes the data written since the backups out of service.")
    boolean acceptLoss;

    /** Runs the dialogue. Ctrl-C interrupts it. */
    abstract ExitCode converse(OperatorClient client) throws InterruptedException;

    @Override
    protected final ExitCode run(OperatorClient client) {
        return context().session().interrupts().guard(() -> {
            try {
                return converse(client);
            } catch (InterruptedException e) {
                context()
                        .console()
                        .note(
                                "rota: interrupted; the coordinator continues what it has begun, and this command shows it again");
                return ExitCode.INTERRUPTED;
            }
        });
    }

    final boolean canAsk() {
        return !context().json() && context().session().input().interactive();
    }

    /** With {@code --output json}, the advice is one line among those of the rollouts. */
    final void show(Recovery advice, Function<Page, String> view) {
        if (context().json()) {
            context().console().line(advice);
        } else {
            context().console().print(view.apply(context().console().page()));
        }
    }

    /** Refuses a remedy that is seen to be blocked, or whose loss was not accepted. */
    final void requirePermitted(Remedy remedy) {
        if (remedy.getPrecondition().getBlocks()) {
            throw CommandFailure.refused(
                    remedy.getPrecondition().getCode(),
                    "first " + remedy.getPrecondition().getSentence());
        }
        if (!remedy.getLoses().isEmpty() && !acceptLoss) {
            throw CommandFailure.refused(RefusalCode.DATA_LOST.name(), "this loses " + remedy.getLoses())
                    .hint("to accept that, add --accept-loss");
        }
    }

    /**
     * Adds the next remedy of a rollback to those {@code taken}. Returns false if it needs an answer that {@code --yes} does not give.
     *
     * @param unfinished the error if the remedies lead in a circle
     */
    final boolean mayTake(Remedy next, Set<Remedy> taken, String unfinished) {
        requirePermitted(next);
        if (yes && NEED_AN_ANSWER.contains(next.getPrecondition().getCode())) {
            context().console().note("rota: --yes does not confirm this; when it is done, run: " + next.getCommand());
            return false;
        }
        if (taken.size() == MAX_REMEDIES || !taken.add(next)) {
            throw CommandFailure.of(ExitCode.HELD, unfinished, "see: rota recover " + cluster);
        }
        return true;
    }

    /** The exit code of a rollback that has nothing left to undo. */
    static ExitCode serving(Recovery advice) {
        boolean serves = !advice.getService().equals("down") && advice.getFailingNodesCount() == 0;
        return serves ? ExitCode.DONE : ExitCode.HELD;
    }

    final RemedyRunner runner(OperatorClient client, String reason) {
        TakeRemedyRequest consent = TakeRemedyRequest.newBuilder()
                .setCluster(cluster)
                .setAcceptLoss(acceptLoss)
                .setReason(reason)
                .build();
        return new RemedyRunner(context(), client, consent, yes ? Optional.empty() : Optional.of(this::confirm));
    }

    /** Whether a remedy needs no question before its preparation, because it asks after it. */
    final boolean asksWhenPrepared(Remedy remedy) {
        return !yes && canAsk() && RemedyRunner.onlyRestores(remedy);
    }

    /** Asks, unless {@code --yes} was given. */
    final void confirm(String question) throws InterruptedException {
        if (yes) {
            return;
        }
        if (!canAsk()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    context().json()
                            ? "--output json needs --yes"
                            : "cannot ask for confirmation: standard input is not a terminal",
                    "add --yes to continue without asking");
        }
        if (!context().console().confirm(question, context().session().input())) {
            throw CommandFailure.of(ExitCode.REFUSED, "not confirmed");
        }
    }

    static Optional<Remedy> named(Recovery advice, String name) {
        return all(advice).filter(remedy -> remedy.getName().equals(name)).findFirst();
    }

    private static Stream<Remedy> all(Recovery advice) {
        List<Remedy> undo = advice.hasUndo() ? List.of(advice.getUndo()) : List.of();
        return Stream.of(advice.getRemediesList(), advice.getRollbacksList(), undo)
                .flatMap(List::stream);
    }
}
