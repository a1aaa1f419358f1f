package dev.rota.coordinator.service.request;

import static dev.rota.coordinator.service.request.Requests.usage;

import com.google.protobuf.Timestamp;
import dev.rota.contract.OperationKind;
import dev.rota.contract.RefusalCode;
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
    /** Means whichever window is about a plan, so none has this name. */
    static final String ANY = "any";

    static final int MAX_NAME = 60;
    private static final int MAX_REASON = 500;
    private static final int MAX_ZONE = 64;
    private static final int MAX_RULE = 500;
    private static final int MAX_DATES = 500;
    private static final int MAX_CLUSTERS = 100;
    private static final Duration MAX_FREEZE = Duration.ofDays(400);
    /** Nobody plans further ahead, and a mistyped year is seen. */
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

    /** {@code by} asks for it {@code now}. */
    public CalendarRequests(Inventory inventory, String by, Instant now) {
        this.inventory = inventory;
        this.by = by;
        this.now = now;
    }

    public static String name(String what, String name) throws Refusal {
        if (!NAME.matcher(name).matches() || name.equals(ANY)) {
            throw usage("'" + shown(name) + "' is no name of a " + what + ": 1 to " + MAX_NAME
                    + " letters, digits, '.', '_' or '-', the first a letter or digit, and not '" + ANY + "'");
        }
        return name;
    }

    /** Why something is done to all or stopped for a while. */
    public static String reason(String text) throws Refusal {
        if (text.isBlank() || text.length() > MAX_REASON) {
            throw usage("say in 1 to " + MAX_REASON + " characters why");
        }
        return text.strip();
    }

    public Window window(dev.rota.wire.operator.v1.Window w) throws Refusal {
        Requests.text("a zone's name", w.getZone(), MAX_ZONE);
        Requests.text("a rule", w.getRule(), MAX_RULE);
        if (w.getZone().isEmpty()) {
            throw usage("a window needs the time zone its times are in, by its IANA name, such as Europe/Berlin");
        }
        if (w.getDurationMs() <= 0 || w.getDurationMs() > Duration.ofDays(31).toMillis()) {
            throw usage("a window is open for 1 minute to 31 days, not for " + Long.toUnsignedString(w.getDurationMs())
                    + " ms");
        }
        return new Window(
                name("window", w.getName()),
                w.getZone(),
                local("the start", w.getStart()),
                w.getRule(),
                locals("further starts", w.getDatesList()),
                locals("starts that do not count", w.getExceptList()),
                Duration.ofMillis(w.getDurationMs()),
                scope(w.getScope()),
                by,
                now);
    }

    private static List<LocalDateTime> locals(String what, List<String> texts) throws Refusal {
        if (texts.size() > MAX_DATES) {
            throw usage("a window has at most " + MAX_DATES + " " + what + ", not " + texts.size());
        }
        List<LocalDateTime> all = new ArrayList<>();
        for (String text : texts) {
            all.add(local("one of the " + what, text));
        }
        return all;
    }

    private static LocalDateTime local(String what, String text) throws Refusal {
        return parsed(text)
                .orElseThrow(
                        () -> usage(what + " is a local time such as 2027-03-28T02:30, without zone or offset, not '"
                                + shown(text) + "'"))
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private static Optional<LocalDateTime> parsed(String text) {
        try {
            return Optional.of(LocalDateTime.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static String shown(String text) {
        return text.length() > 100 ? text.substring(0, 100) + "..." : text;
    }

    public Freeze freeze(dev.rota.wire.operator.v1.Freeze f) throws Refusal {
        Instant from = f.hasFrom() ? instant("from", f.getFrom()) : now;
        if (!f.hasTo()) {
            throw usage(
                    "a freeze needs an end; 'rota hold --all REASON' stops everything until somebody lets it go on");
        }
        Instant to = instant("to", f.getTo());
        if (!to.isAfter(from)) {
            throw usage("the freeze would end at " + to + ", not after it begins at " + from);
        }
        if (!to.isAfter(now)) {
            throw usage("the freeze would be over already: it ends at " + to + ", and now it is " + now);
        }
        if (Duration.between(from, to).compareTo(MAX_FREEZE) > 0) {
            throw usage("a freeze lasts at most " + MAX_FREEZE.toDays() + " days, and from " + from + " to " + to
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
            throw usage("at most " + MAX_CLUSTERS + " clusters can be named, not " + s.getClustersCount()
                    + "; without any it is about all");
        }
        for (String cluster : s.getClustersList()) {
            if (inventory.cluster(cluster).isEmpty()) {
                throw new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_CLUSTER,
                        "there is no cluster '" + shown(cluster) + "'; known are: "
                                + String.join(
                                        ", ",
                                        inventory.clusters().stream()
                                                .map(Inventory.Cluster::name)
                                                .toList()));
            }
        }
        for (String operation : s.getOperationsList()) {
            if (!OPERATIONS.contains(operation)) {
                throw usage("an operation is " + String.join(", ", OPERATIONS) + ", not '" + shown(operation) + "'");
            }
        }
        Set<Mode> modes = new HashSet<>();
        for (String mode : s.getModesList()) {
            modes.add(Mode.of(mode).orElseThrow(() -> usage("a mode is soft or full-stop, not '" + shown(mode) + "'")));
        }
        return new Scope(new TreeSet<>(s.getClustersList()), new TreeSet<>(s.getOperationsList()), modes);
    }
}
