package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.engine.TransitionTable.Edge;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Paused;
import dev.rota.coordinator.rollout.state.RolloutStatus.WaitingForCalendar;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** The part of the table of transitions that the calendar has added. */
public final class CalendarTable {
    static final String OPENS = "window opens";
    static final String CLOSES = "window closes";
    static final String SHORTER = "window gets shorter";
    /** Such as when a freeze is over, and the window closed meanwhile. */
    public static final String OTHERWISE = "closed for another reason";

    /** Long enough after the samples for what they had done ahead to count no more. */
    private static final Instant NOW = Situation.T0.plus(Duration.ofHours(1));

    private static final Instant LATER = NOW.plus(Duration.ofHours(2));
    private static final Instant LITTLE_LEFT = Situation.T0.plus(Duration.ofMinutes(10));
    /** There is time for a turn at the beginning, and not ten minutes later. */
    private static final Instant SOON = LITTLE_LEFT.plus(Duration.ofMinutes(1));

    private static final Situation SHOP =
            Situation.of("shop", "23.01", "23.04", "n1", "n2").migratesEverywhere();
    private static final Situation DESK = Situation.of("desk", "1.0", "1.1", "n1", "n2");
    private static final Situation UNDONE =
            Situation.of("desk", "1.0", "1.1", "n1", "n2").recipeText(Situation::undone);

    private CalendarTable() {}

    /** The transitions of a node in its lane that no rollout takes without a calendar. */
    public static SortedSet<Edge> ofNodes() {
        return added(edges(s -> s.node("n1")), TransitionTable.ofNodes());
    }

    /** The same of a rollout. */
    public static SortedSet<Edge> ofRollouts() {
        return added(edges(RolloutState::status), TransitionTable.ofRollouts());
    }

    private static SortedSet<Edge> edges(Function<RolloutState, Object> part) {
        SortedSet<Edge> all = TransitionTable.edges(samples().values(), CalendarTable::events, part);
        all.addAll(TransitionTable.edges(
                late().values(),
                s -> Map.of(
                        TransitionTable.DEADLINE,
                        new Event.TimePassed(LITTLE_LEFT),
                        "operator pause",
                        new Event.Controlled(Control.PAUSE, "ann", LITTLE_LEFT)),
                part));
        return all;
    }

    /** What the leader has read, to a rollout. */
    static String name(RolloutState before, CalendarAdmission now) {
        boolean open = before.admission().code().isEmpty();
        return now.code().isEmpty() ? (open ? SHORTER : OPENS) : (open ? CLOSES : OTHERWISE);
    }

    private static SortedSet<Edge> added(SortedSet<Edge> all, SortedSet<Edge> known) {
        SortedSet<Edge> added = new TreeSet<>(all);
        added.removeAll(known);
        return added;
    }

    private static Drive open(Situation s, AtClose atClose) {
        return Drive.of(s, Night.bound(s.plan(), atClose), Night.open(LATER));
    }

    private static Drive open(AtClose atClose) {
        return open(SHOP, atClose);
    }

    private static Drive closed(AtClose atClose, String node, Phase phase) {
        return open(atClose).untilWorking(node, phase).admit(Night.closed(LATER));
    }

    private static Drive verifying() {
        return open(DESK, AtClose.FINISH)
                .untilGating("n1", Phase.VERIFY)
                .admit(Night.closed(LATER))
                .wait(Duration.ofSeconds(2));
    }

    private static Drive pausingAtGate() {
        return open(TransitionTable.quietDesk(), AtClose.FINISH)
                .until(r -> r.node("n1") instanceof Gating)
                .control(Control.PAUSE);
    }

    private static Drive soon() {
        return Drive.of(SHOP, Night.bound(SHOP.plan(), AtClose.FINISH), Night.open(SOON))
                .untilGating("n1", Phase.DRAIN);
    }

    private static Drive waiting(Drive d) {
        return waiting(d, Night.closed(LATER));
    }

    private static Drive waiting(Drive d, CalendarAdmission why) {
        return d.admit(why).until(r -> r.status() instanceof WaitingForCalendar);
    }

    /** Only what touches no node is left to do. */
    private static Drive frozenAtLast(Drive d) {
        return d.untilWorking("n2", Phase.UNDRAIN)
                .control(Control.PAUSE)
                .until(r -> r.status() instanceof Paused)
                .admit(Night.frozen())
                .control(Control.RESUME);
    }

