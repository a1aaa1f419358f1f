package dev.rota.coordinator.web;

import com.google.protobuf.Timestamp;
import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.CalendarService;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.web.view.Links;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.Window;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;

/** Adds and removes windows, freezes and the global pause. */
final class CalendarActions {
    private final CalendarService calendar;

    CalendarActions(ConsoleServices services) {
        this.calendar = services.api().calendar();
    }

    /** The fields are named like the options of {@code rota freezes add}. */
    Reply addFreeze(Visit visit) throws Refusal {
        AddFreezeRequest.Builder q = AddFreezeRequest.newBuilder().setRequestId(Visit.requestId());
        q.getFreezeBuilder().setReason(visit.field("reason")).setTo(time(visit, "to"));
        if (!visit.field("from").isEmpty()) {
            q.getFreezeBuilder().setFrom(time(visit, "from"));
        }
        if (!visit.field("cluster").isEmpty()) {
            q.getFreezeBuilder().getScopeBuilder().addClusters(visit.field("cluster"));
        }
        var unused = visit.change("AddFreeze", calendar::addFreeze, q.build());
        return toCalendar(visit);
    }

    private static Timestamp time(Visit visit, String name) throws Refusal {
        try {
            return TimeCodec.timestamp(LocalDateTime.parse(visit.field(name))
                    .atZone(ZoneId.of(visit.field("zone")))
                    .toInstant());
        } catch (DateTimeException e) {
            Refusal refusal = Requests.usage(
                    "expected a time such as 2027-03-28T02:30 in a known zone, found '" + visit.field(name) + "'");
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    Reply removeFreeze(Visit visit) throws Refusal {
        RemoveFromCalendarRequest q = removal(visit);
        visit.requireSeen(
                "freeze " + q.getName(),
                current(visit).getFreezesList().stream()
                        .filter(freeze -> freeze.getName().equals(q.getName()))
                        .map(Freeze::getAt)
                        .findFirst());
        var unused = visit.change("RemoveFreeze", calendar::removeFreeze, q);
        return toCalendar(visit);
    }

    Reply pauseAll(Visit visit) throws Refusal {
        HoldAllRequest q = HoldAllRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setReason(visit.field("reason"))
                .build();
        var unused = visit.change("HoldAll", calendar::holdAll, q);
        return Reply.redirect("/");
    }

    Reply resumeAll(Visit visit) throws Refusal {
        visit.requireSeen(
                "the pause",
                Optional.of(current(visit))
                        .filter(Calendar::hasStandstill)
                        .map(now -> now.getStandstill().getAt()));
        ReleaseAllRequest q =
                ReleaseAllRequest.newBuilder().setRequestId(Visit.requestId()).build();
        var unused = visit.change("ReleaseAll", calendar::releaseAll, q);
        return Reply.redirect("/");
    }

    /** The fields are named like the options of {@code rota windows add}. */
    Reply addWindow(Visit visit) throws Refusal {
        Duration length = Units.duration(visit.field("duration"))
                .orElseThrow(() -> Requests.usage(
                        "the length must be a time such as 90m or 4h, found '" + visit.field("duration") + "'"));
        AddWindowRequest.Builder q = AddWindowRequest.newBuilder().setRequestId(Visit.requestId());
        q.getWindowBuilder()
                .setName(visit.field("name"))
                .setZone(visit.field("zone"))
                .setStart(visit.field("start"))
                .setRule(visit.field("rule"))
                .setDurationMs(length.toMillis());
        if (!visit.field("cluster").isEmpty()) {
            q.getWindowBuilder().getScopeBuilder().addClusters(visit.field("cluster"));
        }
        var unused = visit.change("AddWindow", calendar::addWindow, q.build());
        return toCalendar(visit);
    }

    Reply removeWindow(Visit visit) throws Refusal {
        RemoveFromCalendarRequest q = removal(visit);
        visit.requireSeen(
                "window " + q.getName(),
                current(visit).getWindowsList().stream()
                        .filter(window -> window.getName().equals(q.getName()))
                        .map(Window::getAt)
                        .findFirst());
        var unused = visit.change("RemoveWindow", calendar::removeWindow, q);
        return toCalendar(visit);
    }

    private static RemoveFromCalendarRequest removal(Visit visit) {
        return RemoveFromCalendarRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setName(visit.segment(1))
                .build();
    }

    private Calendar current(Visit visit) throws Refusal {
        return visit.read(calendar::calendar, GetCalendarRequest.getDefaultInstance());
    }

    private static Reply toCalendar(Visit visit) {
        return Reply.redirect(Links.with("/calendar", "zone", visit.field("zone")));
    }
}
