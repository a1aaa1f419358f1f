package dev.rota.coordinator.domain.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The sessions and unused links of the web console. Immutable.
 *
 * @param all by id
 */
public record ConsoleSessions(SortedMap<String, ConsoleSession> all) {
    public static final ConsoleSessions NONE = new ConsoleSessions(TreePMap.empty());

    /** The limit is per operator, so that one operator cannot end the sessions of others by signing in often. */
    static final int MAX_PER_OPERATOR = 20;

    /** The session or link with that id, unless it has expired. */
    public Optional<ConsoleSession> find(String id, Instant now) {
        return Optional.ofNullable(all.get(id)).filter(session -> !session.expired(now));
    }

    /** Adds or replaces a session. Drops expired sessions and, beyond the limit, the operator's sessions that expire first. */
    public ConsoleSessions with(ConsoleSession session, Instant now) {
        Principal holder = session.certificate().principal();
        Stream<ConsoleSession> surplus = all.values().stream()
                .filter(s -> s.certificate().principal().equals(holder) && !s.id().equals(session.id()))
                .sorted(Comparator.comparing(ConsoleSession::expiresAt).reversed())
                .skip(MAX_PER_OPERATOR - 1L);
        List<String> dropped = Stream.concat(surplus, all.values().stream().filter(s -> s.expired(now)))
                .map(ConsoleSession::id)
                .toList();
        return new ConsoleSessions(TreePMap.fromSortedMap(all).minusAll(dropped).plus(session.id(), session));
    }

    /** Without this operator's sessions and links. */
    public ConsoleSessions without(Principal holder) {
        return new ConsoleSessions(TreePMap.fromSortedMap(all)
                .minusAll(of(holder).map(ConsoleSession::id).toList()));
    }

    public Stream<ConsoleSession> of(Principal holder) {
        return all.values().stream().filter(s -> s.certificate().principal().equals(holder));
    }

    public ConsoleSessions without(String id) {
        return new ConsoleSessions(TreePMap.fromSortedMap(all).minus(id));
    }
}
