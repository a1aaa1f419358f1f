package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.plan.ComposeProject;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.internal.ClientFacts;
import java.util.List;
import java.util.Optional;

/** Whether clients can have reached the release that the current hop has installed on a Compose service. Without proof, they can. */
public final class ClientAccess {
    private ClientAccess() {}

    /** Whether the node is closed to clients until a later step opens it. */
    public static boolean isClosed(RolloutState s, String node) {
        return !s.rollbacks().containsKey(node) && neverOpened(s, node);
    }

    /** Whether it was closed during the whole turn. An operator who retries a held start may have started it manually before. */
    public static boolean keptAway(RolloutState s, String node) {
        List<StepRecord> starts = forward(s, node, Phase.START);
        boolean retriedByOperator = starts.size() > s.plan().options().failure().retries() + 1;
        boolean proven = starts.stream()
                .filter(start -> start.outcome() != StepReport.Outcome.REFUSED)
                .allMatch(start -> start.facts().containsKey(ClientFacts.CLOSED));
        return neverOpened(s, node) && proven && !retriedByOperator;
    }

    /** What a rollback of the node's turn could lose or damage; empty if nothing. */
    public static Optional<String> rollbackRisk(RolloutState s, String node) {
        if (!s.begun(node, Phase.START)) {
            return Optional.empty();
        }
        List<String> databases = ComposeProject.unrestoredDatabases(s.plan());
        if (!databases.isEmpty()) {
            return Optional.of(s.hop().to() + " may have changed " + String.join(" and ", databases)
                    + ", which a rollback does not restore");
        }
        // Nobody knows what happens to the containers during a hold.
        boolean lossless = keptAway(s, node) && !(s.status() instanceof RolloutStatus.Held);
        return lossless
                ? Optional.empty()
                : Optional.of("clients may have written to " + s.hop().to() + ", and a restore would lose that");
    }

    private static boolean neverOpened(RolloutState s, String node) {
        boolean closed = forward(s, node, Phase.INSTALL).stream()
                .reduce((earlier, later) -> later)
                .filter(install -> install.facts().containsKey(ClientFacts.CLOSED))
                .isPresent();
        return closed
                && forward(s, node, Phase.VERIFY).isEmpty()
                && forward(s, node, Phase.UNDRAIN).isEmpty();
    }

    /** The ended attempts of a phase in this hop, without gates and without those of a rollback. */
    private static List<StepRecord> forward(RolloutState s, String node, Phase phase) {
        return s.historyOf(node).stream()
                .filter(r -> r.batch() >= s.hop().firstBatch() && r.phase() == phase)
                .filter(r -> r.gate().isEmpty() && !r.back())
                .toList();
    }
}
