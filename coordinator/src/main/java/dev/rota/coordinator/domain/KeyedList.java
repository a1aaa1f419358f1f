package dev.rota.coordinator.domain;

import java.util.AbstractList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An immutable list whose elements can be found by key in logarithmic time.
 *
 * @param <E> the type of the elements
 */
public final class KeyedList<E> extends AbstractList<E> implements RandomAccess {
    private final List<E> elements;
    private final Function<E, String> key;
    private final int[] inKeyOrder;

    private KeyedList(List<E> elements, Function<E, String> key) {
        this.elements = elements;
        this.key = key;
        this.inKeyOrder = IntStream.range(0, elements.size())
                .boxed()
                .sorted(Comparator.comparing(i -> key.apply(elements.get(i))))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Indexes a copy of the list. A list that is already indexed is returned as it is, and must have the same key. */
    public static <E> KeyedList<E> copyOf(List<E> list, Function<E, String> key) {
        return list instanceof KeyedList<E> indexed ? indexed : new KeyedList<>(List.copyOf(list), key);
    }

    /** The first element with that key. */
    public Optional<E> find(String wanted) {
        int low = 0;
        int high = inKeyOrder.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key.apply(elements.get(inKeyOrder[middle])).compareTo(wanted) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == inKeyOrder.length
                ? Optional.empty()
                : Optional.of(elements.get(inKeyOrder[low]))
                        .filter(e -> key.apply(e).equals(wanted));
    }

    @Override
    public E get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }
}
