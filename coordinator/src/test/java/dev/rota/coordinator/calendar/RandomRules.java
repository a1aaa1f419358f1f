package dev.rota.coordinator.calendar;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rules as nobody would write them, but could. */
final class RandomRules {
    private static final List<String> DAYS = List.of("MO", "TU", "WE", "TH", "FR", "SA", "SU");
    private final Random random;

    RandomRules(Random random) {
        this.random = random;
    }

    String next() {
        String frequency = pick(List.of("DAILY", "WEEKLY", "MONTHLY", "YEARLY"));
        boolean yearly = frequency.equals("YEARLY");
        List<String> by = new ArrayList<>();
        boolean months = chance(3) && by.add("BYMONTH=" + numbers(3, 1, 12));
        if (yearly && chance(6)) {
            by.add("BYYEARDAY=" + numbers(4, -366, 366));
        }
        boolean dates = !frequency.equals("WEEKLY") && chance(3) && by.add("BYMONTHDAY=" + numbers(4, -31, 31));
        if (chance(2)) {
            by.add("BYDAY=" + days(frequency.equals("MONTHLY") || (yearly && (months || !dates))));
        }
        if (chance(5)) {
            by.add("BYHOUR=" + numbers(3, 0, 23));
        }
        if (chance(8)) {
            by.add("BYMINUTE=" + numbers(2, 0, 59));
        }
        if (!by.isEmpty() && chance(5)) {
            by.add("BYSETPOS=" + numbers(2, -4, 4));
        }
        List<String> parts = new ArrayList<>(List.of("FREQ=" + frequency));
        parts.addAll(by);
        if (chance(3)) {
            parts.add("INTERVAL=" + (1 + random.nextInt(4)));
        }
        if (chance(3)) {
            parts.add("WKST=" + pick(DAYS));
        }
        if (chance(4)) {
            parts.add("COUNT=" + (1 + random.nextInt(20)));
        } else if (chance(4)) {
            parts.add("UNTIL=" + (2027 + random.nextInt(2)) + pick(List.of("0315", "1231T020000", "0704T115959Z")));
        }
        return String.join(";", parts);
    }

    /** Mostly few, none of them 0 where they may be negative. */
    private String numbers(int most, int from, int to) {
        return IntStream.generate(() -> from + random.nextInt(to - from + 1))
                .filter(n -> n != 0 || from == 0)
                .limit(1 + random.nextInt(most))
                .distinct()
                .mapToObj(String::valueOf)
                .collect(Collectors.joining(","));
    }

    private String days(boolean places) {
        return Stream.generate(() -> (places && chance(2) ? pick(List.of("1", "2", "-1", "+3", "5")) : "") + pick(DAYS))
                .limit(1 + random.nextInt(4))
                .distinct()
                .collect(Collectors.joining(","));
    }

    private boolean chance(int one) {
        return random.nextInt(one) == 0;
    }

    private String pick(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
