package dev.rota.coordinator.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Night;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What people outside read while things happen. */
class NotificationRulesTest {
    private static final Instant T0 = Situation.T0;

    private final List<Notification> told = new ArrayList<>();
    private long index;
    private final Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2");
    private final Plan plan = shop.plan();
    private final Drive drive = Drive.at(CoordinatorState.empty(), T0)
            .tell((entry, before, after) -> told.addAll(NotificationRules.of(++index, entry, before, after)));

    private Drive start(CalendarAdmission admission) {
        drive.apply(new Entry.InventoryDeclared(shop.inventory()));
        drive.apply(new Entry.PlanMade("", plan));
        drive.apply(new Entry.RolloutStarted("", Drive.ID, plan.id(), "ann", T0, List.of(), admission));
        return drive;
    }

    private void admit(CalendarAdmission admission) {
        drive.send(new Event.Admitted(admission, drive.now()));
    }

    private static CalendarAdmission closed(String code, Duration until) {
        return CalendarAdmission.closed(code, "window sunday is closed", Optional.of(T0.plus(until)));
    }

    /** What was told since the last call, as {@code event code node: sentence}. */
    private List<String> news() {
        List<String> lines = told.stream()
                .map(n -> String.join(
                                " ",
                                List.of(n.kind().label(), n.code(), n.node()).stream()
                                        .filter(s -> !s.isEmpty())
                                        .toList())
                        + ": " + n.sentence())
                .toList();
        told.clear();
        return lines;
    }

    @Test
    void aRolloutIsReportedFromItsStartToItsEnd() {
        start(CalendarAdmission.FREE).until(r -> r.status().ended());

        assertThat(told)
                .extracting(n -> n.clusters().first() + " " + n.rollout())
                .containsOnly("chat r1");
        assertThat(told).extracting(Notification::id).doesNotHaveDuplicates().isSorted();
        assertThat(news())
                .containsExactly(
                        "started: ann started the upgrade of chat to 23.04, node by node",
                        "node-done n1: n1 finished its turn and is serving with 23.04; 1 of 2 are done",
                        "node-done n2: n2 finished its turn and is serving with 23.04; 2 of 2 are done",
                        "finished succeeded: the upgrade of chat to 23.04 succeeded");
    }

    @Test
    void aHoldIsReportedOnceWithTheCommandThatExplainsIt() {
        start(CalendarAdmission.FREE).untilWorking("n1", Phase.INSTALL).answer("n1", Outcome.FAILED);

        assertThat(told.get(1).command()).isEqualTo("rota why r1");
        assertThat(news())
                .hasSize(2)
                .last()
                .asString()
                .isEqualTo("held STEP_FAILED n1: the install step of n1 failed;"
                        + " the upgrade of chat to 23.04 is waiting for an operator");
        drive.wait(Duration.ofMinutes(10)).tick();
        assertThat(news()).isEmpty();

        drive.control(Control.RETRY);
        drive.answer("n1", Outcome.FAILED);
        assertThat(news()).hasSize(1);
    }

    @Test
    void aHoldQuotesNothingThatANodeHasSaid() {
        start(CalendarAdmission.FREE).untilWorking("n1", Phase.START).answer("n1", Outcome.FAILED);

        assertThat(drive.held().sentence()).contains("it ended with 1");
        assertThat(told).extracting(Notification::text).noneMatch(text -> text.contains("it ended with 1"));
    }

    @Test
    void aRefusalIsQuotedOnlyIfItsCodeRulesOutTextOfTheProduct() {
        assertThat(NoticeText.cause("SMOKE_FAILED", "the log says: bob@example.org"))
                .isEqualTo("the cause is SMOKE_FAILED");
        assertThat(NoticeText.cause("", "the log says: bob@example.org")).isEqualTo("it was refused");
        assertThat(NoticeText.cause("REVIEW_REQUIRED", "review the notes")).isEqualTo("review the notes");
    }

