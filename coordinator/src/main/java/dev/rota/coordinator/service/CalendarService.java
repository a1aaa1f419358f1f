package dev.rota.coordinator.service;

import static dev.rota.coordinator.service.request.Requests.requestId;
import static dev.rota.coordinator.service.request.Requests.usage;

import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.calendar.CalendarChanges;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.CalendarRequests;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.rights.ResponseFilter;
import dev.rota.coordinator.service.view.CalendarViews;
import dev.rota.coordinator.service.view.WindowPreviews;
import dev.rota.wire.operator.v1.AddFreezeRequest;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.RemoveFromCalendarRequest;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Manages windows, freezes and the global hold. See {@link OperatorApi} for the contract. */
public final class CalendarService {
    private static final int OPENINGS = 3;
    private static final int MAX_OPENINGS = 100;
    private static final int PREVIEWED = 10;
    private static final int MAX_PREVIEWED = 1000;
    private final RequestGate gate;
    private final StateReader state;
    private final ClusterConfig config;
    private final CalendarChanges changes;
    private final WindowPreviews previews;
    private final Clock clock;

    CalendarService(
            RequestGate gate,
            StateReader state,
            ClusterConfig config,
            CalendarChanges changes,
            WindowPreviews previews,
            Clock clock) {
        this.gate = gate;
        this.state = state;
        this.config = config;
        this.changes = changes;
        this.previews = previews;
        this.clock = clock;
    }

    private CalendarRequests asked(String by) {
        return new CalendarRequests(config.inventory(), by, clock.now());
    }

    public CompletableFuture<dev.rota.wire.operator.v1.Window> addWindow(Identity caller, AddWindowRequest q) {
        return gate.call(caller, Role.OPERATOR, Requirement.NONE, by -> {
            requestId(q.getRequestId());
            gate.require(
                    caller,
                    rights -> rights.calendarEntry(q.getWindow().getScope().getClustersList()));
            Window window = asked(by).window(q.getWindow());
            gate.require(caller, rights -> rights.windowName(window.name()));
            return gate.respond(changes.add(q.getRequestId(), window, q.getReplace()), this::view);
        });
    }

