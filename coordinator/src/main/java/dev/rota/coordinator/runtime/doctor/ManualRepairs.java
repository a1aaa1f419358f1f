package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records an operator's confirmation that pending compensations were undone manually, where Rota cannot verify it. */
public record ManualRepairs(StateReader state, Proposer proposer) {
    private static final Logger LOG = LoggerFactory.getLogger(ManualRepairs.class);

    /** Removes the compensations with these ids and returns the remaining ones. The cluster and its nodes need not exist any more. */
    public CompletableFuture<List<Compensation>> undone(
            String requestId, String cluster, List<String> ids, String reason, String by) {
        return proposer.submit(() -> {
            CoordinatorState s = state.get();
            if (!s.requests().containsKey(requestId)) {
                check(s, cluster, ids);
                commit(new Entry.ManuallyUndone(requestId, cluster, ids, by, reason));
            }
            return state.get().clusterFacts().leftOver(cluster);
        });
    }

    private void commit(Entry.ManuallyUndone entry) throws Refusal {
        proposer.propose(entry);
        proposer.onCommit(() -> LOG.info(
                "{} recorded {} of {} as undone manually: {}",
                entry.by(),
                entry.ids(),
                entry.cluster(),
                entry.reason()));
    }

    private static void check(CoordinatorState s, String cluster, List<String> ids) throws Refusal {
        List<Compensation> left = s.clusterFacts().leftOver(cluster);
        Optional<Inventory.Cluster> there = s.inventory().cluster(cluster);
        for (String id : ids) {
            Compensation c = left.stream()
                    .filter(x -> x.id().equals(id))
                    .findFirst()
                    .orElseThrow(() -> new Refusal(
                            Kind.NOT_FOUND,
                            RefusalCode.NO_PROBLEM,
                            "cluster " + cluster + " has no leftover " + id + "; 'rota doctor' lists the leftovers"));
            if (Compensation.TAKES_OUT.contains(c.phase())
                    && there.filter(k -> k.nodeNames().contains(c.node())).isPresent()) {
                throw new Refusal(
                        Kind.REFUSED,
                        RefusalCode.TO_BE_PROVEN,
                        "Rota must verify that " + c.node() + " serves again; run 'rota doctor " + cluster + " --fix'");
            }
        }
    }
}
