package dev.rota.coordinator.sim;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.doctor.Repairs;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.planning.RolloutCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The process of one coordinator: it dies and comes back, it is stopped and goes on. */
final class Host {
    private final Site site;
    private final Member member;
    private final HostLinks links;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final List<Runnable> unsent = new ArrayList<>();
    private Coordinator coordinator;
    private int life;

    Host(Site site, Member member) {
        this.site = site;
        this.member = member;
        this.links = new HostLinks(site, this);
        this.coordinator = create();
    }

    private Coordinator create() {
        int mine = life;
        ClusterConfig.Settings settings = site.settings(task -> run(mine, task));
        Coordinator created = new Coordinator(
                new SimJournal(site.cluster(), member, site.schedule(), new Life(mine)),
                links,
                settings.inventory(),
                new CoordinatorAddresses(member.name, site.addresses()),
                settings.recipes(),
                new NoLogs(),
                site.clock(),
                cause -> {
                    throw new Breach("journal", "halted: " + cause);
                },
                settings.outside(),
                new VirtualLoop(site.schedule(), task -> run(mine, task)),
                site.ledger());
        var unused = created.handover().onLoss(() -> {
            site.trace(() -> name() + " does not lead any more");
            links.endAll();
        });
        return created;
    }

    /** What the journal of one life sees of the process. */
    private final class Life implements SimJournal.Surroundings {
        private final int mine;

        Life(int mine) {
            this.mine = mine;
        }

        @Override
        public long append(byte[] entry) throws JournalException {
            return site.nemesis().append(Host.this, entry);
        }

        @Override
        public void later(long ms, Runnable task) {
            site.schedule().in(ms, () -> run(mine, task));
        }
    }

    /** A new life begins: what is on disk is replayed. */
    void boot() {
        life++;
        member.up = true;
        coordinator = create();
        try {
            coordinator.start();
        } catch (JournalException e) {
            throw new IllegalStateException(e);
        }
        site.booted(coordinator, life > 1 && member.delivered == site.committedIndex());
    }

    /** Everything that is not on disk is gone. */
    void crash(long forMs) {
        if (!member.up) {
            return;
        }
        site.trace(() -> name() + " crashes for " + forMs);
        member.dies();
        life++;
        waiting.clear();
        unsent.clear();
        links.hostDied();
        site.cluster().changed();
        site.schedule().in(forMs, () -> {
            boot();
            site.trace(() -> name() + " is back at " + member.committed);
            site.cluster().changed();
        });
    }

    /** The process is stopped in the middle of what it does; what it sends in this task leaves it when it goes on. */
    void freeze(long forMs) {
        if (!member.up || member.frozen) {
            return;
        }
        site.trace(() -> name() + " stops for " + forMs);
        member.frozen = true;
        links.silent();
        site.cluster().changed();
        int mine = life;
        site.schedule().in(forMs, () -> {
            if (mine == life) {
                thaw();
            }
        });
    }

    /** The others are heard a little later; until then a leader thinks that it still is one. */
    private void thaw() {
        site.trace(() -> name() + " goes on" + (member.leads ? ", it leads, it thinks" : ""));
        member.frozen = false;
        site.cluster().isolate(member, 50 + site.schedule().random(3_000));
        List.copyOf(unsent).forEach(Runnable::run);
        unsent.clear();
        drain();
    }

    /** What is sent while the process is stopped. */
    void unsent(Runnable send) {
        unsent.add(send);
    }

    /** Something reaches the process in that life. */
    void run(int inLife, Runnable task) {
        if (inLife == life && member.up) {
            waiting.add(task);
            drain();
        }
    }

    private void drain() {
        while (member.up && !member.frozen && !waiting.isEmpty()) {
            try {
                waiting.remove().run();
            } catch (Crash e) {
                crash(500 + site.schedule().random(30_000));
            }
        }
    }

    String name() {
        return member.name;
    }

    Member member() {
        return member;
    }

    int life() {
        return life;
    }

    boolean up() {
        return member.up;
    }

    boolean frozen() {
        return member.frozen;
    }

    HostLinks links() {
        return links;
    }

    Coordinator coordinator() {
        return coordinator;
    }

    RolloutCommands operations() {
        return coordinator.rollouts();
    }

    /** Makes a plan and applies it. */
    CompletableFuture<RolloutState> planAndApply(PlanRequest request) {
        return coordinator
                .newOperations(new MemoryArtifacts(), product -> NoteSource.NONE, Runnable::run)
                .plan("", request, "ann")
                .thenCompose(plan -> operations().apply("", plan.id(), "ann"));
    }

    Repairs repairs() {
        return coordinator.repairs();
    }

    CoordinatorState state() {
        return coordinator.state();
    }
}
