package dev.rota.coordinator.domain.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes a value once for each distinct member list. Most nodes report the same list, usually as the same instance.
 *
 * @param <V> the type of the values
 */
public final class MemberListCache<V> {
    private final List<Map.Entry<List<String>, V>> known = new ArrayList<>();

    /** The value of an equal list, or else the one that the function computes. */
    public V computeIfAbsent(List<String> members, Function<List<String>, V> function) {
        for (Map.Entry<List<String>, V> entry : known) {
            if (entry.getKey().equals(members)) {
                return entry.getValue();
            }
        }
        V value = function.apply(members);
        known.add(Map.entry(members, value));
        return value;
    }
}
