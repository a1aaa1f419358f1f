package dev.rota.coordinator.calendar;

import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the next openings of each window and the parts that freezes leave usable. */
public final class OpeningPreview {
    /** How many openings are examined beyond the requested number, in case freezes cover them all. */
    private static final int EXTRA_OPENINGS = 400;

    private final List<Freeze> freezes;
    private final Optional<String> cluster;

    private OpeningPreview(List<Freeze> freezes, Optional<String> cluster) {
        this.freezes = freezes;
        this.cluster = cluster;
    }

    /**
     * An opening, or the part that freezes leave of it.
     *
     * @param freezes the names of overlapping freezes; one that covers only part of the window's scope does not shorten the opening
     * @param frozen whether it is entirely frozen; it then keeps its original times
     */
    public record Piece(Window window, Opening opening, List<String> freezes, boolean frozen) {
        public Piece {
            freezes = List.copyOf(freezes);
        }
    }

    private record Head(Window window, Opening opening, Iterator<Opening> rest) {}

    /**
     * The next openings, ordered by start.
     *
     * @param cluster the only cluster to consider; empty for all
     * @param count the maximum number, not counting entirely frozen openings
     */
    public static List<Piece> of(
            Collection<Window> windows, Collection<Freeze> freezes, Optional<String> cluster, Instant from, int count) {
        List<Freeze> ordered =
                freezes.stream().sorted(Comparator.comparing(Freeze::from)).toList();
        return new OpeningPreview(ordered, cluster).next(windows, from, count);
    }

    /** The window's openings from that time on, without what the freezes for its entire scope cover. */
    public static Stream<Opening> usable(Window window, Collection<Freeze> freezes, Instant from) {
        OpeningPreview everywhere = new OpeningPreview(List.of(), Optional.empty());
        List<Freeze> covering = freezes.stream()
                .filter(f -> everywhere.covers(f.scope(), window.scope()))
                .toList();
        return Openings.unfrozen(Openings.after(window, from), covering, from);
    }

    private List<Piece> next(Collection<Window> windows, Instant from, int count) {
        PriorityQueue<Head> heads =
                new PriorityQueue<>(Comparator.comparing((Head h) -> h.opening().from())
                        .thenComparing(h -> h.window().name()));
        for (Window w : windows) {
            push(heads, w, Openings.after(w, from));
        }
        List<Piece> pieces = new ArrayList<>();
        int open = 0;
        for (int looked = 0; open < count && looked < count + EXTRA_OPENINGS && !heads.isEmpty(); looked++) {
            Head first = heads.remove();
            push(heads, first.window(), first.rest());
            for (Piece p : pieces(first.window(), first.opening())) {
                if (open < count) {
                    pieces.add(p);
                    open += p.frozen() ? 0 : 1;
                }
            }
        }
        return List.copyOf(pieces);
    }

    private static void push(PriorityQueue<Head> heads, Window w, Iterator<Opening> rest) {
        if (rest.hasNext()) {
            heads.add(new Head(w, rest.next(), rest));
        }
    }

    private List<Piece> pieces(Window w, Opening whole) {
        List<String> names = new ArrayList<>();
        List<Opening> left = new ArrayList<>();
        Instant from = whole.from();
        for (Freeze f : freezes) {
            if (!f.from().isBefore(whole.to()) || !f.to().isAfter(whole.from()) || !touches(f.scope(), w.scope())) {
                continue;
            }
            names.add(f.name());
            if (covers(f.scope(), w.scope())) {
                if (f.from().isAfter(from)) {
                    left.add(new Opening(from, f.from()));
                }
                from = f.to().isAfter(from) ? f.to() : from;
            }
        }
        if (from.isBefore(whole.to())) {
            left.add(new Opening(from, whole.to()));
        }
        return left.isEmpty()
                ? List.of(new Piece(w, whole, names, true))
                : left.stream().map(o -> new Piece(w, o, names, false)).toList();
    }

    /** Whether the freeze's scope includes the window's entire scope. */
    private boolean covers(Scope freeze, Scope window) {
        return covers(freeze.clusters(), cluster.<Set<String>>map(Set::of).orElse(window.clusters()))
                && covers(freeze.operations(), window.operations())
                && covers(freeze.modes(), window.modes());
    }

    private static <T> boolean covers(Set<T> freeze, Set<T> window) {
        return freeze.isEmpty() || (!window.isEmpty() && freeze.containsAll(window));
    }

    /** Whether the freeze's scope overlaps the window's. */
    private boolean touches(Scope freeze, Scope window) {
        return touches(freeze.clusters(), cluster.<Set<String>>map(Set::of).orElse(window.clusters()))
                && touches(freeze.operations(), window.operations())
                && touches(freeze.modes(), window.modes());
    }

    private static <T> boolean touches(Set<T> freeze, Set<T> window) {
        return freeze.isEmpty() || window.isEmpty() || freeze.stream().anyMatch(window::contains);
    }
}
