package dev.rota.agent.job.store;

import dev.rota.contract.protocol.Phase;
import dev.rota.wire.agent.v1.StepId;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A step's identity, validated for use as a directory name.
 *
 * @param rollout 1 to 64 letters, digits and {@code ._-}, not beginning with a dot
 * @param node the node whose turn it is: 1 to 128 letters, digits and {@code ._@-}, not beginning with a dot
 * @param attempt 1 to 9999
 */
public record JobId(String rollout, String node, Phase phase, int attempt) implements Comparable<JobId> {
    private static final Pattern ROLLOUT = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}");
    private static final Pattern HOP = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,79}");
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_@-][A-Za-z0-9._@-]{0,127}");
    private static final Pattern NAME = Pattern.compile("(?<node>.+)\\.(?<phase>[a-z-]+)\\.(?<attempt>\\d{1,4})");
    private static final int MAX_ATTEMPT = 9_999;

    /** Rejects names that could escape their directory. */
    public JobId {
        if (!ROLLOUT.matcher(rollout).matches()) {
            throw new IllegalArgumentException("'" + rollout + "' is not a valid rollout id");
        }
        if (!NODE.matcher(node).matches()) {
            throw new IllegalArgumentException("'" + node + "' is not a valid node name");
        }
        if (attempt < 1 || attempt > MAX_ATTEMPT) {
            throw new IllegalArgumentException("attempt " + attempt + " is not between 1 and " + MAX_ATTEMPT);
        }
    }

    /**
     * Validates a hop id for use as a directory name.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static String hop(String id) {
        if (!HOP.matcher(id).matches()) {
            throw new IllegalArgumentException("'" + id + "' is not a valid hop id");
        }
        return id;
    }

    /**
     * Converts an id from its wire form.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static JobId of(StepId id) {
        Phase phase = Phase.of(id.getPhase())
                .orElseThrow(() -> new IllegalArgumentException("'" + id.getPhase() + "' is not a valid phase"));
        return new JobId(id.getRolloutId(), id.getNode(), phase, id.getAttempt());
    }

    /** Parses the name of a job directory; empty if it is not one. */
    static Optional<JobId> of(String rollout, String name) {
        Matcher m = NAME.matcher(name);
        if (!m.matches()) {
            return Optional.empty();
        }
        try {
            return Phase.of(m.group("phase"))
                    .map(phase -> new JobId(rollout, m.group("node"), phase, Integer.parseInt(m.group("attempt"))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** This step's directory below the jobs directory. */
    Path in(Path jobs) {
        return jobs.resolve(rollout).resolve(node + "." + phase.label() + "." + attempt);
    }

    public StepId wire() {
        return StepId.newBuilder()
                .setRolloutId(rollout)
                .setNode(node)
                .setPhase(phase.label())
                .setAttempt(attempt)
                .build();
    }

    @Override
    public int compareTo(JobId other) {
        return toString().compareTo(other.toString());
    }

    /** For logs: {@code r1 n2 leave 1}. */
    @Override
    public String toString() {
        return rollout + " " + node + " " + phase.label() + " " + attempt;
    }
}
