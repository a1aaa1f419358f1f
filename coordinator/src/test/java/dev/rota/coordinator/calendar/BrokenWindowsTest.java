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
                    PT0S      | it is open for 0s; give it a duration of 1m to 31d
                    PT59.999S | it is open for 59s
                    PT-1H     | it is open for less than nothing
                    PT745H    | it is open for 31d1h
                    """)
    void durationsHaveBounds(String duration, String why) {
        Window w = window("Etc/UTC", "2027-01-03T02:00", duration, "FREQ=YEARLY");

        broken(w, why);
        assertThat(Openings.after(w, ADDED)).isExhausted();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ''               | it has no time zone
                    +02:00           | is an offset, which knows nothing of daylight-saving time
                    GMT+1            | is an offset, which knows nothing of daylight-saving time
                    Z                | is an offset, which knows nothing of daylight-saving time
                    berlin           | did you mean Europe/Berlin?
                    america/new york | did you mean America/New_York?
                    Mars/Olympus     | there is no time zone 'Mars/Olympus'; name one as the IANA does
                    """)
    void zonesAreThoseOfPlaces(String zone, String why) {
        Window w = window(zone, "2027-01-03T02:00", "PT4H", "FREQ=WEEKLY");

        broken(w, why);
        assertThat(Openings.after(w, ADDED)).isExhausted();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    BYDAY=SU                                       | FREQ is one of DAILY, MONTHLY, WEEKLY, YEARLY
                    FREQ=HOURLY                                    | several openings a day are FREQ=DAILY;BYHOUR=0,6,12,18
                    FREQ=WEEKLY;BYDAY=SUN                          | cannot be read
                    FREQ=WEEKLY;BYDAY=2SU                          | cannot be read
                    FREQ=WEEKLY;FREQ=DAILY                         | FREQ is there twice
                    FREQ=DAILY;                                    | it has no place for ''
                    FREQ=DAILY;BYEASTER=0                          | it has no place for 'BYEASTER=0'
                    FREQ=DAILY;INTERVAL=0                          | cannot be read
                    FREQ=DAILY;INTERVAL=1001                       | INTERVAL is at most 1000
                    FREQ=DAILY;COUNT=3;UNTIL=20280101              | by UNTIL or by COUNT, not by both
                    FREQ=DAILY;COUNT=0                             | cannot be read
                    FREQ=DAILY;UNTIL=2028-01-01                    | UNTIL is written as 20271231
                    FREQ=DAILY;UNTIL=20280230                      | there is no time 20280230
                    FREQ=DAILY;UNTIL=20280201T250000Z              | there is no time 20280201T250000Z
                    FREQ=DAILY;BYHOUR=1,2,3,4,5;BYMINUTE=0,1,2,3,4 | more than 24 times a day
                    FREQ=MONTHLY;BYSETPOS=1                        | BYSETPOS chooses among what another part names
                    FREQ=YEARLY;BYWEEKNO=20                        | programs disagree on the weeks of a year
                    FREQ=YEARLY;BYMONTHDAY=13;BYDAY=1FR            | that of the year or of the month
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
                "500 are allowed");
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
        broken(window("Etc/UTC", "1927-01-03T02:00", "PT4H", "FREQ=DAILY"), "it begins in the year 1927");
        broken(window("Etc/UTC", "2027-01-03T02:00:00.5", "PT4H", "FREQ=DAILY"), "let it begin on a full second");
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

        broken(slip, "it leaves out 2027-01-05T00:00, but begins at 2027-01-05T20:00 that day; leave out that");
    }
}
