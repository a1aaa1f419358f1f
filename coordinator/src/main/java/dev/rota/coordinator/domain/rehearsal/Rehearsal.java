package dev.rota.coordinator.domain.rehearsal;

import dev.rota.contract.version.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * One trial of an upgrade on an isolated copy of a node. It is evidence for every plan of the cluster with one of its hops.
 *
 * @param sequence higher for a later rehearsal
 * @param planId the plan that it was started from
 * @param notTried the parts of that plan that the agent was not given
 * @param deadline the rehearsal counts as interrupted if no report arrives by then
 * @param report empty while it runs
 * @param override set if an admin lets plans proceed although it failed
 */
@Value.Builder
public record Rehearsal(
        String id,
        long sequence,
        String cluster,
        String product,
        String recipeDigest,
        String planId,
        List<Hop> hops,
        List<String> notTried,
        String node,
        String by,
        Instant startedAt,
        Instant deadline,
        Optional<RehearsalReport> report,
        Optional<AdminOverride> override)
        implements WithRehearsal {
    public Rehearsal {
        hops = List.copyOf(hops);
        notTried = List.copyOf(notTried);
    }

    /** A hop, with the digest and number of the SQL statements that were given to its migration. */
    public record Hop(Version from, Version to, String artifactSha256, String sqlDigest, int statements) {}

    /** An admin's decision to upgrade despite a failure. */
    public record AdminOverride(String by, String reason, Instant at) {}

    public boolean running() {
        return report.isEmpty();
    }

    public boolean ended(RehearsalReport.Outcome outcome) {
        return report.filter(r -> r.outcome() == outcome).isPresent();
    }

    /** The name of its state on the wire and in messages. */
    public String state() {
        return report.map(r -> r.outcome().label()).orElse("running");
    }

    /** The version change, such as {@code 1.0 to 2.0}. */
    public String change() {
        return hops.get(0).from() + " to " + hops.get(hops.size() - 1).to();
    }

    public Rehearsal with(RehearsalReport result) {
        return withReport(Optional.of(result));
    }

    public Rehearsal with(AdminOverride decision) {
        return withOverride(Optional.of(decision));
    }
}
