package dev.rota.coordinator.domain.audit;

import com.google.common.collect.Comparators;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.pcollections.TreePMap;

/**
 * The retained audit events. Each {@link Pool} has its own limit, so that no flood of one kind evicts another. Immutable.
 *
 * @param events by key
 * @param sequence of the newest event
 */
public record AuditLog(SortedMap<String, AuditEvent> events, long sequence) {
    public static final AuditLog EMPTY = new AuditLog(TreePMap.empty(), 0);

    /** Room for requests with an unknown outcome, so that one in progress, which may yet be denied, evicts no change. */
    private static final int RESERVE = 2_000;

    /** Events that compete for the same space. */
    public enum Pool {
        CHANGES(20_000),
        CERTIFICATES(5_000),
        REJECTIONS(5_000);

        private final int limit;

        Pool(int limit) {
            this.limit = limit;
        }

        /** The number of events that are kept. */
        public int limit() {
            return limit;
        }

        static Pool of(AuditEvent event) {
            if (event.outcome().rejected()) {
                return REJECTIONS;
            }
            return event.origin().privileged() ? CHANGES : CERTIFICATES;
        }
    }

    /** Adds the reports, or merges them into the events with the same keys. Returns empty if nothing changes. */
    public Optional<AuditLog> with(Collection<AuditEvent> reports) {
        TreePMap<String, AuditEvent> all =
                events instanceof TreePMap<String, AuditEvent> persistent ? persistent : TreePMap.fromSortedMap(events);
        long newest = sequence;
        Set<Pool> touched = EnumSet.noneOf(Pool.class);
        for (AuditEvent report : reports) {
            AuditEvent known = all.get(report.key());
            AuditEvent event = known == null
                    ? report.placed(++newest, report.at(), report.lastAt(), report.count())
                    : known.merged(report);
            if (!event.equals(known)) {
                all = all.plus(event.key(), event);
                touched.add(Pool.of(event));
            }
        }
        for (Pool pool : touched) {
            all = all.size() > pool.limit ? all.minusAll(excess(all.values(), pool)) : all;
        }
        return touched.isEmpty() ? Optional.empty() : Optional.of(new AuditLog(all, newest));
    }

    /** The keys of the oldest events of a pool that exceed its limit. */
    private static List<String> excess(Collection<AuditEvent> all, Pool pool) {
        List<AuditEvent> members = all.stream().filter(e -> Pool.of(e) == pool).toList();
        long unknown = members.stream()
                .filter(e -> e.outcome() == AuditEvent.Outcome.UNKNOWN)
                .count();
        int surplus = Math.max(0, members.size() - pool.limit - (int) Math.min(unknown, RESERVE));
        return members.stream()
                .collect(Comparators.least(surplus, Comparator.comparingLong(AuditEvent::sequence)))
                .stream()
                .map(AuditEvent::key)
                .toList();
    }
}
