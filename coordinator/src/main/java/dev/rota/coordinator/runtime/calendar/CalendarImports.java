package dev.rota.coordinator.runtime.calendar;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.calendar.ics.FreezeImport;
import dev.rota.coordinator.calendar.ics.ImportDiff;
import dev.rota.coordinator.calendar.ics.ImportDiff.Change;
import dev.rota.coordinator.calendar.ics.ImportDiff.Kind;
import dev.rota.coordinator.calendar.ics.ImportSource;
import dev.rota.coordinator.calendar.ics.WindowImport;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports iCalendar files atomically and idempotently. Thread-safe. */
public final class CalendarImports {
    private static final Logger LOG = LoggerFactory.getLogger(CalendarImports.class);

    private static final int MAX_CHANGES = Calendar.MAX_WINDOWS + Calendar.MAX_FREEZES;

    private final StateReader state;
    private final Proposer proposer;
    private final Executor executor;

    public CalendarImports(StateReader state, Proposer proposer, Executor executor) {
        this.state = state;
        this.proposer = proposer;
        this.executor = executor;
    }

    /** Imports the file's events as windows. */
    public CompletableFuture<ImportDiff<Window>> windows(String requestId, ImportSource source, boolean dryRun) {
        return take(requestId, source, dryRun, WindowImport::of, this::notInUse, change -> {
            Window w = change.what();
            return change.kind() == Kind.REMOVED
                    ? new Entry.WindowRemoved("", w.name(), source.by(), source.at())
                    : new Entry.WindowAdded("", w);
        });
    }

    /** Imports the file's events as freezes. */
    public CompletableFuture<ImportDiff<Freeze>> freezes(String requestId, ImportSource source, boolean dryRun) {
        return take(requestId, source, dryRun, FreezeImport::of, changes -> {}, change -> {
            Freeze f = change.what();
            return change.kind() == Kind.REMOVED
                    ? new Entry.FreezeRemoved("", f.name(), source.by(), source.at())
                    : new Entry.FreezeAdded("", f);
        });
    }

    /** Refuses changes that would deprive an active rollout or script run of its window. */
    private void notInUse(List<Change<Window>> changes) throws Refusal {
        CoordinatorState s = state.get();
        SortedMap<String, Window> after = new TreeMap<>(s.calendar().windows());
        for (Change<Window> change : changes) {
            Window w = change.what();
            if (change.kind() == Kind.REMOVED) {
                after.remove(w.name());
            } else {
                after.put(w.name(), w);
            }
        }
        for (Change<Window> change : changes) {
            new WindowUsage(s, change.what().name(), after).notInUse();
        }
    }

    private interface Check<T> {
        void of(List<Change<T>> changes) throws Refusal;
    }

    private <T> CompletableFuture<ImportDiff<T>> take(
            String requestId,
            ImportSource source,
            boolean dryRun,
            BiFunction<ImportSource, Calendar, ImportDiff<T>> compare,
            Check<T> check,
            Function<Change<T>, Entry> entry) {
        // Comparing expands every recurrence rule, so it runs off the loop and is repeated if the calendar changed
        // meanwhile.
        return proposer.submit(() -> state.get().calendar())
                .thenComposeAsync(
                        calendar -> {
                            ImportDiff<T> difference = compare.apply(source, calendar);
                            return proposer.submit(
                                    () -> calendar.equals(state.get().calendar())
                                            ? Optional.of(apply(requestId, source, dryRun, difference, check, entry))
                                            : Optional.<ImportDiff<T>>empty());
                        },
                        executor)
                .thenCompose(applied -> applied.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> take(requestId, source, dryRun, compare, check, entry)));
    }

    private <T> ImportDiff<T> apply(
            String requestId,
            ImportSource source,
            boolean dryRun,
            ImportDiff<T> difference,
            Check<T> check,
            Function<Change<T>, Entry> entry)
            throws Refusal {
        check.of(difference.changes());
        List<Entry> entries = new ArrayList<>();
        for (Change<T> change : difference.changes()) {
            if (change.kind() != Kind.UNCHANGED) {
                // Removals come first, to make room for additions.
                entries.add(change.kind() == Kind.REMOVED ? 0 : entries.size(), entry.apply(change));
            }
        }
        if (entries.size() > MAX_CHANGES) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.TOO_MANY_CHANGES,
                    "the file would change " + entries.size() + " windows or freezes, but the limits are "
                            + Calendar.MAX_WINDOWS + " windows and " + Calendar.MAX_FREEZES
                            + " freezes; export only the maintenance calendar");
        }
        if (!dryRun && !entries.isEmpty()) {
            proposer.propose(new Entry.CalendarChanged(requestId, entries));
            proposer.onCommit(() -> LOG.info("{} imported a calendar: {} changes", source.by(), entries.size()));
        }
        return difference;
    }
}
