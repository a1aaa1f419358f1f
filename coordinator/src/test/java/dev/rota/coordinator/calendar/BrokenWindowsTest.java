package dev.rota.coordinator.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Windows that say what nobody can mean; they never open, and harm nobody else. */
class BrokenWindowsTest {
    private static final Instant ADDED = Instant.parse("2026-12-01T00:00:00Z");

    private static Window window(String zone, String start, String duration, String rule) {
        return new Window(
                "w",
                zone,
                LocalDateTime.parse(start),
                rule,
                List.of(),
                List.of(),
                Duration.parse(duration),
                Scope.ALL,
                "ann",
                ADDED);
    }

    private static void broken(Window w, String why) {
        assertThat(Openings.problem(w)).hasValueSatisfying(p -> assertThat(p).contains(why));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PT0S      | its duration is 0s; expected 1m to 31d
                    PT59.999S | its duration is 59s
                    PT-1H     | its duration is negative
                    PT745H    | its duration is 31d1h
                    """)
    void durationsHaveBounds(String duration, String why) {
        Window w = window("Etc/UTC", "2027-01-03T02:00", duration, "FREQ=YEARLY");

        broken(w, why);
        assertThat(Openings.after(w, ADDED)).isExhausted();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ''               | it has no time zone
                    +02:00           | is an offset, which ignores daylight-saving time
                    GMT+1            | is an offset, which ignores daylight-saving time
                    Z                | is an offset, which ignores daylight-saving time
                    berlin           | did you mean Europe/Berlin?
                    america/new york | did you mean America/New_York?
                    Mars/Olympus     | there is no time zone 'Mars/Olympus'; use an IANA name
                    """)
    void zonesAreThoseOfPlaces(String zone, String why) {
        Window w = window(zone, "2027-01-03T02:00", "PT4H", "FREQ=WEEKLY");

        broken(w, why);
        assertThat(Openings.after(w, ADDED)).isExhausted();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    BYDAY=SU                                       | FREQ must be one of DAILY, MONTHLY, WEEKLY, YEARLY
                    FREQ=HOURLY                                    | for several openings a day, use FREQ=DAILY;BYHOUR=0,6,12,18
                    FREQ=WEEKLY;BYDAY=SUN                          | is invalid
                    FREQ=WEEKLY;BYDAY=2SU                          | is invalid
                    FREQ=WEEKLY;FREQ=DAILY                         | FREQ appears twice
                    FREQ=DAILY;                                    | unsupported part ''
                    FREQ=DAILY;BYEASTER=0                          | unsupported part 'BYEASTER=0'
                    FREQ=DAILY;INTERVAL=0                          | is invalid
                    FREQ=DAILY;INTERVAL=1001                       | INTERVAL must be at most 1000
                    FREQ=DAILY;COUNT=3;UNTIL=20280101              | use UNTIL or COUNT, not both
                    FREQ=DAILY;COUNT=0                             | is invalid
                    FREQ=DAILY;UNTIL=2028-01-01                    | expected UNTIL in the form 20271231
                    FREQ=DAILY;UNTIL=20280230                      | 20280230 is not a valid time
                    FREQ=DAILY;UNTIL=20280201T250000Z              | 20280201T250000Z is not a valid time
                    FREQ=DAILY;BYHOUR=1,2,3,4,5;BYMINUTE=0,1,2,3,4 | more than 24 times a day
                    FREQ=MONTHLY;BYSETPOS=1                        | BYSETPOS needs another part to select from
                    FREQ=YEARLY;BYWEEKNO=20                        | programs number weeks differently
                    FREQ=YEARLY;BYMONTHDAY=13;BYDAY=1FR            | ambiguous (of the year or of the month)
                    FREQ=MONTHLY;BYMONTHDAY=30;BYMONTH=2           | it never opens
                    FREQ=DAILY;UNTIL=20260101                      | it never opens
                    """)
    void rulesMeanOneThing(String rule, String why) {
        Window w = window("Europe/Berlin", "2027-01-03T02:00", "PT4H", rule);

        broken(w, why);
        assertThat(Openings.after(w, ADDED)).isExhausted();
    }

    @Test
    void aRuleHasAnEnd() {
        broken(
                window("Etc/UTC", "2027-01-03T02:00", "PT4H", "FREQ=DAILY;BYHOUR=" + "1,".repeat(300)),
                "the limit is 500");
    }

    @Test
    void whatNeverClosesIsNoWindow() {
        broken(window("Etc/UTC", "2027-01-03T02:00", "PT24H", "FREQ=DAILY"), "it never closes");
    }

    @Test
    void whatIsOverWhenItIsAddedIsSaid() {
        broken(
                window("Etc/UTC", "2026-11-01T02:00", "PT4H", "FREQ=DAILY;COUNT=3"),
                "it has no opening after 2026-12-01");
        broken(window("Etc/UTC", "1927-01-03T02:00", "PT4H", "FREQ=DAILY"), "it starts in the year 1927");
        broken(window("Etc/UTC", "2027-01-03T02:00:00.5", "PT4H", "FREQ=DAILY"), "use whole seconds");
    }

    /** The day is left out in UTC or at midnight, and the window opens all the same: what other programs do in silence. */
    @Test
    void aDayThatIsLeftOutAtAnotherTimeIsASlip() {
        Window w = window("America/New_York", "2027-01-03T20:00", "PT4H", "FREQ=DAILY");
        Window slip = new Window(
                w.name(),
                w.zone(),
                w.start(),
                w.rule(),
                w.dates(),
                List.of(LocalDateTime.parse("2027-01-05T00:00")),
                w.duration(),
                w.scope(),
                w.by(),
                w.at());

        broken(
                slip,
                "it excludes 2027-01-05T00:00, but starts at 2027-01-05T20:00 that day; exclude that time instead");
    }
}
