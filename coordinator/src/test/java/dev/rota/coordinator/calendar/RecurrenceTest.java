package dev.rota.coordinator.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** What the library makes of rules, beside what a day-by-day reckoning does. */
class RecurrenceTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final LocalDate END = LocalDate.of(2030, 1, 1);
    private static final int RULES = 50;

    @RepeatedTest(10)
    void namesTheSameStarts(RepetitionInfo run) throws InvalidWindowException {
        Random random = new Random(run.getCurrentRepetition());
        RandomRules rules = new RandomRules(random);
        for (int i = 0; i < RULES; i++) {
            String rule = rules.next();
            LocalDateTime start =
                    LocalDate.of(2027, 1, 1).plusDays(random.nextInt(400)).atTime(random.nextInt(24), 30);
            LocalDateTime later = start.plusDays(random.nextInt(700));

            List<LocalDateTime> all = Reckoning.starts(rule, start, END, ZONE);

            assertThat(found(rule, start, start)).as("%s from %s", rule, start).isEqualTo(all);
            assertThat(found(rule, start, later))
                    .as("%s from %s, seen from %s", rule, start, later)
                    .isEqualTo(all.stream().filter(s -> !s.isBefore(later)).toList());
        }
    }

    private static List<LocalDateTime> found(String rule, LocalDateTime start, LocalDateTime from)
            throws InvalidWindowException {
        List<LocalDateTime> found = new ArrayList<>();
        Recurrence.read(rule).starts(start, from, ZONE, END.atStartOfDay()).forEachRemaining(found::add);
        return found;
    }
}
