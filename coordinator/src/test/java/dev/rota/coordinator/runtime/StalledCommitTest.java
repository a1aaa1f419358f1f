package dev.rota.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.JournalFullException;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.wire.agent.v1.StepOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader does while the journal has not yet decided an operator's write. */
class StalledCommitTest {
    private static final PlanRequest UPGRADE = PlanRequests.of("chat", "2.0").request();

    @TempDir
    Path directory;

    private final List<Runnable> commitTimeouts = new CopyOnWriteArrayList<>();

    /** Commit time-outs fire only when a test runs them, and there are no ticks. */
    private final ScheduledExecutorService loop = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            if (unit.toMillis(delay) != Proposer.COMMIT_TIMEOUT.toMillis()) {
                return super.schedule(task, delay, unit);
            }
            commitTimeouts.add(task);
            return super.schedule(task, 1, TimeUnit.DAYS);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            return super.schedule(task, 1, TimeUnit.DAYS);
        }
    };

    private Shop shop;
    private Coordinator coordinator;
    private MemoryJournal journal;

    @BeforeEach
    void start() throws Exception {
        shop = new Shop(directory, loop);
        coordinator = shop.coordinator();
        journal = shop.journal();
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void theLoopServesAgentsAndTimers() {
        journal.slow();
        var reply = freeze("q1", "sale");

        var seen = coordinator.observer().observe(List.of("n1"));
        var timer = loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS);
        await().until(() -> seen.isDone() && timer.isDone());

        assertThat(seen.join()).containsKey("n1");
        assertThat(reply).isNotDone();
        commitAll();
        assertThat(reply).isCompleted();
    }

    @Test
    void readersDoNotSeeAPendingWriteEvenOnTheLoop() {
        journal.slow();
        assertThat(freeze("q1", "sale")).isNotDone();

        assertThat(coordinator.stateReader().get().calendar().freezes()).isEmpty();
        assertThat(CompletableFuture.supplyAsync(coordinator.stateReader()::get, loop)
                        .join()
                        .calendar()
                        .freezes())
                .isEmpty();
    }

    @Test
    void aRepeatAndAConflictBothWaitForTheWriteTheySaw() {
        journal.slow();
        var first = freeze("q1", "sale");
        var repeat = freeze("q1", "sale");
        var conflict = freeze("q2", "sale");
        assertThat(journal.undecided()).isEqualTo(1);
        assertThat(List.of(first, repeat, conflict)).noneMatch(CompletableFuture::isDone);

        commitAll();

        assertThat(repeat).isCompletedWithValue(first.join());
        assertRefused(conflict, Refusal.Kind.REFUSED, "FREEZE_EXISTS");
    }

    @Test
    void aRequestIsNotRefusedBecauseOfAWriteThatWasLost() {
        journal.slow();
        var lost = freeze("q1", "sale");
        var second = freeze("q2", "sale");

        journal.dropOldest(new JournalFullException("full"));
        await().until(() -> journal.undecided() == 1);
        commitAll();

        assertRefused(lost, Refusal.Kind.REFUSED, "JOURNAL");
        assertThat(second).isCompleted();
    }

    @Test
    void aWriteBehindALostOneIsNotReportedAsDone() {
        journal.slow();
        var lost = freeze("q1", "sale");
        var behind = freeze("q2", "audit");

        journal.dropOldest(new NotLeaderException("c2"));
        commitAll();

        assertRefused(lost, Refusal.Kind.UNAVAILABLE, "NOT_LEADER");
        assertRefused(behind, Refusal.Kind.UNAVAILABLE, "JOURNAL");
    }

    @Test
    void aTimedOutWriteMayStillCommitAndIsThenAnsweredByItsId() {
        journal.slow();
        var reply = freeze("q1", "sale");

        commitTimeouts.forEach(loop::execute);
        assertRefused(reply, Refusal.Kind.UNAVAILABLE, "JOURNAL");

        commitAll();
        assertThat(freeze("q1", "sale")).isCompleted();
        assertThat(journal.undecided()).isZero();
    }

    @Test
    void theBytesOfAPendingReleaseAreKept() throws Exception {
        Release release = shop.catalogue().release("shop", Version.parse("2.0"));
        String digest = release.artifact().sha256();
        shop.catalogue().remove("q1", "shop", Version.parse("1.0"), "ann").join();
        journal.slow();
        var removed = shop.catalogue().remove("q2", "shop", release.version(), "ann");
        var added = shop.catalogue().add("q3", release);
        drain();

        commitAll();

        assertThat(removed.join().bytesRemoved()).isFalse();
        assertThat(added).isCompleted();
        assertThat(shop.store().find(digest)).isPresent();
    }

    @Test
    void aWindowThatIsMovedClosesBeforeAnyLaterEvent() {
        coordinator.calendar().add("open", window(11), false).join();
        String id = runningRollout(
                UPGRADE.options().with(new WindowBinding("daily", WindowBinding.AtClose.FINISH, new TreeMap<>())));
        journal.slow();
        var moved = coordinator.calendar().add("move", window(18), true);
        var later = coordinator.rollouts().control("pause", id, Event.Control.PAUSE, "ann");
        drain();

        commitAll();

        assertThat(moved).isCompleted();
        assertThat(later.join().admission().code()).isEqualTo(CalendarAdmission.OUTSIDE_WINDOW);
    }

    @Test
    void aHoldLastsUntilItsReleaseIsCommitted() {
        String id = runningRollout(UPGRADE.options());
        coordinator.calendar().holdAll("hold", "incident", "ann").join();
        journal.slow();
        var release = coordinator.calendar().releaseAll("release", "ann");
        drain();
        assertThat(journal.undecided()).as("no admission is proposed behind it").isEqualTo(1);

        commitAll();

        assertThat(release).isCompleted();
        assertThat(coordinator.state().rollout(id).orElseThrow().admission()).isEqualTo(CalendarAdmission.FREE);
    }

    @Test
    void aLeaderWithoutAMajorityDoesNotRejectOnItsOwnState() {
        String id = runningRollout(UPGRADE.options());
        journal.barriersFail(Optional.of(new NotLeaderException("c2")));

        assertRefused(
                coordinator.rollouts().control("retry", id, Event.Control.RETRY, "ann"),
                Refusal.Kind.UNAVAILABLE,
                "NOT_LEADER");
    }

    private static Window window(int hour) {
        return new Window(
                "daily",
                "UTC",
                LocalDateTime.of(2027, 3, 1, hour, 0),
                "FREQ=DAILY",
                List.of(),
                List.of(),
                Duration.ofHours(4),
                Scope.ALL,
                "ann",
                Shop.NOON);
    }

    private String runningRollout(RolloutOptions options) {
        shop.stepsEnd("stage", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        Plan plan = shop.operations()
                .plan("plan", new PlanRequest("chat", UPGRADE.operation(), options, false), "ann")
                .join();
        String id =
                coordinator.rollouts().apply("apply", plan.id(), "ann").join().id();
        await().until(() -> shop.ran("n1.stage.1"));
        return id;
    }

    private CompletableFuture<Freeze> freeze(String requestId, String name) {
        Freeze freeze = new Freeze(name, Shop.NOON, Shop.NOON.plusSeconds(3600), Scope.ALL, "busy", "ann", Shop.NOON);
        CompletableFuture<Freeze> reply = coordinator.calendar().add(requestId, freeze, false);
        drain();
        return reply;
    }

    private void commitAll() {
        while (journal.undecided() > 0) {
            journal.commitOldest();
            drain();
        }
    }

    private void drain() {
        CompletableFuture<Void> marker = CompletableFuture.runAsync(() -> {}, loop);
        await().pollInterval(Duration.ofMillis(1)).until(marker::isDone);
    }

    private static void assertRefused(CompletableFuture<?> reply, Refusal.Kind kind, String code) {
        await().until(reply::isDone);
        assertThatThrownBy(reply::join).cause().isInstanceOfSatisfying(Refusal.class, r -> {
            assertThat(r.kind()).isEqualTo(kind);
            assertThat(r.code()).isEqualTo(code);
        });
    }
}
