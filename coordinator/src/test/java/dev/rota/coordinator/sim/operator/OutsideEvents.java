package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.sim.Agent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Changes that are made without Rota. An event does nothing where no observer could notice it: if it would undo another change unseen,
 * or race with a step on the same data.
 */
final class OutsideEvents {
    /** Long enough for an election, and for the agents to reconnect. */
    private static final int RESTART_MS = 25_000;

    private final OperatorWorld world;
    private final Shop shop;
    private final BooleanSupplier examine;
    private final Map<String, Snapshot> snapshots = new TreeMap<>();
    private Optional<Runnable> journal = Optional.empty();
    private boolean unseen;

    private record Snapshot(Server machine, Server copy, Runnable agent, long steps) {}

    /** {@code examine} lets Rota look at the cluster, and tells whether it could. */
    OutsideEvents(OperatorWorld world, BooleanSupplier examine) {
        this.examine = examine;
        this.world = world;
        this.shop = world.shop();
    }

    /** Returns false if the line is no outside event. */
    boolean run(Arguments a) {
        switch (a.at(0)) {
            case "snapshot" -> snapshot();
            case "revert" -> revert(hosts(a.at(1)), a.has("with-store"));
            case "install" -> install(hosts(a.at(1)), ShopSteps.release(a.at(2)), a.has("migrate"));
            case "partition" ->
                partition(a.list("partition").stream()
                        .flatMap(name -> hosts(name).stream())
                        .toList());
            case "empty" -> hosts(a.at(1)).forEach(this::empty);
            case "wipe" -> hosts(a.at(1)).forEach(this::wipe);
            case "reboot" -> reboot(hosts(a.at(1)));
            case "clock" -> world.stepClock(Duration.ofSeconds(a.number("clock")));
            case "back-up-coordinator" -> backUpCoordinator();
            case "restore-coordinator" -> restoreCoordinator();
            default -> {
                return false;
            }
        }
        world.trace(shop::toString);
        return true;
    }

    private List<Server> hosts(String name) {
        return shop.servers().stream()
                .filter(s -> !s.destroyed && (name.equals("all") || s.name.equals(name)))
                .toList();
    }

    private void snapshot() {
        if (quiet()) {
            hosts("all")
                    .forEach(s -> snapshots.put(
                            s.name,
                            new Snapshot(s, s.copy(), world.agent(s.name).snapshot(), steps(s))));
        }
    }

    /** How many steps the journal knows that a host has completed. */
    private long steps(Server s) {
        return world.committed().inOrder().stream()
                .flatMap(r -> r.history().stream())
                .filter(step -> step.gate().isEmpty()
                        && step.executor().equals(s.name)
                        && step.outcome() == StepReport.Outcome.DONE)
                .count();
    }

    private boolean noticeable(Snapshot snapshot) {
        return steps(snapshot.machine()) > snapshot.steps()
                || snapshot.machine().installed != snapshot.copy().installed;
    }

    private void revert(List<Server> hosts, boolean withStore) {
        List<Snapshot> chosen = snapshots.values().stream()
                .filter(s -> hosts.contains(s.machine()))
                .toList();
        if (chosen.isEmpty()
                || !previousWasSeen()
                || (chosen.size() < shop.servers().size() && !clearOfSteps(hosts, withStore))) {
            return;
        }
        boolean allNoticed =
                chosen.size() == shop.servers().size() && chosen.stream().anyMatch(this::noticeable);
        chosen.forEach(snapshot -> powerOff(snapshot.machine()));
        for (Snapshot snapshot : chosen) {
            Server s = snapshot.machine();
            if ((allNoticed || noticeable(snapshot)) && (withStore || !shop.has(Trait.SHARED))) {
                s.store.replaceWith(snapshot.copy().store);
                s.store.changedOutside = true;
            }
            if (!noticeable(snapshot)) {
                world.steps().reverted(s.name);
            }
            s.returnTo(snapshot.copy());
            snapshot.agent().run();
        }
        changed();
        chosen.forEach(snapshot -> boot(snapshot.machine()));
    }

