package dev.rota.agent.action.api;

import dev.rota.contract.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a product that only answers with errors from one that is still migrating. In doubt, it is making progress. */
public final class Stall {
    private static final int SAMPLES = 12;
    private static final double BUSY_PERCENT = 5;
    private static final long DISK_STEP = 5_000_000;

    /** Rota's own requests, and those of health checks, cause such lines. */
    private static final Pattern REQUEST = Pattern.compile("\\b(GET|HEAD)\\b|HTTP/\\d|\\bresponse:\\d{3}\\b");

    /** Times, dates, durations, addresses and ids make no line new. A counter does. */
    private static final Pattern VOLATILE = Pattern.compile("\\d+([-/:.T ]\\d+){2,}|\\d+(\\.\\d+)? ?[mµn]?s\\b"
            + "|\\b\\d{10,}(\\.\\d+)?|\\b\\p{XDigit}{8,}(-\\p{XDigit}+)*\\b|\\[\\d+]");

    private final Duration limit;
    private final Set<Integer> seenLines = new HashSet<>();
    private Optional<Instant> since = Optional.empty();
    private Instant nextSample = Instant.MIN;
    private boolean wasBusy;
    private long diskBytes;

    /** Takes a sample, which may need some seconds. */
    public interface Sampler<E extends Exception> {
        Activity sample() throws E;
    }

    public Stall(Duration limit) {
        this.limit = limit;
    }

    /** Call it after each unsuccessful check. True once all of them have found an error for the limit, and nothing has progressed. */
    public <E extends Exception> boolean isReached(boolean answersError, Instant now, Sampler<E> sampler) throws E {
        if (!answersError) {
            since = Optional.empty();
            return false;
        }
        Duration interval = limit.dividedBy(SAMPLES);
        if (since.isEmpty()) {
            // A short run of errors is usual, and a sample would delay the end of the outage.
            since = Optional.of(now);
            nextSample = now.plus(interval);
        }
        if (now.isBefore(nextSample)) {
            return false;
        }
        nextSample = now.plus(interval);
        if (showsProgress(sampler.sample())) {
            since = Optional.of(now);
        }
        return !now.isBefore(since.orElseThrow().plus(limit));
    }

    /** The end of the message of a wait that it has ended. */
    public String describe() {
        return "it has answered only errors for " + Text.duration(limit) + ", and shown no progress";
    }

    private boolean showsProgress(Activity activity) {
        int known = seenLines.size();
        activity.log().stream()
                .filter(line ->
                        !REQUEST.matcher(line).find() && FailureLine.error(line).isEmpty())
                .forEach(line ->
                        seenLines.add(VOLATILE.matcher(line).replaceAll("").hashCode()));
        // A single busy sample may be a health check.
        boolean busy = activity.cpuPercent() >= BUSY_PERCENT;
        boolean computes = busy && wasBusy;
        wasBusy = busy;
        boolean usesDisk = Math.abs(activity.diskBytes() - diskBytes) >= DISK_STEP;
        diskBytes = usesDisk ? activity.diskBytes() : diskBytes;
        return seenLines.size() > known || computes || usesDisk;
    }
}
