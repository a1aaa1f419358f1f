package dev.rota.coordinator.runtime.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.port.Journal.Role;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport.Receipt;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.CoordinatorTest;
import dev.rota.coordinator.runtime.ManualTimers;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.MemoryNotices;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader lets the others know what it could not tell yet. */
class BacklogReplicatorTest {
    private static final Receipt DOWN = new Receipt(false, true, Duration.ZERO, "no connection");

    private final MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
    private final ManualTimers loop = new ManualTimers();
    /** As {@code coordinator: how many notices wait}. */
    private final List<String> shared = new ArrayList<>();

    private final Set<String> deaf = new HashSet<>();
    private Coordinator coordinator;
    private BacklogReplicator sharing;

    @BeforeEach
    void lead() throws Exception {
        coordinator = new Coordinator(
                journal,
                new CoordinatorTest.Relay(),
                new Inventory(List.of()),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                Recipes.load(null),
                new CoordinatorTest.NoLogs(),
                loop::time,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        NotificationTarget pager = new NotificationTarget(
                "pager",
                new NotificationTarget.Run(List.of("false")),
                NotificationTarget.everything(),
                new TreeSet<>(),
                Duration.ofSeconds(1));
        coordinator
                .notifications()
                .deliver(List.of(pager), (target, notice, answer) -> answer.accept(DOWN), new MemoryNotices(), loop);
        coordinator.start();
        members(true);
        sharing = new BacklogReplicator(
                coordinator.notifications(), coordinator.members(), coordinator.clock(), this::share);
    }

    @AfterEach
    void end() {
        coordinator.close();
    }

    private void members(boolean lastConnected) {
        journal.members(List.of(
                new Member("c1", Role.LEADER, true, OptionalLong.empty()),
                new Member("c2", Role.FOLLOWER, true, OptionalLong.empty()),
                new Member("c3", Role.FOLLOWER, lastConnected, OptionalLong.empty())));
    }

    private CompletableFuture<Void> share(String to, NotificationBacklog backlog) {
        shared.add(to + ": " + backlog.waiting().size());
        return deaf.contains(to)
                ? CompletableFuture.failedFuture(new IOException("no answer"))
                : CompletableFuture.completedFuture(null);
    }

    private void announce(String id) {
        journal.receive(new Entry.Announced(id, "", "back at six", loop.time()));
    }

    private List<String> look(Duration later) {
        loop.pass(later);
        shared.clear();
        sharing.replicate();
        return shared;
    }

    @Test
    void theOthersHearOfEveryChangeOnce() {
        assertThat(look(Duration.ZERO)).containsExactly("c2: 0", "c3: 0");
        announce("q1");
        assertThat(look(Duration.ZERO)).containsExactly("c2: 1", "c3: 1");
        assertThat(look(Duration.ZERO)).isEmpty();

        members(false);
        announce("q2");
        assertThat(look(Duration.ZERO)).containsExactly("c2: 2");
        members(true);
        assertThat(look(Duration.ZERO)).containsExactly("c3: 2");
    }

    @Test
    void oneThatDoesNotAnswerIsAskedAgainAfterAWhile() {
        deaf.add("c2");
        look(Duration.ZERO);
        announce("q1");

        assertThat(look(Duration.ofSeconds(29))).containsExactly("c3: 1");
        assertThat(look(Duration.ofSeconds(1))).containsExactly("c2: 1");
    }

    @Test
    void aFollowerSaysNothing() {
        journal.lose("c2");
        announce("q1");

        assertThat(look(Duration.ZERO)).isEmpty();
    }
}
