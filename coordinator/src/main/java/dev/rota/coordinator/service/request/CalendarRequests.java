package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;

import com.google.protobuf.Timestamp;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates window and freeze requests. */
public final class CalendarRequests {
    /** Stands for any window that covers a plan, so no window may have this name. */
    static final String ANY = "any";

    static final int MAX_NAME = 60;
    private static final int MAX_REASON = 500;
    private static final int MAX_ZONE = 64;
    private static final int MAX_RULE = 500;
    private static final int MAX_DATES = 500;
    private static final int MAX_CLUSTERS = 100;
    private static final Duration MAX_FREEZE = Duration.ofDays(400);
    /** About ten years, which is beyond any real plan and catches a mistyped year. */
    private static final Duration MAX_AWAY = Duration.ofDays(3653);

    private static final List<String> OPERATIONS = Arrays.stream(OperationKind.values())
            .filter(OperationKind::schedulable)
            .map(OperationKind::label)
            .sorted()
            .toList();
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0," + (MAX_NAME - 1) + "}");

    private final Inventory inventory;
    private final String by;
    private final Instant now;

    /** {@code by} is the requesting operator, and {@code now} the time of the request. */
    public CalendarRequests(Inventory inventory, String by, Instant now) {
        this.inventory = inventory;
        this.by = by;
        this.now = now;
    }

    public static String name(String what, String name) throws Refusal {
        if (!NAME.matcher(name).matches() || name.equals(ANY)) {
            throw usage("'" + Text.excerpt(name, 100) + "' is not a valid " + what + " name: expected 1 to " + MAX_NAME
                    + " letters, digits, '.', '_' or '-', starting with a letter or digit, and not '" + ANY + "'");
        }
        return name;
    }

    /** Validates the reason for a global pause or a freeze. */
    public static String reason(String text) throws Refusal {
        if (text.isBlank() || text.length() > MAX_REASON) {
            throw usage("a reason of 1 to " + MAX_REASON + " characters is required");
        }
        return text.strip();
    }

    public Window window(dev.rota.wire.operator.v1.Window w) throws Refusal {
        Requests.text("a time zone name", w.getZone(), MAX_ZONE);
        Requests.text("a rule", w.getRule(), MAX_RULE);
        if (w.getZone().isEmpty()) {
            throw usage("a window requires a time zone; use an IANA name such as Europe/Berlin");
        }
        if (w.getDurationMs() <= 0 || w.getDurationMs() > Duration.ofDays(31).toMillis()) {
            throw usage("expected a window duration of 1 minute to 31 days, found "
                    + Long.toUnsignedString(w.getDurationMs()) + " ms");
        }
        return new Window(
                name("window", w.getName()),
                w.getZone(),
                local("the start", w.getStart()),
                w.getRule(),
                locals("additional starts", w.getDatesList()),
                locals("excluded starts", w.getExceptList()),
                Duration.ofMillis(w.getDurationMs()),
                scope(w.getScope()),
                by,
                now);
    }

    private static List<LocalDateTime> locals(String what, List<String> texts) throws Refusal {
        if (texts.size() > MAX_DATES) {
            throw usage("expected at most " + MAX_DATES + " " + what + ", found " + texts.size());
        }
        List<LocalDateTime> all = new ArrayList<>();
        for (String text : texts) {
            all.add(local("each of the " + what, text));
        }
        return all;
    }

    private static LocalDateTime local(String what, String text) throws Refusal {
        return parsed(text)
                .orElseThrow(() ->
                        usage(what + " must be a local time such as 2027-03-28T02:30, without zone or offset; found '"
                                + Text.excerpt(text, 100) + "'"))
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private static Optional<LocalDateTime> parsed(String text) {
        try {
            return Optional.of(LocalDateTime.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    public Freeze freeze(dev.rota.wire.operator.v1.Freeze f) throws Refusal {
        Instant from = f.hasFrom() ? instant("from", f.getFrom()) : now;
        if (!f.hasTo()) {
            throw usage("a freeze requires an end; to pause all rollouts indefinitely, use 'rota hold --all REASON'");
        }
        Instant to = instant("to", f.getTo());
        if (!to.isAfter(from)) {
            throw usage("the freeze must end after it starts: it ends at " + to + " and starts at " + from);
        }
        if (!to.isAfter(now)) {
            throw usage("the freeze is in the past: it ends at " + to + ", and it is now " + now);
        }
        if (Duration.between(from, to).compareTo(MAX_FREEZE) > 0) {
            throw usage("a freeze may last at most " + MAX_FREEZE.toDays() + " days, but from " + from + " to " + to
                    + " it would last " + Duration.between(from, to).toDays());
        }
        return new Freeze(
                f.getName().isEmpty() ? "" : name("freeze", f.getName()),
                from,
                to,
                scope(f.getScope()),
                reason(f.getReason()),
                by,
                now);
    }

    private Instant instant(String what, Timestamp t) throws Refusal {
        long away = t.getSeconds() - now.getEpochSecond();
        if (away < -MAX_AWAY.toSeconds() || away > MAX_AWAY.toSeconds() || t.getNanos() < 0) {
            throw usage("'" + what + "' of a freeze is more than ten years away; is the year right?");
        }
        return Instant.ofEpochSecond(t.getSeconds(), t.getNanos()).truncatedTo(ChronoUnit.MICROS);
    }

    public Scope scope(dev.rota.wire.operator.v1.Scope s) throws Refusal {
        if (s.getClustersCount() > MAX_CLUSTERS) {
            throw usage("expected at most " + MAX_CLUSTERS + " clusters, found " + s.getClustersCount()
                    + "; omit them to cover all clusters");
        }
        for (String cluster : s.getClustersList()) {
            if (inventory.cluster(cluster).isEmpty()) {
                throw new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_CLUSTER,
                        "there is no cluster '" + Text.excerpt(cluster, 100) + "'; known clusters: "
                                + String.join(
                                        ", ",
                                        inventory.clusters().stream()
                                                .map(Inventory.Cluster::name)
                                                .toList()));
            }
        }
        for (String operation : s.getOperationsList()) {
            if (!OPERATIONS.contains(operation)) {
                throw usage("the operation must be one of " + String.join(", ", OPERATIONS) + ", not '"
                        + Text.excerpt(operation, 100) + "'");
            }
        }
        Set<Mode> modes = new HashSet<>();
        for (String mode : s.getModesList()) {
            modes.add(Mode.of(mode)
                    .orElseThrow(
                            () -> usage("the mode must be soft or full-stop, not '" + Text.excerpt(mode, 100) + "'")));
        }
        return new Scope(new TreeSet<>(s.getClustersList()), new TreeSet<>(s.getOperationsList()), modes);
    }
}
