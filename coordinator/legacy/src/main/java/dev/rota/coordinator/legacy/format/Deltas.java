package dev.rota.coordinator.legacy.format;

import dev.rota.wire.journal.v1.SpliceRecord;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

final class Deltas {
    private Deltas() {}

    static boolean same(@Nullable Object a, @Nullable Object b) {
        return a == b;
    }

    static <K extends Comparable<K>, V> SortedMap<K, V> diff(Map<K, V> before, Map<K, V> after, Consumer<K> removed) {
        SortedMap<K, V> put = new TreeMap<>();
        if (!same(before, after)) {
            after.forEach((key, value) -> {
                if (!same(before.get(key), value)) {
                    put.put(key, value);
                }
            });
            before.keySet().stream().filter(key -> !after.containsKey(key)).forEach(removed);
        }
        return put;
    }

    static SortedSet<String> onlyIn(SortedSet<String> set, SortedSet<String> other) {
        return same(set, other)
                ? new TreeSet<>()
                : set.stream().filter(e -> !other.contains(e)).collect(Collectors.toCollection(TreeSet::new));
    }

    static List<String> ordered(List<String> order, Map<String, ?> put) {
        return put.size() < 2
                ? List.copyOf(put.keySet())
                : order.stream().filter(put::containsKey).toList();
    }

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
}
