package dev.rota.coordinator.web.view;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.summary.Durations;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.Availability;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.StandingScript;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats values for templates. Times are in UTC. */
public final class Formats {
    private static final DateTimeFormatter FULL = utc("uuuu-MM-dd HH:mm:ss 'UTC'");
    private static final DateTimeFormatter CLOCK = utc("HH:mm:ss");
    private static final Pattern INSTANT =
            Pattern.compile("(?<![\\w/-])(\\d{4}-\\d\\d-\\d\\d)T(\\d\\d:\\d\\d:\\d\\d)(?:\\.\\d+)?Z\\b");
    private static final Pattern CONTROL = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|[\\p{Cc}\\p{Cf}&&[^\\t\\n]]");
    private static final int SHORT_ID = 12;

    private Formats() {}

    private static DateTimeFormatter utc(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    public static String time(Instant at) {
        return FULL.format(at);
    }

    public static String time(Timestamp at) {
        return time(TimeCodec.instant(at));
    }

    public static String clock(Instant at) {
        return CLOCK.format(at);
    }

    public static String clock(Timestamp at) {
        return clock(TimeCodec.instant(at));
    }

    /** Writes the times within a sentence like all others. */
    public static String readable(String text) {
        return INSTANT.matcher(text).replaceAll("$1 $2 UTC");
    }

    /** A node's output without colour codes, and without characters that would hide or reorder text. */
    public static String plain(String text) {
        return CONTROL.matcher(text).replaceAll("");
    }

    public static String elapsed(long ms) {
        return Durations.elapsed(Duration.ofMillis(ms));
    }

    /** How long a rollout has run. */
    public static String took(Rollout r, Instant now) {
        return Durations.elapsed(Duration.between(
                TimeCodec.instant(r.getStartedAt()), r.hasEndedAt() ? TimeCodec.instant(r.getEndedAt()) : now));
    }

    public static String shortId(String id) {
        return id.substring(0, Math.min(SHORT_ID, id.length()));
    }

    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** A shared description with the console's arrows. */
    public static String arrows(String description) {
        return description.replace(" -> ", " → ");
    }

    /** A message as the start of a paragraph. */
    public static String sentence(String text) {
        return text.isEmpty() ? "" : text.substring(0, 1).toUpperCase(Locale.ROOT) + readable(text.substring(1));
    }

    /** The style of a state, mode or outcome: good, busy, warn, bad or idle. */
    public static String tone(String state) {
        return switch (state) {
            case "succeeded", "done", "soft", "passed", "serving" -> "good";
            case "held", "failed", "timed-out", "denied" -> "bad";
            case "paused",
                    "pausing",
                    "aborted",
                    "aborting",
                    "rolled-back",
                    "rolled back",
                    "rolling back",
                    "retrying",
                    "skipped",
                    "full-stop",
                    "refused",
                    "interrupted",
                    "unknown",
                    "stopped",
                    "incomplete",
                    RolloutFacts.WITH_SKIPS,
                    ConsoleQueries.Summary.STALE,
                    ConsoleQueries.Summary.UNAPPROVED -> "warn";
            case "waiting", "not reached", "left out", "planned", "applied" -> "idle";
            default -> "busy";
        };
    }

    /** The probe's result in one sentence, which claims nothing about the time that it did not watch. */
    public static String availability(Rollout r) {
        Availability a = r.getProbe().getTotal();
        if (a.getProbes() == 0) {
            return r.hasProbe() ? "not measured yet" : "not measured: the cluster has no probe";
        }
        return (a.getFailed() == 0 ? "none" : Long.toString(a.getFailed())) + " of "
                + count(a.getProbes(), "probe") + " failed"
                + (a.getOutages() == 0 ? "" : "; unavailable for " + elapsed(a.getUnavailableMs()))
                + (a.getUnwatchedMs() == 0 ? "" : "; not watched for " + elapsed(a.getUnwatchedMs()))
                + (r.hasEndedAt()
                        ? ""
                        : "; recorded until " + clock(r.getProbe().getWatchedUntil()));
    }

    /** When a standing script runs next. */
    public static String nextRun(StandingScript script, Instant now, Function<Timestamp, String> format) {
        if (!script.hasNext() || script.getState().equals("blocked")) {
            return "none";
        }
        return TimeCodec.instant(script.getNext()).isAfter(now)
                ? format.apply(script.getNext())
                : "in the current opening";
    }

    /** What a window or freeze applies to. */
    public static String scope(Scope s) {
        return Stream.of(
                        s.getClustersCount() == 0 ? List.of("all clusters") : s.getClustersList(),
                        s.getOperationsList(),
                        s.getModesList())
                .filter(part -> !part.isEmpty())
                .map(part -> String.join(", ", part))
                .collect(Collectors.joining("; "));
    }

    /** What an explanation waits for, as a heading. */
    public static String headline(Explanation why) {
        String stated = why.getCause() + why.getOutcome();
        String awaited = (why.getState().equals("paused") ? "" : "waiting for ") + why.getWaitingFor();
        return sentence(stated.isEmpty() ? awaited : stated);
    }
}