    /** Removes a window that no rollout or run needs. */
    public CompletableFuture<dev.rota.wire.operator.v1.Window> removeWindow(
            Identity caller, RemoveFromCalendarRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.removeWindow(q), by -> {
            requestId(q.getRequestId());
            String name = CalendarRequests.name("window", q.getName());
            return gate.respond(
                    changes.removeWindow(q.getRequestId(), name, q.getForce(), by),
                    w -> w.map(this::view)
                            .orElseGet(() -> dev.rota.wire.operator.v1.Window.newBuilder()
                                    .setName(name)
                                    .build()));
        });
    }

    private dev.rota.wire.operator.v1.Window view(Window w) {
        return CalendarViews.window(w, state.get().calendar().freezes().values(), clock.now(), OPENINGS);
    }

    /** Adds or replaces a freeze. */
    public CompletableFuture<Freeze> addFreeze(Identity caller, AddFreezeRequest q) {
        return gate.call(caller, Role.OPERATOR, Requirement.NONE, by -> {
            requestId(q.getRequestId());
            gate.require(
                    caller,
                    rights -> rights.calendarEntry(q.getFreeze().getScope().getClustersList()));
            var freeze = asked(by).freeze(q.getFreeze());
            gate.require(caller, rights -> rights.freezeName(freeze.name()));
            return gate.respond(changes.add(q.getRequestId(), freeze, q.getReplace()), CalendarViews::freeze);
        });
    }

    public CompletableFuture<Freeze> removeFreeze(Identity caller, RemoveFromCalendarRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.removeFreeze(q), by -> {
            requestId(q.getRequestId());
            String name = CalendarRequests.name("freeze", q.getName());
            return gate.respond(
                    changes.removeFreeze(q.getRequestId(), name, by),
                    f -> f.map(CalendarViews::freeze)
                            .orElseGet(() -> Freeze.newBuilder().setName(name).build()));
        });
    }

    /** Pauses all rollouts at their next safe point. */
    public CompletableFuture<Calendar> holdAll(Identity caller, HoldAllRequest q) {
        return gate.call(caller, Role.OPERATOR, by -> {
            requestId(q.getRequestId());
            return gate.respond(
                    changes.holdAll(q.getRequestId(), CalendarRequests.reason(q.getReason()), by),
                    c -> CalendarViews.calendar(c, clock.now(), OPENINGS));
        });
    }

    /** Ends the global hold. */
    public CompletableFuture<Calendar> releaseAll(Identity caller, ReleaseAllRequest q) {
        return gate.call(caller, Role.OPERATOR, by -> {
            requestId(q.getRequestId());
            return gate.respond(
                    changes.releaseAll(q.getRequestId(), by), c -> CalendarViews.calendar(c, clock.now(), OPENINGS));
        });
    }

    /** Shows windows, freezes and the global hold. */
    public CompletableFuture<Calendar> calendar(Identity caller, GetCalendarRequest q) {
        return gate.read(
                caller,
                Requirement.NONE,
                () -> new ResponseFilter(gate.rights(caller))
                        .calendar(CalendarViews.calendar(
                                state.get().calendar(),
                                clock.now(),
                                count("openings", q.getOpenings(), OPENINGS, MAX_OPENINGS))));
    }

    private static int count(String what, int asked, int unsaid, int most) throws Refusal {
        if (asked < 0 || asked > most) {
            throw usage("expected at most " + most + " " + what + ", found " + Integer.toUnsignedString(asked));
        }
        return asked == 0 ? unsaid : asked;
    }

    /** Lists the next openings of stored windows or of a draft. */
    public CompletableFuture<WindowPreview> preview(Identity caller, PreviewWindowsRequest q) {
        return gate.read(
                caller,
                rights -> {
                    rights.clusterIfNamed(q.getCluster());
                    for (String cluster : q.getDraft().getScope().getClustersList()) {
                        rights.cluster(cluster);
                    }
                },
                () -> {
                    int count = count("openings", q.getCount(), PREVIEWED, MAX_PREVIEWED);
                    Optional<String> cluster = q.getCluster().isEmpty()
                            ? Optional.empty()
                            : Optional.of(config.cluster(q.getCluster()).name());
                    Instant now = clock.now();
                    ClusterRights visible = gate.rights(caller);
                    dev.rota.coordinator.domain.calendar.Calendar calendar =
                            visible.visible(state.get().calendar());
                    if (q.hasDraft()) {
                        if (!q.getName().isEmpty()) {
                            throw usage("preview either a new window or an existing one, not both");
                        }
                        Window draft = draft(q);
                        SortedMap<String, Window> windows = new TreeMap<>(calendar.windows());
                        windows.put(draft.name(), draft);
                        return previews.of(calendar.withWindows(windows), List.of(draft), cluster, visible, count, now);
                    }
                    return previews.of(calendar, chosen(calendar, q.getName(), cluster), cluster, visible, count, now);
                });
    }

    private Window draft(PreviewWindowsRequest q) throws Refusal {
        var named = q.getDraft().getName().isEmpty()
                ? q.getDraft().toBuilder().setName("draft").build()
                : q.getDraft();
        Window draft = asked("").window(named);
        Optional<String> problem = Openings.problem(draft);
        if (problem.isPresent()) {
            throw CalendarChanges.broken(draft, problem.get());
        }
        return draft;
    }

    private static Collection<Window> chosen(
            dev.rota.coordinator.domain.calendar.Calendar calendar, String name, Optional<String> cluster)
            throws Refusal {
        if (name.isEmpty()) {
            return calendar.windows().values().stream()
                    .filter(w -> w.scope().clusters().isEmpty()
                            || cluster.filter(c -> !w.scope().clusters().contains(c))
                                    .isEmpty())
                    .toList();
        }
        Window window = calendar.windows().get(name);
        if (window == null) {
            throw CalendarChanges.noWindow(name, calendar);
        }
        return List.of(window);
    }
}
