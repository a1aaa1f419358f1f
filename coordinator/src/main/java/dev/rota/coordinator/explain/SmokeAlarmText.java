package dev.rota.coordinator.explain;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.history.ClusterActivity;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Describes failing smoke tests, the change before them, and what to do.
 *
 * @param alarms at least one; all follow the same change, or none
 */
public record SmokeAlarmText(CoordinatorState state, String cluster, List<SmokeAlarm> alarms) {
    /** The open alarms of a cluster, grouped by their change. */
    public static List<SmokeAlarmText> of(CoordinatorState state, String cluster) {
        return state.registry().smokeAlarms(cluster).open().stream()
                .collect(Collectors.groupingBy(SmokeAlarm::change, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> new SmokeAlarmText(state, cluster, same))
                .toList();
    }

    /** The text for operators, with the first cause. */
    public String sentence() {
        SmokeAlarm first = alarms.get(0);
        return failures() + " since " + Instant.ofEpochSecond(first.since().getEpochSecond()) + " (" + first.cause()
                + "); " + advice();
    }

    /** The text for third parties. It has neither causes nor items, which may quote the product. */
    public String notice() {
        return failures() + " of " + cluster + "; " + advice();
    }

    private String failures() {
        List<String> tests = alarms.stream()
                .map(alarm -> "'" + alarm.title() + "'")
                .distinct()
                .toList();
        SortedSet<String> nodes = new TreeSet<>();
        alarms.forEach(alarm -> nodes.addAll(alarm.nodes()));
        return "the smoke " + (tests.size() == 1 ? "test " : "tests ") + NameLists.text(tests)
                + (tests.size() == 1 ? " fails" : " fail") + " on " + NameLists.text(nodes);
    }

    private String advice() {
        String change = alarms.get(0).change();
        // The rollout may have left the history.
        String otherwise = change.isEmpty() ? "no recent change explains that" : "that began after rollout " + change;
        return suspicion().orElse(otherwise + "; see '" + command() + "'");
    }

    /** Names the change and its undo. */
    public Optional<String> suspicion() {
        return change().map(r -> "that began after " + RolloutDescriptions.does(r.plan()) + " (rollout " + r.id() + ")"
                + (undoable(state, r) ? "; to undo it, run '" : "; see '") + command() + "'");
    }

    public String command() {
        return command(state, cluster, alarms.get(0).change());
    }

    /** The next command for failures that began after this rollout, which may be empty. */
    public static String command(CoordinatorState state, String cluster, String change) {
        return state.rollout(change)
                .map(r -> undoable(state, r) ? r.plan().undoCommand(r.id()) : "rota recover " + cluster)
                .orElse("rota doctor " + cluster);
    }

    private Optional<RolloutState> change() {
        return state.rollout(alarms.get(0).change());
    }

    /** Whether {@code rota rollback} means this change. */
    private static boolean undoable(CoordinatorState state, RolloutState r) {
        Operation operation = r.plan().operation();
        boolean hasUndo = switch (operation.kind()) {
            case UPGRADE, RELOAD, RECONFIGURE -> !operation.recovers();
            case ROLLBACK, RESTORE, RESTART, BACKUP, PATCH, REPAIR, FINALIZE, SELF_UPGRADE -> false;
        };
        return hasUndo
                && !(r.status() instanceof RolloutStatus.RolledBack)
                && ClusterActivity.of(state)
                        .getOrDefault(r.plan().cluster(), ClusterActivity.NONE)
                        .change()
                        .filter(last -> last.rollout().id().equals(r.id()))
                        .isPresent();
    }
}