    @Test
    void anEarlyEndSaysWhatIsOutOfService() {
        start(CalendarAdmission.FREE).untilWorking("n1", Phase.INSTALL).answer("n1", Outcome.FAILED);
        news();
        drive.control(Control.ABORT);

        assertThat(told.get(0).command()).isEqualTo("rota doctor chat");
        assertThat(news())
                .containsExactly(
                        "finished aborted: the upgrade of chat to 23.04 was aborted by ann; out of service: n1");
    }

    @Test
    void waitingForAWindowIsReportedWhenItBeginsAndWhenItIsOver() {
        start(closed(CalendarAdmission.OUTSIDE_WINDOW, Duration.ofHours(3)))
                .until(r -> r.status() instanceof RolloutStatus.WaitingForCalendar);
        assertThat(news())
                .containsExactly(
                        "started: ann started the upgrade of chat to 23.04, node by node",
                        "waiting OUTSIDE_WINDOW: window sunday is closed; the upgrade of chat to 23.04 is waiting"
                                + " for the calendar; the next opening starts at 2026-01-06T01:00:00Z");

        Instant since = ((RolloutStatus.WaitingForCalendar) drive.rollout().status()).since();
        drive.wait(Duration.ofHours(3));
        admit(CalendarAdmission.until(drive.now().plus(Duration.ofHours(4)), Optional.empty()));
        assertThat(news())
                .containsExactly(
                        "opened: the upgrade of chat to 23.04 resumed; it had been waiting for the calendar since "
                                + since);
    }

    @Test
    void anOpeningThatPassesUnusedIsReportedAsMissed() {
        start(closed(CalendarAdmission.OUTSIDE_WINDOW, Duration.ofHours(3)))
                .until(r -> r.status() instanceof RolloutStatus.WaitingForCalendar);
        news();

        drive.wait(Duration.ofHours(9));
        admit(closed(CalendarAdmission.OUTSIDE_WINDOW, Duration.ofHours(27)));

        assertThat(news())
                .containsExactly("missed OUTSIDE_WINDOW: no coordinator was available during the opening at"
                        + " 2026-01-06T01:00:00Z, so the upgrade of chat to 23.04 missed it; the next opening starts at"
                        + " 2026-01-07T01:00:00Z");
    }

    @Test
    void anOpeningThatIsTooShortIsReportedAsMissed() {
        start(closed(CalendarAdmission.OUTSIDE_WINDOW, Duration.ofHours(3)))
                .until(r -> r.status() instanceof RolloutStatus.WaitingForCalendar);
        news();

        drive.wait(Duration.ofHours(3));
        admit(CalendarAdmission.until(drive.now().plusSeconds(1), Optional.empty()));

        assertThat(news())
                .singleElement()
                .asString()
                .startsWith("missed TOO_SHORT: 'upgrade n1' may take ")
                .endsWith("; the upgrade of chat to 23.04 misses this opening");
    }

    @Test
    void anOpeningThatClosesDuringAHoldIsReportedAsMissed() {
        start(CalendarAdmission.until(T0.plus(Duration.ofHours(4)), Optional.empty()))
                .untilWorking("n1", Phase.INSTALL)
                .answer("n1", Outcome.FAILED);
        news();

        drive.wait(Duration.ofHours(5));
        admit(closed(CalendarAdmission.OUTSIDE_WINDOW, Duration.ofHours(24)));

        assertThat(news())
                .containsExactly(
                        "missed OUTSIDE_WINDOW: the window closed while the upgrade of chat to 23.04 was waiting"
                                + " for an operator; the next opening starts at 2026-01-06T22:00:00Z");
    }

