package dev.rota.coordinator.runtime.calendar;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits changes to windows, freezes and the global pause. A repeated request gets its original response while its
 * subject still exists. Thread-safe.
 */
public final class CalendarChanges {
    private static final Logger LOG = LoggerFactory.getLogger(CalendarChanges.class);

    /** The subject recorded for requests that pause or resume all rollouts. */
    private static final String ALL = "all";

    private final StateReader state;
    private final Proposer proposer;
    private final Clock clock;

    public CalendarChanges(StateReader state, Proposer proposer, Clock clock) {
        this.state = state;
        this.proposer = proposer;
        this.clock = clock;
    }

    /**
     * Adds a window, unless it can never open.
     *
     * @param replace whether to replace a window of the same name, provided that the rollouts bound to it can continue
     */
    public CompletableFuture<Window> add(String requestId, Window window, boolean replace) {
        return proposer.submit(() -> {
            if (!repeated(requestId, window.name())) {
                Window before = calendar().windows().get(window.name());
                opens(window);
                if (before != null && !replace) {
                    throw taken("window", RefusalCode.WINDOW_EXISTS, window.name(), before.by());
                }
                WindowUsage.added(state.get(), window).notInUse();
                proposer.propose(new Entry.WindowAdded(requestId, window));
                proposer.onCommit(() ->
                        LOG.info("{} {} window {}", window.by(), before == null ? "added" : "replaced", window.name()));
            }
            return calendar().windows().getOrDefault(window.name(), window);
        });
    }

    private void opens(Window window) throws Refusal {
        Optional<String> problem = Openings.problem(window);
        if (problem.isPresent()) {
            throw broken(window, problem.get());
        }
        if (!Openings.after(window, clock.now()).hasNext()) {
            throw new Refusal(
                    Kind.USAGE,
                    RefusalCode.WINDOW_OVER,
                    "window " + window.name() + " would never open: all its openings are in the past; it starts at "
                            + window.start() + " " + window.zone()
                            + (window.rule().isEmpty() ? " and does not recur" : " and recurs by " + window.rule()));
        }
    }

    /** The refusal of a window that can never open. */
    public static Refusal broken(Window window, String problem) {
        return new Refusal(Kind.USAGE, RefusalCode.WINDOW_BROKEN, "window " + window.name() + ": " + problem);
    }

    private static Refusal taken(String what, RefusalCode code, String name, String by) {
        return new Refusal(
                Kind.REFUSED,
                code,
                what + " " + name + " already exists, added by " + by + "; choose another name, or use --replace");
    }

    /**
     * Removes a window and returns it; empty for a repeated request.
     *
     * @param force whether to remove it even if unapplied plans need it
     */
    public CompletableFuture<Optional<Window>> removeWindow(String requestId, String name, boolean force, String by) {
        return proposer.submit(() -> {
            Window before = calendar().windows().get(name);
            if (!repeated(requestId, name)) {
                if (before == null) {
                    throw noWindow(name, calendar());
                }
                WindowUsage use = WindowUsage.removed(state.get(), name);
                use.notInUse();
                if (!force) {
                    use.notPlanned();
                }
                proposer.propose(new Entry.WindowRemoved(requestId, name, by, clock.now()));
                proposer.onCommit(() -> LOG.info("{} removed window {}", by, name));
            }
            return Optional.ofNullable(before);
        });
    }

    /**
     * Adds a freeze, generating a name if it has none.
     *
     * @param replace whether to replace a freeze of the same name
     */
    public CompletableFuture<Freeze> add(String requestId, Freeze freeze, boolean replace) {
        return proposer.submit(() -> {
            String before = state.get().requests().get(requestId);
            Freeze named = freeze.name().isEmpty() ? named(freeze, before == null ? freeName() : before) : freeze;
            if (!repeated(requestId, named.name())) {
                Freeze same = calendar().freezes().get(named.name());
                if (same != null && same.to().isAfter(freeze.at()) && !replace) {
                    throw taken("freeze", RefusalCode.FREEZE_EXISTS, named.name(), same.by());
                }
                proposer.propose(new Entry.FreezeAdded(requestId, named));
                proposer.onCommit(() -> LOG.info(
                        "{} added freeze {}, {} to {}: {}",
                        named.by(),
                        named.name(),
                        named.from(),
                        named.to(),
                        named.reason()));
            }
            return calendar().freezes().getOrDefault(named.name(), named);
        });
    }

