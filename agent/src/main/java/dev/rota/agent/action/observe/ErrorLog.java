package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.RememberedValue;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.recipe.Monitoring.ErrorPattern;
import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.LoggedError;
import dev.rota.wire.agent.v1.SmokeResults;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the product's error log, and tells which kinds of error began with the node's turn. An error counts as logged when it is read,
 * so the log's own times need no parser. Thread-safe.
 */
public final class ErrorLog {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorLog.class);
    /** The name under which it appears among the smoke tests. */
    private static final String TEST = "error log";
    /** An error that has not recurred for this long has ended. A gate fails only after 30 s, so it takes several occurrences. */
    private static final Duration QUIET = Duration.ofSeconds(12);
    /** How long after its turn an error can begin, and how long other nodes remember one for the comparison. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private static final int MAX_KINDS = 2_000;
    private static final int MAX_REPORTED = 100;
    private static final int MAX_TEXT = 300;
    private static final int KIND_DIGITS = 12;

    private final DataLayout places;
    private final Clock clock;
    private final LogFollower follower = new LogFollower();
    private final Map<String, Sighting> seen = new LinkedHashMap<>();
    /** The kinds that were reported as new. Once they were repaired, they must not count as old in a later turn. */
    private final Set<String> blamed = new HashSet<>();

    /** All that were ever reported, so that a restarted agent does not take them for old when it reads the log again. */
    private final Set<String> everBlamed = new LinkedHashSet<>();

    private boolean following;
    private String rollout;
    private Set<String> known;
    private Instant changedAt;

    private record Sighting(String text, Instant first, Instant last) {
        Sighting and(Sighting later) {
            return new Sighting(text, first, later.last);
        }
    }

    /** Continues the turn that an earlier agent process began. */
    public ErrorLog(DataLayout places, Clock clock) {
        this.places = places;
        this.clock = clock;
        List<String> stored = RememberedValue.read(places.knownErrors()).lines().toList();
        this.rollout = stored.isEmpty() ? "" : stored.get(0);
        this.known = stored.stream().skip(1).collect(Collectors.toSet());
        RememberedValue.read(places.blamedErrors()).lines().forEach(everBlamed::add);
        this.changedAt = clock.instant();
    }

    /** Call it before each step that can begin a turn. What the log has until the first of them is old. */
    public synchronized void beginTurn(String rolloutId, StepContext context) {
        if (!rolloutId.equals(rollout) && follow(context)) {
            rollout = rolloutId;
            known = Set.copyOf(seen.keySet());
            changedAt = clock.instant();
            RememberedValue.write(places.knownErrors(), rollout + "\n" + String.join("\n", known));
        }
    }

    /** Call it after a step has changed the product. What that step made it log, such as start-up noise, must be logged again to count. */
    public synchronized void changed(String rolloutId, StepContext context) {
        if (rolloutId.equals(rollout) && follow(context)) {
            seen.keySet().retainAll(known);
            seen.keySet().removeAll(blamed);
            blamed.clear();
            changedAt = clock.instant();
        }
    }

    /** Reads the new errors. Returns whether the node has a log that can be read. */
    public synchronized boolean follow(StepContext context) {
        try {
            return read(context);
        } catch (IOException e) {
            LOG.debug("cannot read the error log", e);
            return false;
        }
    }

    /** Adds the recent errors. Call it after the smoke tests, whose requests may have caused some. */
    public synchronized void addTo(SmokeResults.Builder results, StepContext context) {
        Instant now = clock.instant();
        try {
            if (!read(context)) {
                return;
            }
        } catch (IOException e) {
            // A log that was never readable is not part of the plan.
            if (following) {
                results.addTests(TEST).putFailures(TEST + "/unreadable", Text.shorten(e.toString(), MAX_TEXT));
            }
            return;
        }
        List<LoggedError> errors = new ArrayList<>();
        seen.forEach((kind, sighting) -> {
            if (recursSinceTurn(kind, sighting, now)) {
                blamed.add(kind);
                errors.add(
                        0,
                        LoggedError.newBuilder()
                                .setKind(kind)
                                .setRollout(rollout)
                                .setText(sighting.text())
                                .build());
            } else if (sighting.last().plus(RECENT).isAfter(now)) {
                errors.add(LoggedError.newBuilder().setKind(kind).build());
            }
        });
        if (everBlamed.addAll(blamed)) {
            RememberedValue.write(
                    places.blamedErrors(),
                    everBlamed.stream()
                            .skip(Math.max(0, everBlamed.size() - MAX_REPORTED))
                            .collect(Collectors.joining("\n")));
        }
        results.addTests(TEST).addAllErrors(errors.subList(0, Math.min(errors.size(), MAX_REPORTED)));
    }

    private boolean recursSinceTurn(String kind, Sighting sighting, Instant now) {
        boolean beganWithTurn =
                !rollout.isEmpty() && !known.contains(kind) && sighting.first().isBefore(changedAt.plus(RECENT));
        return beganWithTurn && sighting.last().plus(QUIET).isAfter(now);
    }

    private boolean read(StepContext context) throws IOException {
        // The paths of a Compose service are those in its container.
        Optional<ErrorPattern> log =
                context.recipe().monitoring().errorLog().filter(any -> !context.isComposeService());
        Optional<Path> file = log.map(found -> context.values().text(found.file()))
                .filter(path -> !path.isEmpty())
                .map(Path::of);
        if (file.isEmpty() || !(following || Files.exists(file.get()))) {
            return false;
        }
        String added = follower.read(file.get());
        // The age of what the log already had is unknown.
        Instant at = following ? clock.instant() : Instant.EPOCH;

        Set<String> ignored = following ? Set.of() : everBlamed;
        following = true;
        Pattern.compile(context.values().pattern(log.orElseThrow().pattern()), Pattern.MULTILINE)
                .matcher(added)
                .results()
                .map(ErrorLog::text)
                .filter(text -> !text.isEmpty() && !ignored.contains(kind(text)))
                .forEach(text -> seen.merge(kind(text), new Sighting(text, at, at), Sighting::and));
        while (seen.size() > MAX_KINDS) {
            seen.remove(Collections.min(
                            seen.entrySet(),
                            Comparator.comparing(e -> e.getValue().last()))
                    .getKey());
        }
        return true;
    }

    private static String text(MatchResult error) {
        String text = IntStream.rangeClosed(1, error.groupCount())
                .mapToObj(error::group)
                .filter(Objects::nonNull)
                .map(part -> ErrorKinds.withoutValues(KnownSecrets.redactor().text(Text.shorten(part, 4 * MAX_TEXT))))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(": "));
        return Text.shorten(text, MAX_TEXT);
    }

    private static String kind(String text) {
        return Digest.sha256(ErrorKinds.of(text).getBytes(StandardCharsets.UTF_8))
                .substring(0, KIND_DIGITS);
    }
}
