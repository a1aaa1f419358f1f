package dev.rota.coordinator.web.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Maps time to a share of a chart's width. It shortens long pauses, or a hold of hours would leave no room for steps of seconds. */
final class TimeScale {
    private static final long MIN_PAUSE_MS = 20_000;

    /** A pause gets at most this much room, relative to all the work. */
    private static final double PAUSE_SHARE = 0.12;

    private final List<Piece> pieces = new ArrayList<>();
    private double length;

    /** A period in epoch milliseconds. */
    record Span(long from, long to) {
        long millis() {
            return to - from;
        }
    }

    private record Piece(Span span, double offset, double length) {}

    /** {@code work} are the periods that are drawn to scale, in any order. */
    TimeScale(Span whole, List<Span> work) {
        List<Span> pauses = new ArrayList<>();
        long covered = whole.from();
        for (Span span :
                work.stream().sorted(Comparator.comparingLong(Span::from)).toList()) {
            pauses.add(new Span(covered, Math.min(span.from(), whole.to())));
            covered = Math.max(covered, span.to());
        }
        pauses.add(new Span(covered, whole.to()));
        pauses.removeIf(pause -> pause.millis() < MIN_PAUSE_MS);
        double room = Math.max(
                1, (whole.millis() - pauses.stream().mapToLong(Span::millis).sum()) * PAUSE_SHARE);
        pauses.removeIf(pause -> pause.millis() <= room);
        long next = whole.from();
        for (Span pause : pauses) {
            add(new Span(next, pause.from()), (double) (pause.from() - next));
            add(pause, room);
            next = pause.to();
        }
        add(new Span(next, whole.to()), (double) (whole.to() - next));
        if (pieces.isEmpty()) {
            add(new Span(whole.from(), whole.from() + 1), 1);
        }
    }

    private void add(Span span, double drawn) {
        if (span.millis() > 0) {
            pieces.add(new Piece(span, length, drawn));
            length += drawn;
        }
    }

    /** From 0 to 1; times outside the chart are at its edges. */
    double share(long time) {
        for (Piece piece : pieces) {
            if (time <= piece.span().to()) {
                return (piece.offset()
                                + piece.length()
                                        * Math.max(0, time - piece.span().from())
                                        / piece.span().millis())
                        / length;
            }
        }
        return 1;
    }

    long time(double share) {
        Piece piece = pieces.stream()
                .filter(p -> share * length <= p.offset() + p.length())
                .findFirst()
                .orElse(pieces.get(pieces.size() - 1));
        return piece.span().from()
                + Math.round((share * length - piece.offset())
                        / piece.length()
                        * piece.span().millis());
    }

    List<Span> shortened() {
        return pieces.stream()
                .filter(p -> p.length() < p.span().millis())
                .map(Piece::span)
                .toList();
    }
}
