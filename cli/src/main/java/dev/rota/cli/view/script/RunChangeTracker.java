package dev.rota.cli.view.script;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.rollout.RolloutChange;
import dev.rota.cli.view.rollout.RolloutChangeTracker;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunProgress;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Derives changes from successive states of a script run and its rollouts, reporting each once. */
public final class RunChangeTracker {
    private final ZoneId zone;
    private final Map<String, RolloutChangeTracker> rollouts = new HashMap<>();
    private final Map<Integer, String> steps = new HashMap<>();
    private final Map<Integer, String> undone = new HashMap<>();
    private String state = "";
    private int width = 1;
    private long revision;

    /** Creates a tracker that shows scheduled times in the reader's zone. */
    public RunChangeTracker(ZoneId zone) {
        this.zone = zone;
    }

    /** One newline-terminated line for each change since the last call, oldest first; none for an outdated revision. */
    public String lines(Run run, Page page) {
        if (run.getRevision() < revision) {
            return "";
        }
        revision = run.getRevision();
        List<RolloutChange> changes = new ArrayList<>();
        run.getStepsList().forEach(step -> take(step, changes));
        if (run.hasRollout()) {
            changes.addAll(rollouts.computeIfAbsent(run.getRollout().getId(), id -> new RolloutChangeTracker(zone))
                    .take(run.getRollout()));
        }
        changes.sort(Comparator.comparing(RolloutChange::at));
        run.getStepsList().forEach(step -> takeUndo(run, step, changes));
        String waits = run.hasBarred() && !run.hasRollout() ? RolloutChangeTracker.barred(run.getBarred(), zone) : "";
        String now = run.getState() + waits;
        if (!now.equals(state) && !run.getState().equals("running")) {
            changes.add(new RolloutChange(latest(run, changes), "-", "run", run.getState(), waits));
        }
        state = now;
        width = Math.max(width, RolloutChangeTracker.nodeWidth(run.getRollout()));
        StringBuilder lines = new StringBuilder();
        changes.forEach(change -> lines.append(change.line(width, page)).append('\n'));
        return lines.toString();
    }

    private void take(RunProgress step, List<RolloutChange> changes) {
        String now = step.getState() + " " + step.getAttempt();
        if (!step.hasStartedAt() || now.equals(steps.put(step.getNumber(), now))) {
            return;
        }
        Instant begun = TimeFormat.instant(step.getStartedAt());
        boolean over = step.hasEndedAt();
        String took = over ? "  " + Units.elapsed(TimeFormat.between(step.getStartedAt(), step.getEndedAt())) : "";
        String said = step.getSaid().isEmpty() ? "" : "  " + TextWidth.printable(step.getSaid());
        changes.add(new RolloutChange(
                over ? TimeFormat.instant(step.getEndedAt()) : begun,
                "-",
                "step " + step.getNumber(),
                step.getState(),
                TextWidth.printable(step.getTitle()) + took + said));
    }

    private void takeUndo(Run run, RunProgress step, List<RolloutChange> changes) {
        boolean over = step.getUndo().equals("done") || step.getUndo().equals("failed");
        if (!step.getUndo().equals(undone.put(step.getNumber(), step.getUndo())) && over) {
            changes.add(new RolloutChange(
                    latest(run, changes),
                    "-",
                    "undo " + step.getNumber(),
                    step.getUndo(),
                    TextWidth.printable(step.getTitle())));
        }
    }

    /** The best available time for a change that has no timestamp. */
    private static Instant latest(Run run, List<RolloutChange> changes) {
        if (run.hasEndedAt()) {
            return TimeFormat.instant(run.getEndedAt());
        }
        Instant begun = TimeFormat.instant(run.getStartedAt());
        return changes.stream()
                .map(RolloutChange::at)
                .max(Comparator.naturalOrder())
                .filter(at -> Duration.between(begun, at).toMillis() > 0)
                .orElse(begun);
    }
}
