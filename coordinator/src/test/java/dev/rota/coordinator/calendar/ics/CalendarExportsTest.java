package dev.rota.coordinator.calendar.ics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Time zones, whole days and history as calendar programs export them. Each file is imported as windows and as freezes. */
class CalendarExportsTest {
    private static final Instant NOW = Instant.parse("2035-12-01T00:00:00Z");
    private static final String NIGHT = event("night", "DTSTART:20360113T020000Z~DURATION:PT4H");

    /** A tilde separates lines. */
    private static String event(String uid, String lines) {
        return "BEGIN:VEVENT~UID:" + uid + "~SUMMARY:Work~" + lines + "~END:VEVENT~";
    }

    private static String observance(String kind, String from, String to, String rule) {
        return "BEGIN:" + kind + "~DTSTART:16010101T020000~TZOFFSETFROM:" + from + "~TZOFFSETTO:" + to
                + (rule.isEmpty() ? "" : "~RRULE:FREQ=YEARLY;" + rule) + "~END:" + kind + "~";
    }

    private static String zone(String name, String observances) {
        return "BEGIN:VTIMEZONE~TZID:" + name.replace(",", "\\,") + "~" + observances + "END:VTIMEZONE~";
    }

    private static ImportSource source(String content, Instant now) {
        byte[] file = ("BEGIN:VCALENDAR~" + content + "END:VCALENDAR")
                .replace("~", "\r\n")
                .getBytes(StandardCharsets.UTF_8);
        return new ImportSource(CalendarFile.read(file, "Europe/Berlin", now), "", Scope.ALL, false, "ann", now);
    }

    private static ImportDiff<Window> windows(String content) {
        return WindowImport.of(source(content, NOW), Calendar.empty());
    }

