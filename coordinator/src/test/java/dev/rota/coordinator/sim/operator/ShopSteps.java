package dev.rota.coordinator.sim.operator;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.sim.Breach;
import dev.rota.internal.ClientFacts;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the recipe's phases do to the {@link Shop}, and the rules that a step can break. */
final class ShopSteps {

    /** The agents' setting {@code backups.keep}. The smallest value makes every clean-up count. */
    private static final int KEEP_BACKUPS = 1;

    final WriteOracle writes;

    private final Shop shop;
    private final Set<StepKey> reverted = new HashSet<>();
    private final Predicate<String> fullStop;
    private final Predicate<String> lossAccepted;
    private final Map<StepKey, RunStep> begun = new HashMap<>();
    /** The last upgrade that installed something, while it can be rolled back. */
    private String lastUpgrade = "";
    /** The release that an upgrade has started and nobody has finalized, or 0. */
    private int unfinalized;

    private boolean waived;
    private boolean finalizedManually;

    private int backups;

    /** The backups that a check has read, each as ROLLOUT/SHA256. */
    private final Set<String> read = new HashSet<>();

    /** The predicates take the id of a rollout: whether it is in a full stop, and whether the operator gave {@code --accept-loss}. */
    ShopSteps(Shop shop, Predicate<String> fullStop, Predicate<String> lossAccepted) {
        this.shop = shop;
        this.writes = new WriteOracle(shop);
        this.fullStop = fullStop;
        this.lossAccepted = lossAccepted;
    }

    static int release(String version) {
        return Integer.parseInt(version.split("\\D", -1)[0]);
    }

    /** A revert that leaves no trace undoes a step in progress, which then runs again. */
    void reverted(String node) {
        reverted.addAll(
                begun.keySet().stream().filter(key -> key.node().equals(node)).toList());
    }

    void begins(RunStep order) {
        StepKey key = StepCodec.key(order.getId());
        if (begun.put(key, order) != null && !reverted.remove(key)) {
            throw new Breach("an attempt runs twice", key.toString());
        }
    }

    /** Returns the error, or an empty string. */
    String perform(RunStep order) {
        shop.write();
        Step step = new Step(order);
        if (order.getModules()) {
            if (step.phase == Phase.RELOAD) {
                step.server.moduleLoaded = !order.getBack();
            }
            return "";
        } else if (order.getRecipe().equals(Recipes.SYSTEM)) {
            return "";
        } else if (!order.getBackupSha256().isEmpty() && step.backup().isEmpty()) {
            return "the backup is missing";
        }
        List<String> needed = new ArrayList<>(order.getLaterBackupsMap().values());
        needed.add(order.getBackupSha256());
        if (needed.stream().anyMatch(step.server.damaged::contains)) {
            needed.stream().filter(step.server.damaged::contains).forEach(step.server.foundDamaged::add);
            return "the backup is damaged";
        } else if (step.phase == Phase.CHECK) {
            needed.forEach(sha256 -> read.add(step.rollout + "/" + sha256));
        }
        if (!step.server.files.admit(order, step.phase, step.to)) {
            return "the configuration is invalid";
        }
        String error = step.perform();
        if (error.isEmpty() && order.getPruneBackups()) {
            step.cleanUp();
        }
        writes.check(step.rollout, lossAccepted.test(step.rollout), step.restores(), step.toString());
        return error;
    }

    void breaksOff(RunStep order) {
        Step step = new Step(order);
        Store data = step.server.store;
        if (step.phase == Phase.MIGRATE
                && data.usable()
                && (order.getBack() ? data.version > step.to : data.version < step.to)) {
            step.checkMigration();
            data.unfinished = Math.max(data.version, step.to);
        } else if (step.phase == Phase.RESTORE
                && step.backup().flatMap(Server.Backup::data).isPresent()) {
            data.unfinished = Store.HALF_RESTORED;
        } else if (step.phase == Phase.INSTALL && step.upgrades()) {
            lastUpgrade = step.rollout;
        }
    }

    /** Adds the facts of a step that has ended. */
    StepResult ends(RunStep order, StepResult result) {
        if (shop.server(order.getValuesOrThrow(Values.NODE_NAME)).isEmpty()) {
            return result;
        }
        Step step = new Step(order);
        boolean countsAsClosed = step.server.drained || writes.plant == WriteOracle.Plant.OPEN_BEFORE_CHECKS;
        if (step.phase == Phase.START && shop.has(Trait.COMPOSE) && countsAsClosed) {
            return result.toBuilder().putFacts(ClientFacts.CLOSED, "yes").build();
        }
        if (result.getOutcome() != StepOutcome.STEP_OUTCOME_DONE) {
            return result;
        }
        if (step.phase == Phase.MIGRATE && step.upgrades()) {
            step.server.store.migratedIn = step.rollout;
        }
        if (step.closes()) {
            return result.toBuilder().putFacts(ClientFacts.CLOSED, "yes").build();
        }
        return step.phase != Phase.BACKUP
                ? result
                : result.toBuilder()
                        .putFacts("backup.sha256", step.backup().orElseThrow().sha256())
                        .putFacts("backup.verified", "true")
                        .build();
    }

