package dev.rota.coordinator.notification;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.engine.CanaryPause;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives notifications from a committed entry and its state change, with the same ids on every coordinator. */
public final class NotificationRules {
    /** Wait reasons that need no further notification once the wait is known: they are expected, or reported elsewhere. */
    private static final Set<String> NO_NEWS = Set.of(
            CalendarAdmission.OUTSIDE_WINDOW,
            CalendarAdmission.TOO_SHORT,
            CalendarAdmission.CLOCK_SKEW,
            CalendarAdmission.ALL_HELD);

    private final long index;
    private final Instant at;
    private final List<Notification> all = new ArrayList<>();

    private NotificationRules(long index, Instant at) {
        this.index = index;
        this.at = at;
    }

    /** The entry's notifications, ordered by id. Most entries have none. */
    public static List<Notification> of(long index, Entry entry, CoordinatorState before, CoordinatorState after) {
        List<Notification> own = own(index, entry, before, after);
        if (own.isEmpty() || !own.get(0).rollout().isEmpty()) {
            return own;
        }
        // A global change may hold a rollout immediately.
        NotificationRules told = new NotificationRules(index, own.get(0).at());
        told.all.addAll(own);
        for (RolloutState r : after.rollouts().values()) {
            before.rollout(r.id()).filter(was -> !was.equals(r)).ifPresent(was -> told.changed(was, r));
        }
        return List.copyOf(told.all);
    }

    /** The notification for a new plan that needs an approval. */
    public static List<Notification> approval(long index, Plan plan) {
        return one(
                index,
                plan.createdAt(),
                NotificationKind.APPROVAL,
                new TreeSet<>(Set.of(plan.cluster())),
                plan.createdBy() + " made a plan for " + plan.cluster() + " that needs approval: "
                        + RolloutDescriptions.title(plan) + ", " + plan.mode().label(),
                "rota plan show " + plan.id().substring(0, 12));
    }

    private static List<Notification> own(long index, Entry entry, CoordinatorState before, CoordinatorState after) {
        if (before.equals(after)) {
            return List.of();
        }
        if (entry instanceof Entry.RolloutChanged e) {
            NotificationRules told = new NotificationRules(index, e.event().at());
            Optional<RolloutState> earlier = before.rollout(e.rolloutId());
            after.rollout(e.rolloutId()).ifPresent(r -> earlier.ifPresent(was -> told.changed(was, r, e.event())));
            return List.copyOf(told.all);
        } else if (entry instanceof Entry.RolloutStarted e) {
            NotificationRules told = new NotificationRules(index, e.at());
            after.rollout(e.rolloutId()).ifPresent(r -> {
                told.about(
                        r,
                        NotificationKind.STARTED,
                        "",
                        "",
                        RolloutDescriptions.started(r),
                        "rota rollouts watch " + r.id());
                told.status(new RolloutStatus.Running(), r);
            });
            return List.copyOf(told.all);
        } else if (entry instanceof Entry.RunStarted e) {
            return RunNotifications.of(
                    index, e.at(), before.runs().nextId(e.script().name()), before, after);
        } else if (entry instanceof Entry.RunChanged e) {
            return RunNotifications.of(index, e.event().at(), e.runId(), before, after);
        }
        return calendar(index, entry, before);
    }