    private static List<String> openings(String content) {
        ImportDiff<Window> windows = windows(content);
        assertThat(windows.problems()).isEmpty();
        List<Opening> all = new ArrayList<>();
        windows.changes().forEach(change -> Openings.after(change.what(), NOW).forEachRemaining(all::add));
        assertThat(FreezeImport.of(source(content, NOW), Calendar.empty()).changes())
                .extracting(change ->
                        new Opening(change.what().from(), change.what().to()))
                .isEqualTo(all);
        return all.stream()
                .map(o ->
                        o.from().toString().substring(5, 16) + " " + o.length().toHours() + "h")
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (UTC-07:00) La Paz, Mazatlan           | -0700 | 01-13T09:00
            West Asia Standard Time                | +0500 | 01-12T21:00
            (UTC-05:00) Eastern Time (US & Canada) | -0500 | 01-13T07:00
            W. Europe Standard Time                | +0300 | 01-12T23:00
            Customized Time Zone                   | +0117 | 01-13T00:43
            (UTC-07:00) La Paz, Mazatlan           | ''    | 01-13T09:00
            (UTC-05:00) Eastern Time (US & Canada) | ''    | 01-13T07:00
            Bangladesh Standard Time               | ''    | 01-12T20:00
            India Standard Time                    | ''    | 01-12T20:30
            tzone://Microsoft/Utc                  | ''    | 01-13T02:00
            /mozilla.org/20050126_1/Europe/Berlin  | ''    | 01-13T01:00
            """)
    void theDefinitionDecidesAndOtherwiseTheName(String name, String offset, String start) {
        String definition = offset.isEmpty() ? "" : zone(name, observance("STANDARD", offset, offset, ""));
        assertThat(openings(definition + event("a", "DTSTART;TZID=\"" + name + "\":20360113T020000~DURATION:PT4H")))
                .containsExactly(start + " 4h");
    }

    /** No IANA zone changes its clocks on the third Sunday. */
    @ParameterizedTest
    @CsvSource({"2SU, US/Eastern, 03-09T16:00 1h", "3SU, Etc/UTC, 03-09T17:00 1h"})
    void aSeriesFollowsTheClockChangesOfItsDefinition(String sunday, String storedZone, String second) {
        String file = event(
                        "a",
                        "DTSTART;TZID=Office:20360302T120000~DURATION:PT1H"
                                + "~RRULE:FREQ=WEEKLY;UNTIL=20360330T155959Z~EXDATE:20360316T160000Z")
                + zone(
                        "Office",
                        observance("STANDARD", "-0400", "-0500", "BYDAY=1SU;BYMONTH=11")
                                + observance("DAYLIGHT", "-0500", "-0400", "BYMONTH=3;BYDAY=" + sunday));

        assertThat(openings(file)).containsExactly("03-02T17:00 1h", second, "03-23T16:00 1h");
        assertThat(windows(file).changes().get(0).what().zone()).isEqualTo(storedZone);
        assertThat(ZoneId.getAvailableZoneIds()).noneMatch(id -> id.contains("ical4j"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DTSTART;VALUE=DATE:20360330~DTEND;VALUE=DATE:20360331 | 03-29T23:00 23h
            DTSTART;VALUE=DATE:20361001~DURATION:P31D             | 09-30T22:00 745h
            DTSTART;VALUE=DATE:20360323~RRULE:FREQ=WEEKLY;COUNT=3 | 03-22T23:00 24h,03-29T23:00 23h,04-05T22:00 24h
            DTSTART:20361019T000000~DTEND:20361020T000000~RRULE:FREQ=WEEKLY;COUNT=2 | 10-18T22:00 24h,10-25T22:00 25h
            DTSTART:20360330T000000~DURATION:PT24H~RRULE:FREQ=WEEKLY;COUNT=1        | 03-29T23:00 24h
            """)
    void wholeDaysEndAtLocalMidnight(String lines, String expected) {
        assertThat(openings(event("a", lines))).containsExactly(expected.split(","));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DTSTART:20210504T090000Z~DTEND:20210504T090000Z",
                "DTSTART:20210504T090000Z~DTEND:20200504T090000Z",
                "DTSTART:20210504T090000Z~an unfolded line~ATTENDEE;CN=\"Ann:x",
                "DTSTART;TZID=Nowhere:20210504T090000~DURATION:P500D",
                "DTSTART;VALUE=DATE:19600504",
                "DTSTART:20210504T090000Z~DURATION:PT1W",
                "DTSTART:20210504T090000Z~RECURRENCE-ID:20210503T090000Z~RRULE:FREQ=DAILY",
                "DTSTART:2021-05-04T09:00",
                "DTSTART:20210504T090000Z~RRULE:FREQ=HOURLY;COUNT=5~EXRULE:FREQ=DAILY",
                "DTSTART:20210504T090000Z~RRULE:FREQ=YEARLY;BYWEEKNO=3;UNTIL=20200101",
                "DTSTART:20210504T090000Z~RDATE;VALUE=PERIOD:20210604T090000Z/PT1H"
            })
    void noPastEventRefusesAFile(String lines) {
        String file = event("a", lines) + event("a", lines) + event("", lines) + NIGHT;
        assertThat(openings(file)).containsExactly("01-13T02:00 4h");
        assertThat(windows(file).passed()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2022", "2036"})
    void aSeriesWhoseOnlyOccurrenceMovedToThePastIsSkipped(String year) {
        String series = event(
                "a", "DTSTART:" + year + "0301T200000Z~DURATION:PT2H~RRULE:FREQ=WEEKLY;UNTIL=" + year + "0307T235959Z");
        String moved = event("a", "RECURRENCE-ID:" + year + "0301T200000Z~DTSTART:20220302T200000Z~DURATION:PT2H");
        assertThat(openings(series + moved + NIGHT)).containsExactly("01-13T02:00 4h");
    }

    @Test
    void anEventInProgressIsNotPast() {
        assertThat(openings(event("a", "DTSTART:20351123T220000Z~DURATION:PT3H~RRULE:FREQ=WEEKLY;COUNT=2")))
                .containsExactly("11-30T22:00 3h");
    }

    @Test
    void onlyTheLatestRevisionCounts() {
        assertThat(openings(NIGHT + event("night", "SEQUENCE:1~DTSTART:20360114T020000Z~DURATION:PT1H")))
                .containsExactly("01-14T02:00 1h");
    }

    @Test
    void pastExceptionsNeitherRefuseNorChangeASeries() {
        String file = event(
                "a",
                "DTSTART:20200101T200000Z~DURATION:PT1H~RRULE:FREQ=DAILY~EXDATE:20351205T200000Z"
                        + "~EXDATE;TZID=Nowhere:20200102T030000".repeat(600));
        Window stored = windows(file).changes().get(0).what();
        Calendar calendar = Calendar.empty().withWindows(new TreeMap<>(Map.of(stored.name(), stored)));

        assertThat(WindowImport.of(source(file, NOW.plus(Duration.ofDays(30))), calendar)
                        .changes())
                .extracting(ImportDiff.Change::kind)
                .containsExactly(ImportDiff.Kind.UNCHANGED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DTSTART:soon", "END:VTODO"})
    void lineNumbersCountFoldedAndBlankLines(String error) {
        assertThat(windows(event("a", "DESCRIPTION:one~ two~~" + error)).problems())
                .extracting(ImportProblem::line)
                .containsExactly(8);
    }

    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin, RRULE:FREQ=WEEKLY, true",
        "Europe/Berlin, '', false",
        "Asia/Tokyo, RRULE:FREQ=WEEKLY, false"
    })
    void onlyASeriesAcrossClockChangesNeedsTheNewJournalField(String zone, String rule, boolean needed) {
        Window window = windows(event("a", "DTSTART;TZID=" + zone + ":20360330~" + rule))
                .changes()
                .get(0)
                .what();

        assertThat(window.wholeDays()).isEqualTo(needed);
    }
}
