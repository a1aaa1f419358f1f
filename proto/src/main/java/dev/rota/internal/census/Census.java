package dev.rota.internal.census;

import dev.rota.internal.census.CensusItem.Mark;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one census query found on a node.
 *
 * @param items by name
 * @param passive whether the member may lag, and cannot become the master
 */
public record Census(SortedMap<String, CensusItem> items, boolean passive) {
    /** The title of the census that an agent takes of its host. */
    public static final String HOST = "host";

    /** Follows a kind in the name of the item that counts those which were too many to list. */
    public static final String FOLDED = " *";

    private static final String PASSIVE = "!passive";
    private static final long SMALLEST_COLLAPSE = 10;

    public Census {
        items = Collections.unmodifiableSortedMap(new TreeMap<>(items));
    }

    /** Of several items with one name, the first counts. */
    public static Census of(Collection<CensusItem> items, boolean passive) {
        SortedMap<String, CensusItem> named = new TreeMap<>();
        items.forEach(item -> named.putIfAbsent(item.name(), item));
        return new Census(named, passive);
    }

    public static Census parse(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        return of(
                lines.stream()
                        .filter(line -> !line.isEmpty() && !line.equals(PASSIVE))
                        .map(CensusItem::parse)
                        .toList(),
                lines.contains(PASSIVE));
    }

    public String text() {
        return Stream.concat(
                        passive ? Stream.of(PASSIVE) : Stream.empty(), stream().map(CensusItem::line))
                .collect(Collectors.joining("\n"));
    }

    public Stream<CensusItem> stream() {
        return items.values().stream();
    }

    /** The same member with other items. */
    public Census with(Stream<CensusItem> others) {
        return of(others.toList(), passive);
    }

    /**
     * What has become of an item from another census, such as "is gone"; empty if this one has it.
     *
     * @param otherRelease whether the two were taken on different releases
     */
    public Optional<String> loss(CensusItem before, boolean otherRelease) {
        boolean redefinable = otherRelease && before.is(Mark.VERSIONED);
        Optional<CensusItem> found = find(before);
        if (found.isEmpty()) {
            return redefinable || items.containsKey(before.kind() + FOLDED) ? Optional.empty() : Optional.of("is gone");
        }
        CensusItem now = found.get();
        if (before.count().isPresent() && now.count().isPresent()) {
            long was = before.count().getAsLong();
            long is = now.count().getAsLong();
            return is < was - is && (is == 0 || was - is >= SMALLEST_COLLAPSE)
                    ? Optional.of("fell from " + was + " to " + is)
                    : Optional.empty();
        }
        return before.defined() && !redefinable && !before.value().equals(now.value())
                ? Optional.of("has changed")
                : Optional.empty();
    }

    /** How a count from another census has fallen, such as "users 1000 -> 501", whether or not that is a {@link #loss}. */
    public Optional<String> decline(CensusItem before) {
        return find(before)
                .filter(now ->
                        now.count().orElse(Long.MAX_VALUE) < before.count().orElse(0))
                .map(now -> before.name() + " " + before.value() + " -> " + now.value());
    }

    private Optional<CensusItem> find(CensusItem like) {
        CensusItem same = items.get(like.name());
        if (same != null || !like.name().equals(like.kind() + FOLDED)) {
            return Optional.ofNullable(same);
        }
        long count = stream().filter(item -> item.kind().equals(like.kind())).count();
        return Optional.of(new CensusItem(like.name(), like.marks(), Long.toString(count)));
    }
}