    /** Rota has said that it does not know how a migration of this rollout ended, so the operator may repeat it. */
    void doubtMigrations(String rollout) {
        shop.servers().stream().filter(s -> s.store.migratedIn.equals(rollout)).forEach(s -> s.store.migratedIn = "");
    }

    /** The same for a migration in a downgrade, which undoes that of an earlier rollout. */
    void doubtDowngrade(String node) {
        shop.server(node).ifPresent(s -> s.store.migratedIn = "");
    }

    /** The operator completes a migration that an agent began. Returns false if none did. */
    boolean migrateManually(StepKey key) {
        Optional<RunStep> order = Optional.ofNullable(begun.get(key));
        doubtMigrations(key.rolloutId());
        order.map(Step::new).ifPresent(step -> {
            shop.stop(step.server);
            step.server.store.migratedIn = "";
            step.migrate();
        });
        return order.isPresent();
    }

    /** Whoever changes releases without Rota also decides about their finalization and their backups. */
    void changedOutside() {
        begun.keySet().removeIf(key -> key.phase() == Phase.STAGE);
        unfinalized = 0;
        lastUpgrade = "";
        writes.forget();
    }

    /** The operator has used {@code --no-backup}. */
    void waiveBackups() {
        waived = true;
    }

    /** The operator has declared that they finalize manually. */
    void finalizeManually() {
        unfinalized = 0;
        finalizedManually = true;
    }

    boolean wasFinalizedManually() {
        return finalizedManually;
    }

    private final class Step {
        private final RunStep order;
        private final Phase phase;
        private final String rollout;
        private final Server server;
        private final int from;
        private final int to;

        Step(RunStep order) {
            StepKey key = StepCodec.key(order.getId());
            this.order = order;
            this.phase = key.phase();
            this.rollout = key.rolloutId();
            // A command can outlive the removal of its node.
            this.server = shop.server(order.getValuesOrThrow(Values.NODE_NAME))
                    .orElseGet(() -> new Server(key.node(), 1, new Store(1)));
            this.from = release(order.getValuesOrThrow(Values.RELEASE_PREVIOUS));
            this.to = release(order.getValuesOrThrow(Values.RELEASE_VERSION));
        }

        boolean upgrades() {
            return !order.getBack() && to > from;
        }

        /** Whether its hop restores backups. */
        boolean restores() {
            return !order.getValuesOrDefault(Values.HOP_RESTORE, "").isEmpty();
        }

        /** Whether the release that it installs starts closed to clients. */
        boolean closes() {
            return phase == Phase.INSTALL && shop.has(Trait.COMPOSE) && !shop.has(Trait.STARTS_OPEN) && upgrades();
        }