    private static List<Notification> calendar(long index, Entry entry, CoordinatorState before) {
        if (entry instanceof Entry.FreezeAdded e) {
            Freeze f = e.freeze();
            return one(
                    index,
                    f.at(),
                    NotificationKind.FREEZE_ADDED,
                    f.scope().clusters(),
                    RolloutDescriptions.added(f),
                    "rota freezes list");
        } else if (entry instanceof Entry.FreezeRemoved e) {
            Freeze f = before.calendar().freezes().get(e.name());
            return f == null
                    ? List.of()
                    : one(
                            index,
                            e.at(),
                            NotificationKind.FREEZE_REMOVED,
                            f.scope().clusters(),
                            e.by() + " removed freeze " + f.name() + ", which was to end at " + f.to(),
                            "rota freezes list");
        } else if (entry instanceof Entry.CalendarChanged e) {
            return changed(index, e, before);
        } else if (entry instanceof Entry.AllHeld e) {
            return one(
                    index,
                    e.standstill().at(),
                    NotificationKind.ALL_HELD,
                    new TreeSet<>(),
                    e.standstill().sentence(),
                    "rota hold --release");
        } else if (entry instanceof Entry.AllReleased e) {
            return one(
                    index,
                    e.at(),
                    NotificationKind.ALL_RELEASED,
                    new TreeSet<>(),
                    e.by() + " resumed all rollouts",
                    "rota rollouts list");
        } else if (entry instanceof Entry.Announced e) {
            SortedSet<String> clusters = new TreeSet<>(e.cluster().isEmpty() ? List.of() : List.of(e.cluster()));
            if (e.silent().isPresent()) {
                String rollout = e.silent().get().rolloutId();
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.HELD,
                        WaitExplanation.AGENT_SILENT,
                        clusters,
                        rollout,
                        e.silent().get().node(),
                        e.text(),
                        e.at(),
                        "rota why " + rollout));
            }
            if (e.requestId().startsWith(Entry.Announced.SERVICE_DOWN)) {
                NotificationRules told = new NotificationRules(index, e.at());
                before.rollout(e.requestId().substring(Entry.Announced.SERVICE_DOWN.length()))
                        .ifPresent(r -> told.about(
                                r, NotificationKind.HELD, DiagnosticCode.SERVICE_DOWN.name(), "", e.text(), why(r)));
                return List.copyOf(told.all);
            }
            if (e.requestId().startsWith(Entry.Announced.SMOKE_FAILED)) {
                String change = e.requestId().substring(e.requestId().lastIndexOf('/') + 1);
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.HELD,
                        HoldCode.SMOKE_FAILED.name(),
                        clusters,
                        change,
                        "",
                        e.text(),
                        e.at(),
                        SmokeAlarmText.command(before, e.cluster(), change)));
            }
            if (e.requestId().startsWith(Entry.Announced.REHEARSAL)) {
                String[] parts = e.requestId().split("/", -1);
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.REHEARSAL,
                        parts[parts.length - 1],
                        clusters,
                        "",
                        "",
                        e.text(),
                        e.at(),
                        "rota rehearse show " + parts[1]));
            }
            if (e.requestId().startsWith(Entry.Announced.SCRIPT)) {
                String[] parts = e.requestId().split("/", -1);
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.of(parts[1]).orElse(NotificationKind.HELD),
                        parts[2],
                        clusters,
                        "",
                        "",
                        e.text(),
                        e.at(),
                        "rota run list " + parts[3]));
            }
            if (e.requestId().startsWith(Entry.Announced.COPIES)) {
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.HELD,
                        e.requestId().split("/", -1)[1],
                        clusters,
                        "",
                        "",
                        e.text(),
                        e.at(),
                        "rota doctor " + e.cluster()));
            }
            if (e.requestId().startsWith(Entry.Announced.RELEASE)) {
                return List.of(new Notification(
                        new NotificationId(index, 1),
                        NotificationKind.RELEASE,
                        e.requestId().split("/", -1)[1],
                        clusters,
                        "",
                        "",
                        e.text(),
                        e.at(),
                        "rota why " + e.cluster()));
            }
            return e.requestId().startsWith(Entry.Announced.CERTIFICATE_EXPIRY)
                    ? one(index, e.at(), NotificationKind.CERTIFICATE_EXPIRY, clusters, e.text(), "rota doctor")
                    : one(index, e.at(), NotificationKind.ANNOUNCEMENT, clusters, e.text(), "");
        }
        return List.of();
    }

    /** Combines all added freezes into one notification, and all removed ones into another. */
    private static List<Notification> changed(long index, Entry.CalendarChanged e, CoordinatorState before) {
        SortedMap<NotificationKind, List<Notification>> byKind = new TreeMap<>();
        e.changes().stream()
                .flatMap(change -> calendar(index, change, before).stream())
                .forEach(n -> byKind.computeIfAbsent(n.kind(), kind -> new ArrayList<>())
                        .add(n));
        List<Notification> all = new ArrayList<>();
        byKind.forEach((kind, same) -> {
            Notification first = same.get(0);
            SortedSet<String> clusters = new TreeSet<>();
            if (same.stream().noneMatch(n -> n.clusters().isEmpty())) {
                same.forEach(n -> clusters.addAll(n.clusters()));
            }
            String others = same.size() == 1 ? "" : "; and " + (same.size() - 1) + " more from the same import";
            NotificationId id = new NotificationId(index, all.size() + 1);
            all.add(new Notification(
                    id, kind, "", clusters, "", "", first.sentence() + others, first.at(), first.command()));
        });
        return List.copyOf(all);
    }

    private static List<Notification> one(
            long index,
            Instant at,
            NotificationKind kind,
            SortedSet<String> clusters,
            String sentence,
            String command) {
        return List.of(
                new Notification(new NotificationId(index, 1), kind, "", clusters, "", "", sentence, at, command));
    }

    private void about(
            RolloutState r, NotificationKind kind, String code, String node, String sentence, String command) {
        all.add(new Notification(
                new NotificationId(index, all.size() + 1),
                kind,
                code,
                new TreeSet<>(Set.of(r.plan().cluster())),
                r.id(),
                node,
                sentence,
                at,
                command));
    }

    private void changed(RolloutState was, RolloutState r, Event event) {
        String node = event instanceof Event.StepReported s
                ? s.key().node()
                : event instanceof Event.GateObserved l ? l.node() : "";
        if (!node.isEmpty() && serves(was, r, node)) {
            about(
                    r,
                    NotificationKind.NODE_DONE,
                    "",
                    node,
                    RolloutDescriptions.done(was, r, node),
                    "rota rollouts show " + r.id());
        }
        changed(was, r);
    }

    private void changed(RolloutState was, RolloutState r) {
        if (!was.admission().equals(r.admission())) {
            admission(was, r);
        }
        if (!was.status().equals(r.status())) {
            status(was.status(), r);
        }
    }

    /** Whether the node's turn has just ended: it has returned to service, or was verified without leaving service. */
    private static boolean serves(RolloutState was, RolloutState r, String node) {
        boolean proven =
                !was.facts().verified().contains(node) && r.facts().verified().contains(node);
        return r.facts().serving(node) && (proven || !was.facts().serving(node));
    }

    private void admission(RolloutState was, RolloutState r) {
        CalendarAdmission before = was.admission();
        CalendarAdmission now = r.admission();
        if (r.status().ended()) {
            return;
        }
        if (now.code().equals(CalendarAdmission.CLOCK_SKEW) && !before.code().equals(CalendarAdmission.CLOCK_SKEW)) {
            about(r, NotificationKind.CLOCK_PROBLEM, CalendarAdmission.CLOCK_SKEW, "", now.sentence(), "rota doctor");
        }
        if (!now.code().equals(CalendarAdmission.OUTSIDE_WINDOW)) {
            return;
        }
        boolean closed = before.code().isEmpty() && before.until().isPresent();
        boolean byPerson =
                was.status().waitsSince().isPresent() && !(was.status() instanceof RolloutStatus.WaitingForCalendar);
        Optional<Instant> passed = before.next()
                .filter(t -> !before.code().isEmpty()
                        && !t.isAfter(at)
                        && !now.next().equals(before.next()));
        if (closed && byPerson) {
            String sentence =
                    "the window closed while " + RolloutDescriptions.does(r.plan()) + " was waiting for an operator";
            missed(r, now.code(), sentence, now.next());
        } else if (before.code().equals(CalendarAdmission.BUSY) && !byPerson) {
            String sentence = "the window closed before " + RolloutDescriptions.does(r.plan()) + " could continue: "
                    + before.sentence();
            missed(r, before.code(), sentence, now.next());
        } else if (passed.isPresent()) {
            missed(
                    r,
                    now.code(),
                    "no coordinator was available during the opening at " + passed.get() + ", so "
                            + RolloutDescriptions.does(r.plan()) + " missed it",
                    now.next());
        }
    }

    private void missed(RolloutState r, String code, String sentence, Optional<Instant> next) {
        about(r, NotificationKind.MISSED, code, "", sentence + RolloutDescriptions.next(next), why(r));
    }

    private void status(RolloutStatus was, RolloutState r) {
        if (r.status().ended()) {
            boolean left = !r.facts().outOfService().isEmpty();
            String command = left ? "rota doctor " + r.plan().cluster() : "rota rollouts report " + r.id();
            about(r, NotificationKind.FINISHED, r.status().label(), "", RolloutDescriptions.finished(r), command);
        } else if (r.status() instanceof RolloutStatus.WaitingForCalendar b) {
            barred(was, r, b);
        } else if (r.status() instanceof RolloutStatus.Running && was instanceof RolloutStatus.WaitingForCalendar b) {
            String sentence = RolloutDescriptions.does(r.plan())
                    + " resumed; it had been waiting for the calendar since " + b.since();
            about(r, NotificationKind.OPENED, "", "", sentence, "rota rollouts watch " + r.id());
        } else if (r.status() instanceof RolloutStatus.Held h) {
            boolean known = was instanceof RolloutStatus.Held w
                    && w.since().equals(h.since())
                    && w.code().equals(h.code());
            if (!known) {
                held(r, h.code(), h.node(), NoticeText.of(h));
            }
        } else if (r.status() instanceof RolloutStatus.Unconfirmed u) {
            held(r, DiagnosticCode.MANUAL_STEP.name(), "", WaitExplanation.manual(r, u));
        } else {
            CanaryPause.of(r).ifPresent(p -> held(r, DiagnosticCode.PAUSED_AFTER_CANARY.name(), "", p.sentence()));
        }
    }

    private void barred(RolloutStatus was, RolloutState r, RolloutStatus.WaitingForCalendar b) {
        boolean waited = was instanceof RolloutStatus.WaitingForCalendar;
        boolean same =
                was instanceof RolloutStatus.WaitingForCalendar w && w.code().equals(b.code());
        if (waited && !same && b.code().equals(CalendarAdmission.TOO_SHORT)) {
            String sentence = b.sentence() + "; " + RolloutDescriptions.does(r.plan()) + " misses this opening";
            missed(r, b.code(), sentence, b.next());
        } else if (waited ? !same && !NO_NEWS.contains(b.code()) : !b.code().equals(CalendarAdmission.CLOCK_SKEW)) {
            String sentence = b.sentence() + "; " + RolloutDescriptions.does(r.plan()) + " is waiting for "
                    + (b.code().equals(CalendarAdmission.BUSY) ? "its turn" : "the calendar")
                    + RolloutDescriptions.next(b.next());
            about(r, NotificationKind.WAITING, b.code(), "", sentence, why(r));
        }
    }

    private void held(RolloutState r, String code, String node, String sentence) {
        about(
                r,
                NotificationKind.HELD,
                code,
                node,
                sentence + "; " + RolloutDescriptions.does(r.plan()) + " is waiting for an operator",
                why(r));
    }

    private static String why(RolloutState r) {
        return "rota why " + r.id();
    }
}
