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
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;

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
        return Reply.redirect("/calendar");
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
        RemoveFromCalendarRequest q = RemoveFromCalendarRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setName(visit.segment(1))
                .build();
        var unused = visit.change("RemoveFreeze", calendar::removeFreeze, q);
        return Reply.redirect("/calendar");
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
        return Reply.redirect(Links.with("/calendar", "zone", visit.field("zone")));
    }

    Reply removeWindow(Visit visit) throws Refusal {
        RemoveFromCalendarRequest q = RemoveFromCalendarRequest.newBuilder()
                .setRequestId(Visit.requestId())
                .setName(visit.segment(1))
                .build();
        var unused = visit.change("RemoveWindow", calendar::removeWindow, q);
        return Reply.redirect("/calendar");
    }
}
