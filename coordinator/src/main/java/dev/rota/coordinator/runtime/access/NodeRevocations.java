package dev.rota.coordinator.runtime.access;

import static java.util.stream.Collectors.toMap;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.runtime.loop.Futures;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the agents remember which nodes were revoked, and takes their word for it while a restored journal is on hold. Thread-safe. */
public final class NodeRevocations {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRevocations.class);

    private final AccessRecords records;

    public NodeRevocations(AccessRecords records) {
        this.records = records;
    }

    /** The time of each node's latest revocation, in milliseconds since the epoch. */
    public Map<String, Long> known() {
        return records.get().revocations().values().stream()
                .filter(revocation -> revocation.principal().kind() == Principal.Kind.AGENT)
                .collect(toMap(r -> r.principal().name(), r -> r.at().toEpochMilli()));
    }

    /** Repeats the revocations that an agent remembers and the journal lacks. */
    public void reported(String witness, Map<String, Long> remembered) {
        if (remembered.isEmpty() || records.recoveredAt().isEmpty()) {
            return;
        }
        var unused = records.transaction(() -> {
                    Access access = withLost(witness, remembered);
                    if (!access.equals(records.get())) {
                        records.put("", access);
                    }
                    return true;
                })
                .exceptionally(failure -> {
                    LOG.warn(
                            "the revocations that {} remembers were not recorded: {}",
                            witness,
                            Futures.reason(failure));
                    return false;
                });
    }

    private Access withLost(String witness, Map<String, Long> remembered) {
        Access access = records.get();
        Optional<Instant> recovered = records.recoveredAt();
        for (Map.Entry<String, Long> entry : remembered.entrySet()) {
            Principal node = new Principal(Principal.Kind.AGENT, entry.getKey());
            Instant at = Instant.ofEpochMilli(entry.getValue());
            // No agent can revoke a certificate that was issued after the restore.
            boolean beforeRestore = recovered.filter(at::isBefore).isPresent();
            boolean recorded =
                    access.revocationOf(node).filter(r -> !r.at().isBefore(at)).isPresent();
            if (beforeRestore && !recorded) {
                access = access.with(new Revocation(node, "an admin", "as the agent of " + witness + " remembers", at));
            }
        }
        return access;
    }
}
