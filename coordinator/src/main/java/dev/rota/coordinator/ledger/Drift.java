package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the expected state of nodes and compares observations with it. */
public final class Drift {

    /** Stands for a node that is down and was never observed, so that any missing member may be this one. */
    public static final String UNNAMED = "";

    private static final String OTHER_VERSION = "runs another version: ";
    private static final String MORE_MEMBERS = "lists members that were not recorded: ";
    private static final String FEWER_MEMBERS = "no longer lists members: ";

    private Drift() {}

    /**
     * Lists how a node differs from its record. Empty if the node does not respond or the observation predates the record.
     *
     * @param recipeDigest the digest of its agent's recipe; empty if unknown
     * @param down stopped members, whose absence from this node's member list is not drift
     */
    public static List<String> of(RecordedNode recorded, NodeObservation o, String recipeDigest, Set<String> down) {
        List<String> all = new ArrayList<>();
        if (!o.at().isAfter(recorded.at()) || o.version().isEmpty()) {
            return all;
        }
        Version runs = o.version().get();
        if (!runs.equals(recorded.version())) {
            all.add(OTHER_VERSION + "expected " + recorded.version() + ", found " + runs);
        }
        if (differ(o.artifactSha256(), recorded.artifactSha256())) {
            all.add("runs another artifact: expected " + shortDigest(recorded.artifactSha256()) + ", found "
                    + shortDigest(o.artifactSha256()));
        }
        if (differ(recipeDigest, recorded.recipeDigest())) {
            all.add("uses another recipe: expected " + shortDigest(recorded.recipeDigest()) + ", found "
                    + shortDigest(recipeDigest));
        }
        o.members()
                .filter(m -> !recorded.members().isEmpty() && !m.equals(recorded.members()))
                .ifPresent(m -> members(all, recorded.members(), m, down));
        return all;
    }

    private static void members(List<String> all, List<String> recorded, List<String> listed, Set<String> down) {
        TreeSet<String> more = new TreeSet<>(listed);
        recorded.forEach(more::remove);
        TreeSet<String> fewer = new TreeSet<>(recorded);
        listed.forEach(fewer::remove);
        fewer.removeAll(down);
        if (down.contains(UNNAMED)) {
            fewer.clear();
        }
        if (!more.isEmpty()) {
            all.add(MORE_MEMBERS + NameLists.text(more));
        }
        if (!fewer.isEmpty()) {
            all.add(FEWER_MEMBERS + NameLists.text(fewer));
        }
    }

    /** A record without its member list and the drift from it, for a cluster whose nodes were changed on purpose. */
    public static RecordedNode withoutMembers(RecordedNode recorded) {
        List<String> other = recorded.drift().stream()
                .filter(what -> !what.startsWith(MORE_MEMBERS) && !what.startsWith(FEWER_MEMBERS))
                .toList();
        return recorded.withMembers(List.of()).drifting(other, recorded.at());
    }

    /** Whether the node was last seen with another version than its record has. */
    public static boolean runsAnotherVersion(CoordinatorState state, String node) {
        RecordedNode recorded = state.clusterFacts().recorded().get(node);
        return recorded != null && recorded.drift().stream().anyMatch(what -> what.startsWith(OTHER_VERSION));
    }

    /** An unknown (empty) value never counts as a difference. */
    private static boolean differ(String now, String recorded) {
        return !now.isEmpty() && !recorded.isEmpty() && !now.equals(recorded);
    }

    private static String shortDigest(String sha256) {
        return sha256.substring(0, Math.min(12, sha256.length()));
    }

    /** Creates a node's record from an observation. */
    public static RecordedNode record(NodeObservation o, String recipeDigest, Instant now, String by, String reason) {
        return new RecordedNode(
                o.version().orElseThrow(),
                o.artifactSha256(),
                recipeDigest,
                o.members().map(m -> List.copyOf(new TreeSet<>(m))).orElse(List.of()),
                now,
                by,
                reason);
    }

    /**
     * Records the node states that an ended rollout has verified. Drops the records of half-changed nodes, and the member lists while a
     * node is out of service.
     */
    static ClusterFacts ended(ClusterFacts before, RolloutState r) {
        if (!r.plan().operation().operatesProduct() || r.plan().onlyBacksUp()) {
            return before;
        }
        SortedMap<String, RecordedNode> recorded = new TreeMap<>(before.recorded());
        NodeFacts facts = r.facts();
        PlannedHop hop = r.hop();
        int index = r.plan().hops().indexOf(hop);
        Instant at = r.status().endedAt().orElseThrow();
        for (Plan.Member m : r.plan().members()) {
            boolean rollingBack =
                    r.rollbacks().containsKey(m.node()) && !facts.verified().contains(m.node());
            if (!facts.serving(m.node()) || rollingBack) {
                recorded.remove(m.node());
            } else if (facts.upgraded().contains(m.node())) {
                recorded.put(m.node(), proven(r, hop, at));
            } else if (index > 0) {
                recorded.put(m.node(), proven(r, r.plan().hops().get(index - 1), at));
            }
        }
        boolean whole = r.plan().members().stream().allMatch(m -> facts.serving(m.node()));
        boolean rejoined = r.plan().rejoins() && r.status() instanceof RolloutStatus.Succeeded;
        if (rejoined) {
            r.plan().members().forEach(m -> recorded.computeIfPresent(m.node(), (n, x) -> withoutMembers(x)));
        }
        if (!whole || rejoined || !facts.upgraded().isEmpty()) {
            // Gates tolerate members that the plan does not know, so a quorum product's lists are not the plan's.
            boolean exact = whole
                    && r.plan().safeguards().absent().isEmpty()
                    && r.plan().safeguards().groups().isEmpty()
                    && !r.plan().safeguards().quorum();
            List<String> members = exact ? members(r.plan()) : List.of();
            r.plan().members().forEach(m -> recorded.computeIfPresent(m.node(), (n, x) -> x.withMembers(members)));
        }
        return before.withRecorded(recorded);
    }

    private static RecordedNode proven(RolloutState r, PlannedHop hop, Instant at) {
        return new RecordedNode(hop.to(), hop.artifact().sha256(), r.plan().recipeDigest(), List.of(), at, r.id(), "");
    }

    /** The health gate verified that each node and all the others list one another. */
    private static List<String> members(Plan plan) {
        return plan.membersCompared()
                ? plan.members().stream().map(Plan.Member::member).sorted().toList()
                : List.of();
    }

    /** The reason to refuse planning for nodes that have drifted. */
    public static Optional<String> refusal(String cluster, SortedMap<String, List<String>> drift) {
        List<String> all = new ArrayList<>();
        drift.forEach((node, what) -> what.forEach(w -> all.add(node + " " + w)));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of("cluster " + cluster + " differs from its recorded state: " + NameLists.sentences(all)
                        + "; if this is intended, run 'rota nodes accept " + cluster + " --reason TEXT'");
    }
}
