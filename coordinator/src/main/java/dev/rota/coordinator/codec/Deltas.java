package dev.rota.coordinator.codec;

import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.wire.journal.v1.SpliceRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Differences between collections, and their application. Values are compared by identity: successive states share what is unchanged,
 * and equal values may still be stored differently (versions 1.0 and 1.0.0).
 */
final class Deltas {
    private Deltas() {}

    static boolean same(@Nullable Object a, @Nullable Object b) {
        return a == b;
    }

    /** The entries that are new or replaced; {@code removed} receives the keys that are gone. Both maps must be in natural order. */
    static <K extends Comparable<K>, V> SortedMap<K, V> diff(
            SortedMap<K, V> before, SortedMap<K, V> after, Consumer<K> removed) {
        SortedMap<K, V> put = new TreeMap<>();
        if (same(before, after)) {
            return put;
        }
        Iterator<Map.Entry<K, V>> earlier = before.entrySet().iterator();
        Map.Entry<K, V> old = next(earlier);
        for (Map.Entry<K, V> now : after.entrySet()) {
            while (old != null
                    && !same(old.getKey(), now.getKey())
                    && old.getKey().compareTo(now.getKey()) < 0) {
                removed.accept(old.getKey());
                old = next(earlier);
            }
            if (old != null && old.getKey().equals(now.getKey())) {
                if (!same(old.getValue(), now.getValue())) {
                    put.put(now.getKey(), now.getValue());
                }
                old = next(earlier);
            } else {
                put.put(now.getKey(), now.getValue());
            }
        }
        for (; old != null; old = next(earlier)) {
            removed.accept(old.getKey());
        }
        return put;
    }

    private static <E> @Nullable E next(Iterator<E> iterator) {
        return iterator.hasNext() ? iterator.next() : null;
    }

    static SortedSet<String> onlyIn(SortedSet<String> set, SortedSet<String> other) {
        return same(set, other)
                ? new TreeSet<>()
                : set.stream().filter(e -> !other.contains(e)).collect(Collectors.toCollection(TreeSet::new));
    }

    static <K, V> SortedMap<K, V> apply(SortedMap<K, V> before, Map<K, V> put, List<K> removed) {
        if (put.isEmpty() && removed.isEmpty()) {
            return before;
        }
        if (!removed.stream().allMatch(before::containsKey)) {
            throw new IllegalArgumentException("it removes " + removed + ", which is not in the state");
        }
        return ImmutableSorted.copyOf(before).minusAll(removed).plusAll(put);
    }

    /** The order of keys after a change: new ones come last. */
    static List<String> order(List<String> before, List<String> put, List<String> removed) {
        if (removed.isEmpty() && before.containsAll(put)) {
            return before;
        }
        return Stream.concat(
                        before.stream().filter(key -> !removed.contains(key)),
                        put.stream().filter(key -> !before.contains(key)))
                .toList();
    }

    /** The keys of {@code put} in the given order. */
    static List<String> ordered(List<String> order, Map<String, ?> put) {
        return put.size() < 2
                ? List.copyOf(put.keySet())
                : order.stream().filter(put::containsKey).toList();
    }

    /** The elements between the common start and the common end of two lists, whose lengths are stored in {@code splice}. */
    static <E> List<E> inserted(List<E> before, List<E> after, SpliceRecord.Builder splice) {
        int most = Math.min(before.size(), after.size());
        int prefix = same(before, after) ? most : 0;
        while (prefix < most && same(before.get(prefix), after.get(prefix))) {
            prefix++;
        }
        int suffix = 0;
        while (prefix + suffix < most
                && same(before.get(before.size() - 1 - suffix), after.get(after.size() - 1 - suffix))) {
            suffix++;
        }
        splice.setPrefix(prefix).setSuffix(suffix);
        return after.subList(prefix, after.size() - suffix);
    }

    static <E> List<E> spliced(List<E> before, List<E> inserted, SpliceRecord splice) {
        long kept = Integer.toUnsignedLong(splice.getPrefix()) + Integer.toUnsignedLong(splice.getSuffix());
        if (kept > before.size()) {
            throw new IllegalArgumentException("it keeps " + kept + " elements of a list of " + before.size());
        }
        if (kept == before.size() && inserted.isEmpty()) {
            return before;
        }
        List<E> after = new ArrayList<>(before);
        after.subList(splice.getPrefix(), before.size() - splice.getSuffix()).clear();
        after.addAll(splice.getPrefix(), inserted);
        return after;
    }
}
