package dev.rota.coordinator.web;

import com.google.common.collect.Lists;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.CalendarService;
import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.coordinator.web.view.CalendarDays;
import dev.rota.coordinator.web.view.Slice;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.ListRunsRequest;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.StandingScript;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The calendar, the history of rollouts, the releases, and the audit log. */
final class RecordPages {
    private static final int UNDOABLE_CHECKED = 3;
    private static final int PER_PAGE = 50;

    private final ConsoleServices services;

    RecordPages(ConsoleServices services) {
        this.services = services;
    }

    Reply calendar(Visit visit) throws Refusal {
        CalendarService service = services.api().calendar();
        Calendar calendar = visit.read(service::calendar, GetCalendarRequest.getDefaultInstance());
        WindowPreview preview = visit.read(
                service::preview,
                PreviewWindowsRequest.newBuilder()
                        .setCount(CalendarDays.MAX_OPENINGS)
                        .build());
        List<String> zones = Stream.concat(
                        calendar.getWindowsList().stream()
                                .filter(w -> w.getProblem().isEmpty())
                                .map(Window::getZone),
                        Stream.of("UTC"))
                .distinct()
                .toList();
        String zone = ZoneId.getAvailableZoneIds().contains(visit.field("zone")) ? visit.field("zone") : zones.get(0);
        List<StandingScript> standing = visit.read(services.api().scripts()::list, ListRunsRequest.getDefaultInstance())
                .getStandingList();
        Status status = visit.read(services.api().status()::getStatus, GetStatusRequest.getDefaultInstance());
        return visit.page(
                "calendar",
                Map.of(
                        "calendar",
                        calendar,
                        "alarms",
                        preview.getAlarmsList(),
                        "clusters",
                        status.getClustersList(),
                        "zones",
                        zones,
                        "days",
                        new CalendarDays(calendar, preview, standing, ZoneId.of(zone), visit.number("page")),
                        "runs",
                        status.getRunsList(),
                        "standing",
                        standing,
                        "waiting",
                        visit.read(services.queries()::history).stream()
                                .filter(r -> r.state().equals("waiting"))
                                .toList()));
    }

    Reply history(Visit visit) throws Refusal {
        String cluster = visit.field("cluster");
        List<Summary> rollouts = visit.read(services.queries()::history).stream()
                .filter(r -> cluster.isEmpty() || r.cluster().equals(cluster))
                .toList();
        Slice<Summary> page = Slice.of(rollouts, visit.number("page"), PER_PAGE);
        return visit.page("history", Map.of("cluster", cluster, "rollouts", page, "undoable", undoable(visit, page)));
    }

    /** Checks only the newest upgrades of each cluster, because reading a large rollout is expensive. */
    private Set<String> undoable(Visit visit, Slice<Summary> page) throws Refusal {
        Map<String, Integer> checked = new HashMap<>();
        Set<String> ids = new HashSet<>();
        for (Summary row : page.items()) {
            if (row.operation().equals("upgrade")
                    && checked.merge(row.cluster(), 1, Integer::sum) <= UNDOABLE_CHECKED) {
                GetRolloutRequest q =
                        GetRolloutRequest.newBuilder().setRollout(row.id()).build();
                if (visit.read(services.api().rollouts()::getAtOnce, q).getRollbackPlannable()) {
                    ids.add(row.id());
                }
            }
        }
        return ids;
    }

    Reply releases(Visit visit) throws Refusal {
        List<Release> catalogue = visit.read(services.api().releases()::list, ListReleasesRequest.getDefaultInstance())
                .getReleasesList();
        return visit.page(
                "releases",
                Map.of(
                        "clusters",
                        visit.read(services.api().status()::getStatus, GetStatusRequest.getDefaultInstance())
                                .getReleasesList(),
                        "policies",
                        visit.read(services.queries()::policies),
                        "catalogue",
                        Slice.of(Lists.reverse(catalogue), visit.number("page"), PER_PAGE)));
    }

    Reply audit(Visit visit) throws Refusal {
        ListAuditEventsRequest q = ListAuditEventsRequest.newBuilder()
                .setActor(visit.field("actor"))
                .setCluster(visit.field("cluster"))
                .setAction(visit.field("action"))
                .setDenied(!visit.field("denied").isEmpty())
                .setBefore(visit.number("before"))
                .setLimit(PER_PAGE)
                .build();
        return visit.page("audit", Map.of("query", q, "events", visit.read(services.audit()::list, q)));
    }
}