    static Map<String, RolloutState> samples() {
        Map<String, RolloutState> all = new LinkedHashMap<>();
        all.put(
                "Ready (its turn waits for the window)",
                waiting(open(AtClose.FINISH)).rollout());
        all.put(
                "Ready (paused while it waited)",
                waiting(open(AtClose.FINISH)).control(Control.PAUSE).rollout());
        all.put(
                "Ready (paused while it waited, the window is open)",
                waiting(open(AtClose.FINISH))
                        .control(Control.PAUSE)
                        .admit(Night.open(LATER))
                        .rollout());
        all.put(
                "Waiting (had its turn, the other one waits)",
                waiting(open(AtClose.FINISH).untilWorking("n1", Phase.INSTALL)).rollout());
        all.put(
                "Working (backup, in the window)",
                open(AtClose.FINISH).untilWorking("n1", Phase.BACKUP).rollout());
        all.put(
                "Gating (take-out, in the window)",
                open(AtClose.FINISH).untilGating("n1", Phase.DRAIN).rollout());
        all.put("Gating (take-out, pausing)", pausingAtGate().rollout());
        all.put(
                "Ready (paused at its gate, the window is open again)",
                pausingAtGate()
                        .admit(Night.closed(LATER))
                        .admit(Night.open(LATER))
                        .rollout());
        all.put(
                "Working (the window has closed, it finishes)",
                closed(AtClose.FINISH, "n1", Phase.UNDRAIN).rollout());
        all.put(
                "Working (the window has closed, it goes back)",
                closed(AtClose.ROLLBACK, "n1", Phase.INSTALL).rollout());
        all.put(
                "Working (the window has closed, a person is asked)",
                closed(AtClose.HOLD, "n1", Phase.INSTALL).rollout());
        all.put(
                "Ready (held since the window has closed)",
                closed(AtClose.HOLD, "n1", Phase.INSTALL)
                        .answer("n1", Outcome.DONE)
                        .rollout());
        all.put(
                "Working (a full stop, the window has closed)",
                open(Situation.of("desk", "1.0", "1.1", "n1", "n2").mode(Mode.FULL_STOP), AtClose.HOLD)
                        .untilWorking("n1", Phase.INSTALL)
                        .admit(Night.closed(LATER))
                        .rollout());
        all.put(
                "Stuck (backup, the window has closed)",
                closed(AtClose.FINISH, "n1", Phase.BACKUP)
                        .answer("n1", Outcome.FAILED)
                        .rollout());
        all.put(
                "Ready (its gate comes next, and waits for the window)",
                waiting(open(TransitionTable.quietDesk(), AtClose.FINISH)).rollout());
        all.put(
                "Ready (it waits, and something can be undone)",
                waiting(open(UNDONE, AtClose.FINISH).untilWorking("n1", Phase.ANNOUNCE))
                        .rollout());
        all.put(
                "Ready (it waits beside another node, which has announced)",
                waiting(open(
                                        Situation.of("desk", "1.0", "1.1", "n2", "n1", "n3")
                                                .bounds(2, 1),
                                        AtClose.FINISH)
                                .untilWorking("n2", Phase.ANNOUNCE))
                        .rollout());
        all.put(
                "Ready (frozen before anything was done)",
                Drive.of(SHOP, Night.bound(SHOP.plan(), AtClose.FINISH), Night.frozen())
                        .until(r -> r.status() instanceof WaitingForCalendar)
                        .rollout());
        all.put(
                "Ready (frozen while paused, when all nodes had their turns)",
                frozenAtLast(open(AtClose.FINISH)).rollout());
        all.put(
                "Ready (frozen while paused, and skipped before)",
                frozenAtLast(open(AtClose.FINISH)
                                .untilWorking("n1", Phase.BACKUP)
                                .answer("n1", Outcome.FAILED)
                                .control(Control.SKIP))
                        .rollout());
        all.put("Gating (verify, the window has closed)", verifying().look("n1").rollout());
        return all;
    }

    /** A node waits at its gate until its turn does not fit any more; somebody looks at the clock, or asks for a pause. */
    static Map<String, RolloutState> late() {
        Map<String, RolloutState> all = new LinkedHashMap<>();
        all.put("Gating (take-out, little time is left)", soon().rollout());
        all.put(
                "Gating (take-out, little time is left, pausing)",
                soon().control(Control.PAUSE).rollout());
        return all;
    }

    static Map<String, Event> events(RolloutState s) {
        Map<String, Event> all = new LinkedHashMap<>(TransitionTable.events(s));
        boolean open = s.admission().code().isEmpty();
        all.put(open ? SHORTER : OPENS, new Event.Admitted(Night.open(open ? NOW.plusSeconds(60) : LATER), NOW));
        all.put(open ? CLOSES : OTHERWISE, new Event.Admitted(Night.closed(LATER.plusSeconds(1)), NOW));
        return all;
    }
}
