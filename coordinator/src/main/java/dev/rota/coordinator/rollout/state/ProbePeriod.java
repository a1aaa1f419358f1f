package dev.rota.coordinator.rollout.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A period in which the service was unavailable or was not probed. Only periods of different kinds overlap. */
public record ProbePeriod(Kind kind, Instant from, Instant to) {
    /** The most periods that a rollout keeps. */
    static final int LIMIT = 200;

    /** What is known about the service during a period. */
    public enum Kind {
        UNAVAILABLE,
        UNWATCHED
    }

    /** Appends this period, which must start no earlier than the others. It extends a period of the same kind that it touches. */
    List<ProbePeriod> appendTo(List<ProbePeriod> periods) {
        List<ProbePeriod> all = new ArrayList<>(periods);
        all.add(this);
        Map<Kind, Integer> previous = new EnumMap<>(Kind.class);
        Duration closest = null;
        int left = 0;
        int right = 0;
        for (int i = 0; i < all.size(); i++) {
            Integer before = previous.put(all.get(i).kind, i);
            if (before != null) {
                Duration gap = Duration.between(all.get(before).to, all.get(i).from);
                if (closest == null || gap.compareTo(closest) < 0) {
                    closest = gap;
                    left = before;
                    right = i;
                }
            }
        }
        // Beyond the limit the closest neighbours are merged: an outage may then look longer, but none disappears.
        if (closest != null && (closest.isZero() || all.size() > LIMIT)) {
            ProbePeriod later = all.remove(right);
            all.set(left, new ProbePeriod(later.kind, all.get(left).from, later.to));
        }
        return all;
    }
}
