package dev.rota.cli.view.rollout;

import com.google.protobuf.Timestamp;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Units;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Derives changes from successive rollout states and reports each once, also after reconnecting. A step that started
 * and finished between two states is reported as finished.
 */
public final class RolloutChangeTracker {
    private static final Set<String> OUTSIDE_THE_TURN = Set.of("stage", "check", "cleanup");

    /** Sorts by time, with ends before starts at the same instant. */
    private static final Comparator<RolloutChange> ENDS_BEFORE_BEGINNINGS = Comparator.comparing(RolloutChange::at)
            .thenComparing(change -> change.outcome().equals("running"));

    private final Map<StepKey, String> outcomes = new LinkedHashMap<>();
    private final Map<String, String> states = new LinkedHashMap<>();
    private final Set<String> done = new HashSet<>();
    private final ZoneId zone;
    private String state = "";
    private String barred = "";
    private boolean stalled;
    private boolean neverFits;
    private int amendments;
    private long revision;

    /** Includes the start time, because a phase can recur in a later batch. */
    private record StepKey(String node, String subject, Timestamp start) {}

    /** Creates a tracker that shows scheduled times in the reader's zone. */
    public RolloutChangeTracker(ZoneId zone) {
        this.zone = zone;
    }

    /** The changes since the last call, oldest first; none for an outdated revision. */
    public List<RolloutChange> take(Rollout rollout) {
        if (rollout.getRevision() < revision) {
            return List.of();
        }
        revision = rollout.getRevision();
        List<RolloutChange> changes = new ArrayList<>();
        for (NodeProgress node : rollout.getNodesList()) {
            node.getStepsList()
                    .forEach(step ->
                            takeStep(node.getNode(), step.getPhase(), step, "").ifPresent(changes::add));
            node.getGatesList()
                    .forEach(gate -> takeStep(node.getNode(), "gate", gate, gate.getMessage())
                            .ifPresent(changes::add));
            takeNode(rollout, node, changes);
        }
        rollout.getAmendmentsList().stream()
                .skip(amendments)
                .forEach(a -> changes.add(new RolloutChange(
                        TimeFormat.instant(a.getAt()),
                        "-",
                        "plan",
                        "amended",
                        TextWidth.printable(RolloutFacts.amendment(a)))));
        amendments = rollout.getAmendmentsCount();
        changes.sort(ENDS_BEFORE_BEGINNINGS);
        if (!rollout.getState().equals(state)) {
            RolloutChange change = stateChange(rollout);
            changes.add(state.isEmpty() && !rollout.hasEndedAt() ? 0 : changes.size(), change);
            state = rollout.getState();
        } else if (rollout.hasBarred() && !barred.equals(barred(rollout))) {
            changes.add(stateChange(rollout));
        }
        barred = barred(rollout);
        takeStall(rollout).ifPresent(changes::add);
        takeNeverFits(rollout).ifPresent(changes::add);
        return changes;
    }

    /** The reason and expected end of a calendar wait; empty if there is none. */
    private String barred(Rollout rollout) {
        return rollout.hasBarred() ? barred(rollout.getBarred(), zone) : "";
    }

    public static String barred(Barred why, ZoneId zone) {
        return TextWidth.printable(why.getCode())
                + (why.hasNext()
                        ? " until "
                                + TimeFormat.withUtc(TimeFormat.instant(why.getNext())
                                        .atZone(zone)
                                        .toOffsetDateTime())
                        : "");
    }

    private Optional<RolloutChange> takeStall(Rollout rollout) {
        boolean begins = rollout.hasStalled() && !stalled;
        stalled = rollout.hasStalled();
        return begins
                ? Optional.of(new RolloutChange(
                        TimeFormat.instant(rollout.getStalled().getSince()),
                        "-",
                        "rollout",
                        "STALLED",
                        TextWidth.printable(rollout.getStalled().getSubject() + " is overdue; likely cause: "
                                + rollout.getStalled().getCause())))
                : Optional.empty();
    }

    private Optional<RolloutChange> takeNeverFits(Rollout rollout) {
        boolean begins = ScheduleView.neverFits(rollout) && !neverFits;
        neverFits = ScheduleView.neverFits(rollout);
        return begins
                ? Optional.of(new RolloutChange(
                        later(latest(rollout), rollout.getBarred().getSince()),
                        "-",
                        "rollout",
                        "NEVER_FITS",
                        TextWidth.printable(rollout.getBinding().getAlarm())))
                : Optional.empty();
    }