        String perform() {
            if (phase == Phase.LEAVE || phase == Phase.STOP) {
                writes.takesNodeDown(rollout);
                server.drained |= restores() && writes.plant == WriteOracle.Plant.CLOSES_NODE_BY_NODE;
            } else if (phase == Phase.START && upgrades()) {
                writes.newReleaseStarts(hop());
            }
            switch (phase) {
                case BACKUP -> {
                    if (shop.has(Trait.OVERWRITES) && !shop.has(Trait.STOPPED_BACKUP) && !server.runs()) {
                        return "the product does not run";
                    }
                    if (order.getValuesOrDefault(Values.HOP_BACKUP, "").equals(Values.STOPPED_BACKUP)) {
                        stop();
                    }
                    backUp();
                }
                case DRAIN -> {
                    if (!restores() || writes.plant != WriteOracle.Plant.CLOSES_NODE_BY_NODE) {
                        shop.drain(server);
                    }
                }
                case VERIFY -> server.drained &= !shop.has(Trait.COMPOSE);
                case UNDRAIN -> server.drained = false;
                case LEAVE -> {
                    shop.detach(server);
                    server.store.erase();
                }
                case STOP -> stop();
                case RELOAD -> reload();
                case INSTALL -> install();
                case MIGRATE -> migrate();
                case RESTORE -> {
                    return restore();
                }
                case START -> {
                    if (shop.has(Trait.SHRINK)
                            && order.getBack()
                            && !server.runs()
                            && shop.donor(server.name)
                                    .filter(d -> d.group != server.group)
                                    .isPresent()) {
                        // A recipe that shrinks must start a node that the cluster does not list without its old data.
                        server.store.erase();
                    }
                    if (shop.rejectsData(server)) {
                        return "the data is too new";
                    }
                    if (from == to && server.unmigrated == to && server.store.version < to) {
                        server.running = to;
                        shop.replicate(server);
                    }
                    shop.start(server);
                    shop.running().stream()
                            .filter(s -> s.fragile && s.brokenIn.isEmpty())
                            .forEach(s -> s.brokenIn = rollout);
                    unfinalized = upgrades() && shop.has(Trait.FINALIZE) && server.store.floor < to ? to : unfinalized;
                }
                case JOIN -> {
                    Optional<Server> peer = shop.server(order.getValuesOrDefault(Values.PEER_NAME, ""))
                            .filter(Server::runs);
                    if (peer.isEmpty() || !server.runs()) {
                        return "cannot join";
                    }
                    if (peer.get().wiped && peer.get().store.empty) {
                        throw new Breach("a node joins a peer that has lost its data", toString());
                    }
                    shop.join(server, peer.get());
                }
                case FINALIZE -> {
                    return finalizeRelease();
                }
                case CLEANUP -> cleanUp();
                case COPY -> {
                    if (order.getCopy().getHopsMap().keySet().stream().noneMatch(hop -> hop.startsWith(rollout + "."))
                            && from == to
                            && !server.store.empty
                            && server.store.usable()
                            && server.backups.stream().anyMatch(b -> b.rollout().equals(rollout))) {
                        throw new Breach("a new backup is not copied", toString());
                    }
                }
                default -> {}
            }
            return "";
        }

        private void reload() {
            if (server.runs()) {
                server.files.loaded = server.files.disk;
                if (!server.files.loaded.starts()) {
                    shop.stop(server);
                }
            } else if (order.getLastGood()) {
                shop.start(server);
            }
        }

        private String hop() {
            return order.getBackupHop().isEmpty() ? order.getValuesOrThrow(Values.HOP_ID) : order.getBackupHop();
        }

        Optional<Server.Backup> backup() {
            return server.backups.stream()
                    .filter(b -> b.hop().equals(hop()))
                    .filter(b -> order.getBackupSha256().isEmpty() || b.sha256().equals(order.getBackupSha256()))
                    .findFirst();
        }

        private void backUp() {
            boolean dumps = !shop.has(Trait.SHARED)
                    || !order.getValuesOrDefault(Values.BACKUP_SHARED, "").isEmpty();
            Optional<Store> data = backup().filter(earlier -> writes.plant == WriteOracle.Plant.NO_FINAL_BACKUP)
                    .map(Server.Backup::data)
                    .orElseGet(() -> dumps ? Optional.of(server.store.copy()) : Optional.empty());
            Server.Backup made = new Server.Backup(rollout, hop(), "%064x".formatted(++backups), from, data);
            server.backups.removeIf(b -> b.hop().equals(hop()));
            server.backups.add(made);
            if (upgrades() && fullStop.test(rollout) && !shop.has(Trait.NO_UNDRAIN)) {
                writes.backedUpInFullStop(server, made);
            }
        }

        /** The agent also does this before {@code install}, {@code migrate} and {@code restore} if the product runs. */
        private void stop() {
            if (server.runs() && !server.drained && !server.store.empty && !shop.has(Trait.COMPOSE)) {
                throw new Breach(
                        server.name.equals(shop.master(server))
                                ? "a serving master is stopped undrained"
                                : "a serving node is stopped undrained",
                        toString());
            }
            shop.stop(server);
        }

        private void install() {
            stop();
            if (upgrades() && unfinalized == from) {
                throw new Breach("a pending finalize is dropped", toString());
            }
            lastUpgrade = upgrades() ? rollout : order.getBack() && to != from ? "" : lastUpgrade;
            server.moduleLoaded &= !shop.has(Trait.HOT_FIXES) || server.installed == to;
            server.installed = to;
            if (shop.has(Trait.COMPOSE)) {
                server.drained = closes() && writes.plant != WriteOracle.Plant.OPEN_BEFORE_CHECKS;
            }
            if (upgrades() && order.hasArtifact()) {
                server.artifacts.put(to, order.getArtifact().getSha256());
            }
            if (shop.servers().stream().noneMatch(s -> s.installed == unfinalized)) {
                unfinalized = 0;
            }
        }

