package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An agent's report of its product's version, health and membership.
 *
 * @param at when, by the leader's clock
 * @param version of the product that runs; empty when it does not run or does not answer
 * @param artifactSha256 the artifact the current release came from; empty when unknown
 * @param healthy all health checks of the recipe hold
 * @param members sorted, as this node reports them; empty when it could not be asked
 * @param replicas answer of the recipe's replica query; empty when it was not or could not be asked
 * @param productMs milliseconds spent inside the product's own commands
 * @param master the member that leads the others; empty when it was not asked, or the product does not say
 * @param survey empty when none was requested; not stored in the journal
 * @param voters the configured voting members, if they were requested and reported; not stored in the journal
 * @param stopObjection why the product must not be stopped here, or "" if it may; empty unless requested; not stored in the journal
 * @param notStopped the conditions of {@code stop} that fail, or "" if all hold; empty unless evaluated; not stored in the journal
 * @param smoke empty unless requested, and from an agent that is too old; not stored in the journal
 */
public record NodeObservation(
        String node,
        Instant at,
        String member,
        Optional<Version> version,
        String artifactSha256,
        boolean healthy,
        String unhealthyReason,
        Optional<List<String>> members,
        Optional<SortedMap<String, String>> replicas,
        long diskFreeBytes,
        List<String> problems,
        long productMs,
        Optional<String> master,
        Optional<Survey> survey,
        Optional<List<String>> voters,
        Optional<String> stopObjection,
        Optional<String> notStopped,
        Optional<SmokeReport> smoke) {
    /** Copies the lists. */
    public NodeObservation {
        members = members.map(List::copyOf);
        problems = List.copyOf(problems);
    }

    /** An observation without a survey. */
    public NodeObservation(
            String node,
            Instant at,
            String member,
            Optional<Version> version,
            String artifactSha256,
            boolean healthy,
            String unhealthyReason,
            Optional<List<String>> members,
            Optional<SortedMap<String, String>> replicas,
            long diskFreeBytes,
            List<String> problems,
            long productMs,
            Optional<String> master) {
        this(
                node,
                at,
                member,
                version,
                artifactSha256,
                healthy,
                unhealthyReason,
                members,
                replicas,
                diskFreeBytes,
                problems,
                productMs,
                master,
                Optional.empty());
    }

    /** An observation without the answers that precede a stop. */
    public NodeObservation(
            String node,
            Instant at,
            String member,
            Optional<Version> version,
            String artifactSha256,
            boolean healthy,
            String unhealthyReason,
            Optional<List<String>> members,
            Optional<SortedMap<String, String>> replicas,
            long diskFreeBytes,
            List<String> problems,
            long productMs,
            Optional<String> master,
            Optional<Survey> survey) {
        this(
                node,
                at,
                member,
                version,
                artifactSha256,
                healthy,
                unhealthyReason,
                members,
                replicas,
                diskFreeBytes,
                problems,
                productMs,
                master,
                survey,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Whether the product reports a version or is healthy. One that does not answer may still be serving; see {@link NodeStatus}. */
    public boolean answers() {
        return version.isPresent() || healthy;
    }

    /** The same, found out with so much of the product's time. */
    public NodeObservation withProductMs(long ms) {
        return new NodeObservation(
                node,
                at,
                member,
                version,
                artifactSha256,
                healthy,
                unhealthyReason,
                members,
                replicas,
                diskFreeBytes,
                problems,
                ms,
                master,
                survey,
                voters,
                stopObjection,
                notStopped,
                smoke);
    }
}
