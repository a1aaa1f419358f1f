package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The inconsistent and unverified modules left by reloads, according to the committed state. Excludes later manual
 * changes.
 *
 * @param apart modules that differ between nodes, by the reload that can be completed or rolled back
 * @param unproven changed modules whose running code is unverified, by node
 * @param at when the cluster's last rollout ended; empty if none has ended since its first reload
 */
public record ReloadHistory(List<Apart> apart, SortedMap<String, Unproven> unproven, Optional<Instant> at) {

    /**
     * Modules whose versions differ between nodes.
     *
     * @param reload the id of its rollout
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
            return "since reload " + reload + " the nodes run different versions of "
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
        apart = List.copyOf(apart);
        unproven = ImmutableSorted.copyOf(unproven);
    }

    /** Derives a cluster's reload history. No module counts as inconsistent while a rollout is in progress. */
    public static ReloadHistory of(CoordinatorState s, String cluster) {
        Reading reading = new Reading();
        s.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(cluster))
                .dropWhile(r -> r.plan().reload().isEmpty())
                .forEach(reading::read);
        return reading.left();
    }

    /** The reloads that an operator may still complete or roll back. */
    public SortedSet<String> open() {
        SortedSet<String> open = new TreeSet<>();
        apart.forEach(a -> open.add(a.reload()));
        unproven.values().forEach(u -> open.add(u.reload()));
        return open;
    }

    /** A module as the rollouts read so far have left it. */
    private static final class Module {
        private final SortedMap<String, String> runs = new TreeMap<>();
        /** By digest; the newest last. */
        private final List<Loaded> loaded = new ArrayList<>();

        private String last = "";

        private record Loaded(String digest, String by) {}

        /** The newest reload whose code runs on some node, or else the last reload that involved the module. */
        String reload() {
            return loaded.stream()
                    .filter(l -> runs.containsValue(l.digest()))
                    .map(Loaded::by)
                    .reduce((a, b) -> b)
                    .orElse(last);
        }
    }

    private static final class Reading {
        private final SortedMap<String, Module> modules = new TreeMap<>();
        private final SortedMap<String, Unproven> unproven = new TreeMap<>();
        private Optional<Instant> at = Optional.empty();
        private boolean inProgress;

        void read(RolloutState r) {
            at = r.status().endedAt().or(() -> at);
            inProgress = !r.status().ended();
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
                            .forEach(c -> modules.computeIfAbsent(c.name(), x -> new Module())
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
                Module m = modules.computeIfAbsent(c.name(), x -> new Module());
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
                    m.loaded.add(new Module.Loaded(c.after(), of));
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
            SortedMap<String, SortedMap<String, SortedMap<String, String>>> apart = new TreeMap<>();
            modules.forEach((name, m) -> {
                if (!inProgress && !m.last.isEmpty() && ModuleDigests.of(m.runs).differ()) {
                    apart.computeIfAbsent(m.reload(), x -> new TreeMap<>()).put(name, m.runs);
                }
            });
            return new ReloadHistory(
                    apart.entrySet().stream()
                            .map(e -> new Apart(e.getKey(), e.getValue()))
                            .toList(),
                    unproven,
                    at);
        }
    }
}
