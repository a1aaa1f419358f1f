package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.archive.RestoreLayout;
import dev.rota.agent.action.archive.RoomEstimate;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Text;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.agent.v1.Room;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Estimates the room for a hop's backup and its rollback, in the same way for the plan, {@code check} and {@code backup_fits}. */
public record HopRoom(StepContext context) {
    /** The coordinator waits 13 s. */
    public static final Duration FOR_PLANS = Duration.ofSeconds(10);

    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);
    private static final int MAX_TEXT = 2000;

    /** Adds the archives that the hop's phase {@code backup} will make. */
    public void addTo(RoomEstimate room) throws IOException, InterruptedException {
        // A soft hop never restores shared data.
        boolean keepsSharedData = context.recipe().clustering().dataShared()
                && context.values().asMap().getOrDefault(Values.HOP_MODE, "").equals("soft");
        boolean withRollback = !context.values().asMap().containsKey(StepContext.ROLLS_BACK) && !keepsSharedData;
        for (ActionSpec action : new RestoreLayout(context).backupActions()) {
            if (action.work() instanceof Work.Archive archive && !isPrecopy(archive) && runs(action)) {
                room.addBackup(archive, withRollback);
            }
        }
    }

    private static boolean isPrecopy(Work.Archive archive) {
        return archive.to().equals("${" + Values.BACKUP_PRECOPY + "}");
    }

    private boolean runs(ActionSpec action) throws InterruptedException {
        if (action.unless().isEmpty() || action.unless().stream().anyMatch(Condition.BackupFits.class::isInstance)) {
            return true;
        }
        try {
            return new ConditionEvaluator(context)
                    .missing(action.unless(), Deadline.in(COMMAND_LIMIT, context.clock()))
                    .isPresent();
        } catch (IllegalArgumentException lacksValueOfLaterStep) {
            return true;
        }
    }

    /** The estimate with these paths too, unless an archive of the recipe names them. */
    RoomEstimate including(List<Path> paths) throws IOException, InterruptedException {
        RoomEstimate room = RoomEstimate.ahead(context);
        // The rollback of a turn has the values of its hop, and is checked after its actions.
        if (!new RestoreLayout(context).undoesTurn()) {
            addTo(room);
            room.addFiles(paths);
        }
        return room;
    }

    /** The estimate for a plan. It says that the size is unknown if measuring takes longer than the limit. */
    public Room planned(Duration limit) throws InterruptedException {
        FutureTask<Room> measuring = new FutureTask<>(this::measured);
        DaemonThreads.start("sizes", measuring);
        try {
            return measuring.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return unknown("measuring it took more than " + Text.duration(limit));
        } catch (ExecutionException e) {
            return unknown(Objects.requireNonNullElse(e.getCause(), e).toString());
        } finally {
            measuring.cancel(true);
        }
    }

    private Room measured() throws IOException, InterruptedException {
        Optional<String> missing = context.places().missingBackups();
        if (missing.isPresent()) {
            return Room.newBuilder()
                    .setShortage(Text.shorten(missing.get(), MAX_TEXT))
                    .build();
        }
        RoomEstimate room = RoomEstimate.ahead(withSurveyedMounts());
        addTo(room);
        return Room.newBuilder()
                .setBytes(room.bytes())
                .setNeeds(Text.shorten(room.needs(), MAX_TEXT))
                .setShortage(Text.shorten(room.shortage().orElse(""), MAX_TEXT))
                .setCloned(room.clones())
                .setBackupMs((int) Math.min(room.duration().toMillis(), Integer.MAX_VALUE))
                .build();
    }

    /** The links to a service's mounts are those of the last rollout, if any. The survey makes its own. */
    private StepContext withSurveyedMounts() {
        return context.isComposeService()
                ? context.with(
                        Values.STATE_DIR,
                        Path.of(context.values().text("${state.dir}"), "compose", StepContext.SURVEYED_STATE)
                                .toString())
                : context;
    }

    private static Room unknown(String cause) {
        return Room.newBuilder().setUnknown(Text.shorten(cause, MAX_TEXT)).build();
    }
}