        private void migrate() {
            stop();
            Store data = server.store;
            if (data.empty || (!order.getBack() && to <= from)) {
                // A recipe whose migration succeeds in a downgrade must let the next upgrade run it again.
                data.migratedIn = to < from ? "" : data.migratedIn;
                return;
            }
            boolean done = data.unfinished == 0 && (order.getBack() ? data.version <= to : data.version >= to);
            // A shared migration without `once` runs on every node, so its recipe promises that it can be repeated.
            boolean repeatable = order.getBack() || (shop.has(Trait.SHARED) && !shop.has(Trait.ONCE));
            if (done && !repeatable && !data.migratedIn.isEmpty()) {
                throw new Breach("a completed migration is repeated", this + ", first in " + data.migratedIn);
            } else if (!done) {
                checkMigration();
                data.version = to;
                data.unfinished = 0;
                data.migratedIn = "";
            }
        }

        void checkMigration() {
            Store data = server.store;
            List<Server> users = shop.running().stream()
                    .filter(s -> s != server && s.store == data)
                    .toList();
            if (data.unfinished == Store.HALF_RESTORED
                    || (!order.getBack() && data.unfinished != 0 && data.unfinished != to)) {
                throw new Breach("a migration runs on data that something else left half changed", toString());
            } else if (!order.getBack() && data.version < from) {
                throw new Breach("a migration is skipped", toString());
            } else if (upgrades()
                    && data.version > from
                    && !data.migratedIn.isEmpty()
                    && (shop.has(Trait.ONCE) || !shop.has(Trait.SHARED))) {
                throw new Breach("a migration starts before the data's version", toString());
            } else if (order.getBack() && users.stream().anyMatch(s -> s.running > to)) {
                throw new Breach("shared data is reverted under a newer node", toString());
            } else if (!order.getBack()
                    && users.stream().anyMatch(s -> s.running < to)
                    && (shop.has(Trait.FULL_STOP) || fullStop.test(rollout))) {
                throw new Breach("a full stop migrates shared data under an old node", toString());
            }
        }

        private String restore() {
            stop();
            Optional<Server.Backup> backup = backup();
            backup.flatMap(Server.Backup::data).ifPresent(data -> {
                if (shop.running().stream().anyMatch(s -> s.store == server.store)) {
                    throw new Breach("shared data is restored under a running node", toString());
                }
                checkGuards(backup.get());
                if (!order.getDiscardReplaced() && !shop.has(Trait.OVERWRITES)) {
                    server.keepReplaced(order);
                }
                if (to < from) {
                    writes.rollsBackTo(rollout, backup.get());
                }
                server.store.replaceWith(data);
                if (shop.has(Trait.JOIN)) {
                    shop.detach(server);
                }
            });
            return backup.isEmpty() ? "the backup is missing" : "";
        }

        private void checkGuards(Server.Backup restored) {
            if (!read.contains(rollout + "/" + restored.sha256())) {
                throw new Breach("a backup is restored that no check has read", toString());
            }
            boolean saved = shop.servers().stream()
                    .filter(s -> s.store == server.store)
                    .flatMap(s -> s.backups.stream())
                    .anyMatch(b -> b.hop().equals(order.getValuesOrThrow(Values.HOP_ID))
                            && b.data().isPresent());
            if (order.getDiscardReplaced() && !waived) {
                throw new Breach("replaced data is discarded without --no-backup", toString());
            } else if (shop.has(Trait.OVERWRITES) && !saved && !waived) {
                throw new Breach("a restore overwrites data of which there is no backup", toString());
            }
        }

        private String finalizeRelease() {
            if (shop.servers().stream().anyMatch(s -> s.installed != to)) {
                throw new Breach("a release is finalized that not every node has", toString());
            } else if (!server.runs()) {
                return "the product does not run";
            }
            shop.servers().forEach(s -> s.store.floor = to);
            unfinalized = 0;
            lastUpgrade = "";
            return "";
        }

        private void cleanUp() {
            List<Server.Backup> old = server.backups.subList(0, Math.max(0, server.backups.size() - KEEP_BACKUPS));
            old.removeIf(b -> {
                boolean deleted = !b.rollout().equals(rollout)
                        && !order.getKeepBackupsList().contains(b.rollout());
                boolean needed = b.rollout().equals(lastUpgrade)
                        && b.data().isPresent()
                        && shop.has(Trait.RESTORE)
                        && !shop.readsNewerData()
                        && server.store.version > b.release();
                if (deleted && needed) {
                    throw new Breach(
                            "a clean-up deletes the backup for the next rollback", this + " deletes " + b.hop());
                }
                return deleted;
            });
        }

        @Override
        public String toString() {
            return StepCodec.key(order.getId()) + " from " + from + " to " + to;
        }
    }
}