    /** Installs a release as a package manager does. Like many products, it runs even if its migration is missing. */
    private void install(List<Server> hosts, int release, boolean migrate) {
        if (!previousWasSeen() || !clearOfSteps(hosts, migrate || !shop.has(Trait.MIGRATE))) {
            return;
        }
        List<Server> changing = hosts.stream()
                .filter(s -> s.installed != release && s.store.usable())
                .toList();
        for (Server s : changing) {
            shop.stop(s);
            s.disturbed = true;
            s.installed = release;
            if (migrate && shop.has(Trait.MIGRATE) && s.store.floor <= release) {
                s.store.revertTo(release);
                s.store.migratedIn = "a manual upgrade";
                s.store.changedOutside = true;
            }
        }
        changed();
        for (Server s : changing) {
            if (shop.startObstacle(s).isEmpty()) {
                shop.start(s);
            } else if (s.store.unfinished == 0
                    && s.store.version < release
                    && shop.has(Trait.MIGRATE)
                    && !shop.has(Trait.FULL_STOP)) {
                s.running = release;
                s.unmigrated = release;
                shop.replicate(s);
            }
        }
    }

    /** The network has failed for a while, and the sides do not find each other again. */
    private void partition(List<Server> side) {
        if (previousWasSeen() && quiet() && shop.allServe()) {
            shop.partition(side);
            shop.servers().forEach(s -> s.disturbed = true);
            changed();
        }
    }

    /** Somebody deletes the node's data, and starts it again. */
    private void empty(Server s) {
        if (previousWasSeen() && quiet() && shop.donor(s.name).isPresent()) {
            shop.stop(s);
            s.disturbed = true;
            shop.empty(s);
            shop.start(s);
            changed();
        }
    }

    /** The same, even if no other node has the data. Its users notice. */
    private void wipe(Server s) {
        if (previousWasSeen() && quiet()) {
            s.disturbed = true;
            s.wiped = true;
            shop.empty(s);
            changed();
        }
    }

    private void reboot(List<Server> hosts) {
        if (clearOfSteps(hosts, false)) {
            hosts.forEach(this::powerOff);
            hosts.forEach(this::boot);
        }
    }

    private void backUpCoordinator() {
        if (quiet()) {
            journal = Optional.of(world.backUp());
        }
    }

    private void restoreCoordinator() {
        if (journal.isPresent() && previousWasSeen() && quiet()) {
            journal.get().run();
            shop.servers().forEach(s -> s.store.changedOutside = true);
            // The runbook has the operator check the balancer, which no agent reports.
            shop.servers().forEach(s -> s.drained &= world.active().isPresent());
            snapshots.clear();
            changed();
            world.sleep(RESTART_MS);
        }
    }

    /** Something has happened that a restored coordinator could not learn from the agents. */
    void outdateJournalBackup() {
        journal = Optional.empty();
    }

    private void powerOff(Server s) {
        world.agent(s.name).powerOff();
        shop.stop(s);
        s.disturbed = true;
    }

    private void boot(Server s) {
        s.bootedMs = world.schedule().nowMs();
        if (shop.startObstacle(s).isEmpty()) {
            shop.start(s);
        }
        world.agent(s.name).start();
    }

    /** A node whose data has changed beyond its release's reach crashes. */
    private void changed() {
        for (Server s : shop.running()) {
            if (s.store.changedOutside && shop.startObstacle(s).isPresent()) {
                shop.stop(s);
                s.disturbed = true;
            }
        }
        unseen = true;
        outdateJournalBackup();
        shop.takeLostWrites();
        world.changedOutside();
    }

    private boolean previousWasSeen() {
        if (unseen && world.active().isEmpty() && world.agents().stream().allMatch(Agent::up)) {
            unseen = !examine.getAsBoolean();
        }
        return !unseen;
    }

    /** A soft rollout may keep moving while other nodes change. Otherwise the change waits until the rollout stands still. */
    private boolean clearOfSteps(List<Server> hosts, boolean changesStore) {
        boolean elsewhere = world.active()
                .filter(r -> r.hop().mode() == Mode.SOFT && !(changesStore && shop.has(Trait.SHARED)))
                .filter(r ->
                        r.rollbacks().isEmpty() && !r.facts().outOfService().isEmpty())
                .flatMap(RolloutState::currentBatch)
                .filter(batch -> hosts.stream().allMatch(s -> batch.lane(s.name).isEmpty()))
                .isPresent();
        return elsewhere || quiet();
    }

    private boolean quiet() {
        world.settle();
        return !world.moving() && world.agents().stream().noneMatch(Agent::busy);
    }
}
