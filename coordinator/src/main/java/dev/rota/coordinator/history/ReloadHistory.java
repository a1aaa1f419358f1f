package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The modules that reloads have left, according to the committed state. Excludes later manual changes.
 *
 * @param modules by name
 * @param unproven changed modules whose running code is unverified, by node
 * @param at when the cluster's last rollout ended
 * @param changing a rollout is at work, so no difference counts
 */
public record ReloadHistory(
        SortedMap<String, Module> modules,
        SortedMap<String, Unproven> unproven,
        Optional<Instant> at,
        boolean changing) {

    /**
     * A module that reloads have changed.
     *
     * @param runs the digest of the running code by node, where known
     * @param loaded the newest last
     * @param last the last reload that involved it
     */
    public record Module(SortedMap<String, String> runs, List<Loaded> loaded, String last) {
        /** The newest of its versions that one of these nodes runs. */
        public Optional<Loaded> newest(Map<String, String> digests) {
            return loaded.stream()
                    .filter(l -> digests.containsValue(l.digest()))
                    .reduce((a, b) -> b);
        }

        /** The reload that can be completed or rolled back if the nodes run these digests. */
        public String reload(Map<String, String> digests) {
            return newest(digests).map(Loaded::by).orElse(last);
        }
    }

    /** A version of a module, and the last reload that loaded it. */
    public record Loaded(String digest, String by) {}

    /**
     * Modules whose versions differ between nodes.
     *
     * @param reload the id of its rollout; empty if the code was not loaded by Rota
     * @param runs the digest of the running code by module and node, where known
     */
    public record Apart(String reload, SortedMap<String, SortedMap<String, String>> runs) {
        private static final int SHOWN = 5;

        /** Describes the first few differing modules, with nodes and digests. */
        public String sentence() {
            List<String> modules = new ArrayList<>();
            runs.forEach((module, byNode) ->
                    modules.add(module + " (" + ModuleDigests.of(byNode).text() + ")"));
            int more = modules.size() - SHOWN;
            return (reload.isEmpty() ? "" : "since reload " + reload + " ") + "the nodes run different versions of "
                    + String.join(", ", modules.subList(0, Math.min(SHOWN, modules.size())))
                    + (more > 0 ? " and " + more + " more" : "");
        }
    }

    /**
     * Modules whose running code may not match their files.
     *
     * @param reload the id of the rollout that can be completed or rolled back
     * @param phase the last started phase that may have changed them
     * @param since the time of that phase
     */
    public record Unproven(List<String> modules, String reload, Phase phase, Instant since) {}

    public ReloadHistory {
        modules = ImmutableSorted.copyOf(modules);
        unproven = ImmutableSorted.copyOf(unproven);
    }

    /** Derives a cluster's reload history. */
    public static ReloadHistory of(CoordinatorState s, String cluster) {
        Reading reading = new Reading();
        s.rolloutsOf(cluster).forEach(reading::read);
        return reading.left();
    }

    /** The modules that rollouts have left different between nodes, by the reload that can be completed or rolled back. */
    public List<Apart> apart() {
        SortedMap<String, SortedMap<String, SortedMap<String, String>>> apart = new TreeMap<>();
        modules.forEach((name, m) -> {
            if (!changing && ModuleDigests.of(m.runs()).differ()) {
                apart.computeIfAbsent(m.reload(m.runs()), x -> new TreeMap<>()).put(name, m.runs());
            }
        });
        return apart.entrySet().stream()
                .map(e -> new Apart(e.getKey(), e.getValue()))
                .toList();
    }

    /**
     * The modules to name when a reload is repeated, so that no later fix is reverted. Empty if that is all of them, or none.
     */
    public List<String> unreplaced(RolloutState reload) {
        Reload done = reload.plan().reload().orElseThrow();
        List<String> names = done.changes().values().stream()
                .flatMap(List::stream)
                .filter(c -> Optional.ofNullable(modules.get(c.name()))
                        .flatMap(m -> m.newest(m.runs()))
                        .filter(newest -> !newest.digest().equals(c.after())
                                && !newest.digest().equals(c.before())
                                && !newest.by().equals(reload.id()))
                        .isEmpty())
                .map(Reload.Change::name)
                .distinct()
                .sorted()
                .toList();
        return names.equals(done.names()) ? List.of() : names;
    }

    /** The reloads that an operator may still complete or roll back. */
    public SortedSet<String> open() {
        SortedSet<String> open = new TreeSet<>();
        apart().forEach(a -> open.add(a.reload()));
        unproven.values().forEach(u -> open.add(u.reload()));
        return open;
    }

    /** A module as the rollouts read so far have left it. */
    private static final class Tracked {
        private final SortedMap<String, String> runs = new TreeMap<>();
        /** By digest; the newest last. */
        private final List<Loaded> loaded = new ArrayList<>();

        private String last = "";
    }

    private static final class Reading {
        private final SortedMap<String, Tracked> modules = new TreeMap<>();
        private final SortedMap<String, Unproven> unproven = new TreeMap<>();
        private Optional<Instant> at = Optional.empty();
        private boolean inProgress;

        void read(RolloutState r) {
            at = r.status().endedAt().or(() -> at);
            inProgress |= !r.status().ended() && !ClusterQueue.waitsToBegin(r);
            if (modules.isEmpty() && r.plan().reload().isEmpty()) {
                return;
            }
            Optional<Reload> reload = r.plan().reload();
            if (reload.isPresent()) {
                reload.get().changes().forEach((node, changes) -> read(r, node, changes));
                readUnselected(r, reload.get());
            } else if (r.plan().operation().restartsInPlace()) {
                r.facts().verified().stream()
                        .filter(node -> !r.plan().reloads(node))
                        .forEach(unproven::remove);
            } else {
                SortedMap<String, Version> left = RolloutHistory.left(r);
                r.plan().members().stream()
                        .filter(m -> !m.version().equals(left.get(m.node())))
                        .forEach(m -> forget(m.node()));
            }
        }

        /** A node that was left out is presumed to run what the others ran before, until its agent is asked. */
        private void readUnselected(RolloutState r, Reload reload) {
            for (Plan.Member member : r.plan().members()) {
                if (r.plan().rollbackOf().isEmpty()
                        && !r.plan().options().selection().includes(member.node())) {
                    reload.changes().values().stream()
                            .flatMap(List::stream)
                            .filter(c -> !c.before().isEmpty())
                            .forEach(c -> modules.computeIfAbsent(c.name(), x -> new Tracked())
                                    .runs
                                    .putIfAbsent(member.node(), c.before()));
                }
            }
        }

        /** Forgets a node's modules, because installing another release replaces their files. */
        private void forget(String node) {
            modules.values().forEach(m -> m.runs.remove(node));
            unproven.remove(node);
        }

        private void read(RolloutState r, String node, List<Reload.Change> changes) {
            boolean touched = ReloadRules.CHANGES.stream().anyMatch(p -> r.attempts(node, p) > 0);
            boolean proven = r.facts().verified().contains(node);
            String of = r.plan().rollbackOf().orElse(r.id());
            if (touched && !proven) {
                unproven.put(node, unproven(r, node, changes, of));
            } else if (touched) {
                unproven.remove(node);
            }
            for (Reload.Change c : changes) {
                Tracked m = modules.computeIfAbsent(c.name(), x -> new Tracked());
                String runs = !touched ? c.before() : proven ? runs(r, node, c) : "";
                m.runs.remove(node);
                if (!runs.isEmpty()) {
                    m.runs.put(node, runs);
                }
                if (touched) {
                    m.last = of;
                }
                if (touched && r.plan().rollbackOf().isEmpty()) {
                    m.loaded.removeIf(l -> l.digest().equals(c.after()));
                    m.loaded.add(new Loaded(c.after(), of));
                }
            }
        }

        /** The digest that the node reported, or else the planned one. */
        private static String runs(RolloutState r, String node, Reload.Change c) {
            boolean back = r.rollbacks().containsKey(node);
            return r.history().stream()
                    .filter(h -> h.node().equals(node)
                            && h.phase() == Phase.VERIFY
                            && h.back() == back
                            && h.outcome() == StepReport.Outcome.DONE)
                    .flatMap(h -> Optional.ofNullable(h.facts().get("module." + c.name() + ".after")).stream())
                    .reduce((a, b) -> b)
                    .orElse(back ? c.before() : c.after());
        }

        private static Unproven unproven(RolloutState r, String node, List<Reload.Change> changes, String of) {
            List<String> names = changes.stream().map(Reload.Change::name).toList();
            if (r.node(node) instanceof NodeState.Working w && ReloadRules.CHANGES.contains(w.phase())) {
                return new Unproven(names, of, w.phase(), w.since());
            }
            return r.history().stream()
                    .filter(h -> h.node().equals(node) && h.gate().isEmpty() && ReloadRules.CHANGES.contains(h.phase()))
                    .reduce((a, b) -> b)
                    .map(h -> new Unproven(names, of, h.phase(), h.finishedAt()))
                    .orElseGet(() -> new Unproven(names, of, Phase.INSTALL, r.startedAt()));
        }

        ReloadHistory left() {
            SortedMap<String, Module> changed = new TreeMap<>();
            modules.forEach((name, m) -> {
                if (!m.last.isEmpty()) {
                    changed.put(name, new Module(m.runs, m.loaded, m.last));
                }
            });
            return new ReloadHistory(changed, unproven, at, inProgress);
        }
    }
}
