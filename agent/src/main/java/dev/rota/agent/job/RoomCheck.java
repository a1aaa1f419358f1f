package dev.rota.agent.job;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.RestoreLayout;
import dev.rota.agent.action.archive.RoomEstimate;
import dev.rota.agent.action.observe.HopRoom;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.wire.agent.v1.Room;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the room for a hop's backup and restore, in one step before the node is stopped. */
record RoomCheck(RunStep order, Phase phase, StepContext context, Progress progress) {
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);
    private static final String TITLE = "there is room to back up and restore";

    /** What the hop of a step that is only planned will need. */
    static Room planned(ContextFactory contexts, RunStep order) throws InterruptedException {
        return new HopRoom(contexts.step(order)).planned(HopRoom.FOR_PLANS);
    }

    /** For a step that changes the node. */
    Optional<Verdict> beforeActions() throws InterruptedException {
        return prepares() ? Optional.empty() : failure();
    }

    /** For a preparation: the staged release takes room too, and the recipe's own checks explain a wrong path better. */
    Optional<Verdict> afterActions() throws InterruptedException {
        return prepares() ? failure() : Optional.empty();
    }

    private boolean prepares() {
        return phase == Phase.STAGE || phase == Phase.CHECK;
    }

    /** Whether this step checks for the hop's backup. A recipe need not have the phase {@code check}. */
    private boolean precedesBackup() {
        String backup = order.getValuesOrDefault(Values.HOP_BACKUP, "");
        RestoreLayout layout = new RestoreLayout(context);
        if (layout.undoesTurn()) {
            return phase == Phase.CHECK && !order.getDiscardReplaced() && layout.needsSecondBackup();
        }
        if (backup.isEmpty()) {
            return false;
        }
        return order.getVerifyOnly()
                || Stream.of(Phase.CHECK, Phase.STAGE, backup.equals(Values.STOPPED_BACKUP) ? Phase.STOP : Phase.BACKUP)
                        .filter(context.recipe().phases()::containsKey)
                        .findFirst()
                        .equals(Optional.of(phase));
    }

    private Optional<Verdict> failure() throws InterruptedException {
        boolean restores = !order.getBackupSha256().isEmpty() && phase != Phase.RESTORE;
        if (order.getModules() || order.getUndo() || !(restores || precedesBackup())) {
            return Optional.empty();
        }
        try {
            RoomEstimate room = new RoomEstimate(context, deadline());
            if (precedesBackup()) {
                new HopRoom(context).addTo(room);
            }
            if (restores) {
                room.addRestore(progress);
            }
            room.require();
            return Optional.empty();
        } catch (ActionFailure e) {
            return Optional.of(Verdict.failed(e.code(), e.message(), TITLE, e.output()));
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedException(e.toString());
            }
            return Optional.of(Verdict.failed(StepCode.IO_ERROR, "cannot measure the data: " + e, TITLE, ""));
        }
    }

    private Deadline deadline() {
        return Deadline.in(COMMAND_LIMIT, context.clock());
    }
}
