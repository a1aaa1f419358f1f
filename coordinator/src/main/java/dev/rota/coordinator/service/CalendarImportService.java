package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.coordinator.calendar.ics.CalendarFile;
import dev.rota.coordinator.calendar.ics.ImportDiff;
import dev.rota.coordinator.calendar.ics.ImportProblem;
import dev.rota.coordinator.calendar.ics.ImportSource;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.calendar.CalendarImports;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.CalendarRequests;
import dev.rota.coordinator.service.view.CalendarViews;
import dev.rota.wire.operator.v1.CalendarChange;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.CalendarProblem;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Imports calendar files. See {@link OperatorApi} for the contract. */
public final class CalendarImportService {
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_EVENTS = 1000;
    private static final int MAX_PREFIX = 20;
    private static final int OPENINGS = 1;
    private final RequestGate gate;
    private final ClusterConfig config;
    private final CalendarImports imports;
    private final Clock clock;

    CalendarImportService(RequestGate gate, ClusterConfig config, CalendarImports imports, Clock clock) {
        this.gate = gate;
        this.config = config;
        this.imports = imports;
        this.clock = clock;
    }

    /** Imports a file atomically; a viewer may request a dry run. */
    public CompletableFuture<CalendarImport> run(Identity caller, ImportCalendarRequest q) {
        return gate.call(caller, q.getDryRun() ? Role.VIEWER : Role.OPERATOR, by -> {
            requestId(q.getRequestId());
            Instant now = clock.now();
            ImportSource source = source(q, by, now);
            if (q.getFreezes()) {
                return gate.respond(
                        imports.freezes(q.getRequestId(), source, q.getDryRun()),
                        d -> view(d, now, (f, b) -> b.setFreeze(CalendarViews.freeze(f))));
            } else {
                return gate.respond(
                        imports.windows(q.getRequestId(), source, q.getDryRun()),
                        d -> view(d, now, (w, b) -> b.setWindow(CalendarViews.window(w, List.of(), now, OPENINGS))));
            }
        });
    }

    private ImportSource source(ImportCalendarRequest q, String by, Instant now) throws Refusal {
        if (q.getFile().size() > MAX_FILE_BYTES) {
            throw usage("the calendar file is too large: expected at most " + MAX_FILE_BYTES + " bytes, found "
                    + q.getFile().size() + "; export only the maintenance calendar");
        }
        if (!q.getPrefix().isEmpty()) {
            CalendarRequests.name("calendar", q.getPrefix());
        }
        if (q.getPrefix().length() > MAX_PREFIX) {
            throw usage(
                    "the prefix must be at most " + MAX_PREFIX + " characters, to leave room for the event's title");
        }
        if (!q.getZone().isEmpty() && !ZoneId.getAvailableZoneIds().contains(q.getZone())) {
            throw usage("unknown time zone '" + q.getZone() + "'; use an IANA name such as Europe/Berlin");
        }
        CalendarFile file = CalendarFile.read(q.getFile().toByteArray(), q.getZone(), now);
        if (file.events().size() > MAX_EVENTS) {
            throw usage("the calendar file is too large: expected at most " + MAX_EVENTS
                    + " current or future events, found " + file.events().size()
                    + "; export only the maintenance calendar");
        }
        if (q.getPrune()
                && file.events().isEmpty()
                && file.skipped().isEmpty()
                && file.problems().isEmpty()) {
            throw usage(
                    "the file contains no events, which is probably a mistake; omit --prune, or remove entries with 'rota "
                            + (q.getFreezes() ? "freezes" : "windows") + " remove'");
        }
        var scope = new CalendarRequests(config.inventory(), by, now).scope(q.getScope());
        return new ImportSource(file, q.getPrefix(), scope, q.getPrune(), by, now);
    }

    private static <T> CalendarImport view(
            ImportDiff<T> difference, Instant now, BiConsumer<T, CalendarChange.Builder> what) {
        CalendarImport.Builder b =
                CalendarImport.newBuilder().setPassed(difference.passed()).setNow(TimeCodec.timestamp(now));
        for (ImportProblem p : difference.problems()) {
            b.addProblems(CalendarProblem.newBuilder()
                    .setLine(p.line())
                    .setEvent(p.title())
                    .setSentence(p.sentence()));
        }
        for (ImportDiff.Change<T> change : difference.changes()) {
            what.accept(
                    change.what(), b.addChangesBuilder().setChange(change.kind().label()));
        }
        return b.build();
    }
}