    /** Width of the widest node name, for {@link RolloutChange#line}. */
    public static int nodeWidth(Rollout rollout) {
        return rollout.getNodesList().stream()
                .mapToInt(node -> TextWidth.width(node.getNode()))
                .max()
                .orElse(1);
    }

    private Optional<RolloutChange> takeStep(String node, String subject, StepRecord step, String name) {
        String before = outcomes.put(new StepKey(node, subject, step.getStartedAt()), step.getOutcome());
        if (step.getOutcome().equals(before)) {
            return Optional.empty();
        }
        boolean running = !step.hasFinishedAt();
        Timestamp at = running ? step.getStartedAt() : step.getFinishedAt();
        List<String> note = new ArrayList<>();
        if (!running) {
            note.add(Units.elapsed(Duration.ofMillis(step.getTookMs())));
        }
        if (!name.isEmpty()) {
            note.add(TextWidth.printable(name));
        }
        if (step.getBack()) {
            note.add("back");
        }
        if (step.getAttempt() > 1) {
            note.add("attempt " + step.getAttempt());
        }
        if (name.isEmpty()
                && !running
                && !step.getOutcome().equals("done")
                && !step.getMessage().isEmpty()) {
            note.add(TextWidth.printable(step.getMessage()));
        }
        return Optional.of(
                new RolloutChange(TimeFormat.instant(at), node, subject, step.getOutcome(), String.join("  ", note)));
    }

    private void takeNode(Rollout rollout, NodeProgress node, List<RolloutChange> changes) {
        Instant start = TimeFormat.instant(rollout.getStartedAt());
        String now = RolloutFacts.state(rollout, node);
        if (now.equals(states.put(node.getNode(), now))) {
            return;
        }
        Instant at = node.hasSince() ? TimeFormat.instant(node.getSince()) : latest(node, start);
        switch (now) {
            case "gate" ->
                changes.add(new RolloutChange(
                        at, node.getNode(), "gate", "running", TextWidth.printable(node.getDetail())));
            case "held", "skipped", "retrying", "rolling back", "rolled back", "failed" ->
                changes.add(new RolloutChange(at, node.getNode(), "turn", now, TextWidth.printable(node.getDetail())));
            case "done" -> {
                if (done.add(node.getNode())) {
                    changes.add(new RolloutChange(at, node.getNode(), "turn", now, turn(node, at)));
                }
            }
            default -> {}
        }
    }

    private static String turn(NodeProgress node, Instant end) {
        return node.getStepsList().stream()
                .filter(step -> !OUTSIDE_THE_TURN.contains(step.getPhase()))
                .map(step -> TimeFormat.instant(step.getStartedAt()))
                .min(Comparator.naturalOrder())
                .map(start -> Units.elapsed(Duration.between(start, end)))
                .orElse("");
    }

    private RolloutChange stateChange(Rollout rollout) {
        Instant at;
        if (rollout.hasEndedAt()) {
            at = TimeFormat.instant(rollout.getEndedAt());
        } else if (rollout.hasHold() && rollout.getHold().hasSince()) {
            at = TimeFormat.instant(rollout.getHold().getSince());
        } else if (rollout.hasBarred() && rollout.getBarred().hasSince()) {
            at = TimeFormat.instant(rollout.getBarred().getSince());
        } else {
            at = rollout.getRevision() <= 1 ? TimeFormat.instant(rollout.getStartedAt()) : latest(rollout);
        }
        String note = rollout.hasEndedAt()
                ? Units.elapsed(TimeFormat.between(rollout.getStartedAt(), rollout.getEndedAt()))
                : barred(rollout) + TextWidth.printable(rollout.getHold().getCode());
        return new RolloutChange(at, "-", "rollout", RolloutFacts.state(rollout), note);
    }

    /** The rollout's latest timestamp, used for changes that have none of their own. */
    private static Instant latest(Rollout rollout) {
        Instant latest = TimeFormat.instant(rollout.getStartedAt());
        for (NodeProgress node : rollout.getNodesList()) {
            latest = latest(node, latest);
        }
        return latest;
    }

    private static Instant latest(NodeProgress node, Instant atLeast) {
        Instant latest = later(atLeast, node.getSince());
        for (StepRecord step : node.getStepsList()) {
            latest = later(latest, step.hasFinishedAt() ? step.getFinishedAt() : step.getStartedAt());
        }
        for (StepRecord gate : node.getGatesList()) {
            latest = later(latest, gate.getFinishedAt());
        }
        return latest;
    }

    private static Instant later(Instant one, Timestamp other) {
        Instant instant = TimeFormat.instant(other);
        return instant.isAfter(one) ? instant : one;
    }
}
