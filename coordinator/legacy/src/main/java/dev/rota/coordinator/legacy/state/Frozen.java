package dev.rota.coordinator.legacy.state;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

public final class Frozen {
    private Frozen() {}

    public static <K, V> TreePMap<K, V> copyOf(SortedMap<K, V> map) {
        return map instanceof TreePMap<K, V> persistent ? persistent : TreePMap.fromSortedMap(map);
    }

    public static TreePSet<String> copyOf(SortedSet<String> set) {
        return set instanceof TreePSet<String> persistent ? persistent : TreePSet.fromSortedSet(set);
    }

    public static <E> SortedMap<String, List<E>> copyOfLists(SortedMap<String, List<E>> map) {
        TreePMap<String, List<E>> copy = copyOf(map);
        for (Map.Entry<String, List<E>> e : map.entrySet()) {
            copy = copy.plus(e.getKey(), List.copyOf(e.getValue()));
        }
        return copy;
    }

    public static <V> SortedMap<String, V> with(SortedMap<String, V> map, String key, V value) {
        return copyOf(map).plus(key, value);
    }

    static SortedSet<String> with(SortedSet<String> set, String element) {
        return copyOf(set).plus(element);
    }

    static SortedSet<String> without(SortedSet<String> set, String element) {
        return copyOf(set).minus(element);
    }
}