    @Test
    void freezesAndHoldsOfEverythingAreReportedByWhoMadeThem() {
        Scope chat = new Scope(new TreeSet<>(Set.of("chat")), new TreeSet<>(), Set.of());
        drive.apply(new Entry.FreezeAdded("q1", new Freeze("sale", T0, T0.plusSeconds(60), chat, "sale", "ann", T0)));
        assertThat(told.get(0).clusters()).containsExactly("chat");
        drive.apply(new Entry.FreezeRemoved("q2", "sale", "ben", T0));
        drive.apply(new Entry.AllHeld("q3", new GlobalPause("the storage fails", "ann", T0)));
        drive.apply(new Entry.AllReleased("q4", "ben", T0));
        drive.apply(new Entry.Announced("q5", "chat", "back at six", T0));
        drive.apply(new Entry.Announced("q5", "chat", "back at six", T0));

        assertThat(news())
                .containsExactly(
                        "freeze-added: ann added freeze sale for chat, from 2026-01-05T22:00:00Z to"
                                + " 2026-01-05T22:01:00Z: sale",
                        "freeze-removed: ben removed freeze sale, which was to end at 2026-01-05T22:01:00Z",
                        "all-held: ann paused all rollouts: the storage fails",
                        "all-released: ben resumed all rollouts",
                        "announcement: back at six");
    }

    @Test
    void aSilentAgentIsReportedLikeAHold() {
        drive.apply(new Entry.Announced(
                "q1", "chat", "it waits for n2", T0, Optional.of(new Entry.SilentAgent("chat-1", "n2"))));
        assertThat(told.get(0).rollout()).isEqualTo("chat-1");
        assertThat(told.get(0).node()).isEqualTo("n2");
        assertThat(told.get(0).command()).isEqualTo("rota why chat-1");
        assertThat(news()).containsExactly("held AGENT_SILENT n2: it waits for n2");
    }

    private static Freeze freeze(String name, String cluster) {
        TreeSet<String> clusters = new TreeSet<>(Set.of(cluster));
        return new Freeze(
                name,
                T0,
                T0.plus(Duration.ofDays(9)),
                new Scope(clusters, new TreeSet<>(), Set.of()),
                "sale",
                "ann",
                T0);
    }

    @Test
    void anImportOfManyFreezesIsReportedOnce() {
        drive.apply(new Entry.FreezeAdded("q1", freeze("old", "chat")));
        told.clear();

        drive.apply(new Entry.CalendarChanged(
                "q2",
                List.of(
                        new Entry.FreezeRemoved("", "old", "ann", T0),
                        new Entry.FreezeAdded("", freeze("sale-1", "chat")),
                        new Entry.FreezeAdded("", freeze("sale-2", "files")))));

        assertThat(told)
                .extracting(n -> n.kind().label() + " " + n.id() + " " + n.clusters())
                .containsExactly("freeze-added 2.1 [chat, files]", "freeze-removed 2.2 [chat]");
        assertThat(told.get(0).sentence()).endsWith(": sale; and 1 more from the same import");
    }

    @Test
    void aRolloutThatAFreezeHoldsInTheMiddleOfATurnIsReported() {
        Plan bound = Night.bound(plan, WindowBinding.AtClose.HOLD);
        drive.apply(new Entry.InventoryDeclared(shop.inventory()));
        drive.apply(new Entry.PlanMade("", bound));
        drive.apply(new Entry.RolloutStarted("", Drive.ID, bound.id(), "ann", T0, List.of(), CalendarAdmission.FREE));
        drive.untilGating("n1", Phase.LEAVE);
        told.clear();

        drive.apply(new Entry.FreezeAdded("q1", freeze("sale", "chat")));

        assertThat(drive.held().node()).isEqualTo("n1");
        assertThat(told)
                .extracting(n -> n.kind().label() + " " + n.code() + " " + n.rollout())
                .containsExactly("freeze-added  ", "held WINDOW_CLOSED r1");
    }

    @Test
    void aServiceThatIsDownIsNotifiedOnce() {
        start(CalendarAdmission.FREE);
        told.clear();
        Entry down = new Entry.Announced(Entry.Announced.SERVICE_DOWN + Drive.ID, "chat", "down", T0);
        drive.apply(down);
        drive.apply(down);
        assertThat(news()).containsExactly("held SERVICE_DOWN: down");
    }
}
