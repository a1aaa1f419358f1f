package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.version.Version;
import dev.rota.internal.census.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.immutables.value.Value;

/**
 * An agent's report of its product's version, health and membership.
 *
 * @param at the time of the observation, by the leader's clock
 * @param version the running version; empty if the product does not run or does not answer
 * @param artifactSha256 the artifact the current release came from; empty when unknown
 * @param healthy all health checks of the recipe pass
 * @param members sorted, as this node reports them; empty if the query failed
 * @param replicas the result of the recipe's replica query; empty if it was not requested or failed
 * @param productMs milliseconds spent inside the product's own commands
 * @param master the product's master; empty if it was not requested or not reported
 * @param survey empty when none was requested; not stored in the journal
 * @param voters the configured voting members, if they were requested and reported; not stored in the journal
 * @param stopObjection why the product must not be stopped here, or "" if it may; empty unless requested; not stored in the journal
 * @param notStopped the conditions of {@code stop} that fail, or "" if all pass; empty unless evaluated; not stored in the journal
 * @param smoke empty if not requested; not stored in the journal
 * @param group not stored in the journal
 * @param stopCauses the members that {@code stopObjection} names as its cause; not stored in the journal
 * @param exited the product's process is proven to be gone; not stored in the journal
 * @param log the product's last log lines, if the agent sent any; not stored in the journal
 * @param installed the release on the node's disk, if the agent reported it; not stored in the journal
 * @param uptime since the host's boot, if it was requested; not stored in the journal
 * @param census the queries that succeeded, by title, if they were requested; not stored in the journal
 * @param configuration empty unless it was requested and the recipe names one; not stored in the journal
 * @param hotFixes not stored in the journal
 */
@Value.Builder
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
        Optional<SmokeReport> smoke,
        GroupId group,
        List<String> stopCauses,
        boolean exited,
        List<String> log,
        Optional<Version> installed,
        Optional<Duration> uptime,
        SortedMap<String, Census> census,
        Optional<ObservedConfiguration> configuration,
        List<HotFix> hotFixes)
        implements WithNodeObservation {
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
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                GroupId.NONE,
                List.of(),
                false,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                List.of());
    }

    /** Whether the product reports a version or is healthy. A product that does not answer may still be serving; see {@link NodeStatus}. */
    public boolean answers() {
        return version.isPresent() || healthy;
    }
}