    private static Freeze named(Freeze f, String name) {
        return new Freeze(name, f.from(), f.to(), f.scope(), f.reason(), f.by(), f.at());
    }

    /** Avoids the names in recent requests, because a removal that was meant for an earlier freeze must not find this one. */
    private String freeName() {
        Set<String> taken = new HashSet<>(state.get().requests().values());
        taken.addAll(calendar().freezes().keySet());
        int n = 1;
        while (taken.contains("freeze-" + n)) {
            n++;
        }
        return "freeze-" + n;
    }

    /** Removes a freeze and returns it; empty for a repeated request. */
    public CompletableFuture<Optional<Freeze>> removeFreeze(String requestId, String name, String by) {
        return proposer.submit(() -> {
            Freeze before = calendar().freezes().get(name);
            if (!repeated(requestId, name)) {
                if (before == null) {
                    throw unknown(
                            "freeze",
                            RefusalCode.NO_FREEZE,
                            name,
                            calendar().freezes().keySet());
                }
                proposer.propose(new Entry.FreezeRemoved(requestId, name, by, clock.now()));
                proposer.onCommit(() -> LOG.info("{} removed freeze {}", by, name));
            }
            return Optional.ofNullable(before);
        });
    }

    /** Pauses all rollouts at their next safe point. A further call replaces the reason. */
    public CompletableFuture<Calendar> holdAll(String requestId, String reason, String by) {
        return proposer.submit(() -> {
            if (!repeated(requestId, ALL)) {
                GlobalPause still = new GlobalPause(reason, by, clock.now());
                proposer.propose(new Entry.AllHeld(requestId, still));
                proposer.onCommit(() -> LOG.warn("{} paused all rollouts: {}", by, reason));
            }
            return calendar();
        });
    }

    /** Ends the global pause. */
    public CompletableFuture<Calendar> releaseAll(String requestId, String by) {
        return proposer.submit(() -> {
            if (!repeated(requestId, ALL)) {
                proposer.propose(new Entry.AllReleased(requestId, by, clock.now()));
                proposer.onCommit(() -> LOG.warn("{} resumed all rollouts", by));
            }
            return calendar();
        });
    }

    /** The refusal of a window that is not in the calendar. */
    public static Refusal noWindow(String name, Calendar calendar) {
        return unknown("window", RefusalCode.NO_WINDOW, name, calendar.windows().keySet());
    }

    private static Refusal unknown(String what, RefusalCode code, String name, Iterable<String> known) {
        String names = String.join(", ", known);
        return new Refusal(
                Kind.NOT_FOUND,
                code,
                "there is no " + what + " '" + name + "'; "
                        + (names.isEmpty()
                                ? "none exists; create one with 'rota " + what + "s add'"
                                : "known " + what + "s: " + names));
    }

    /** Whether the request has already been applied. Refuses a request id that was used for another subject. */
    private boolean repeated(String requestId, String subject) throws Refusal {
        Optional<String> before = Optional.ofNullable(state.get().requests().get(requestId));
        if (before.filter(s -> !s.equals(subject)).isPresent()) {
            throw new Refusal(
                    Kind.USAGE,
                    RefusalCode.REQUEST_ID,
                    "request id " + requestId + " was already used for " + before.get() + "; use a new id for "
                            + subject);
        }
        return before.isPresent();
    }

    private Calendar calendar() {
        return state.get().calendar();
    }
}
