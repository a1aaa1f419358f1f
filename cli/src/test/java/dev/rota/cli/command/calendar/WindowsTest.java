package dev.rota.cli.command.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** It is noon of Sunday, 2026-03-01, in UTC. */
class WindowsTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    private Result add(String... more) {
        return rota.run(Stream.concat(
                        Stream.of("windows", "add", "w", "--zone", "Europe/Berlin", "--duration", "4h"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private Window added() {
        List<Window> all = new ArrayList<>();
        rota.operator.requests().forEach(r -> all.add(((AddWindowRequest) r).getWindow()));
        return all.get(all.size() - 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--daily                     | 02:00            | FREQ=DAILY                       | 2026-03-01T02:00",
                "--weekly=sun                | 02:00            | FREQ=WEEKLY;BYDAY=SU             | 2026-03-01T02:00",
                "--weekly=sat,Monday         | 02:00            | FREQ=WEEKLY;BYDAY=MO,SA          | 2026-03-02T02:00",
                "--weekly=fri                | 2026-12-30T22:30 | FREQ=WEEKLY;BYDAY=FR             | 2027-01-01T22:30",
                "--monthly=second tue        | 02:00            | FREQ=MONTHLY;BYDAY=2TU           | 2026-03-10T02:00",
                "--monthly=first tue         | 2026-03-04 02:00 | FREQ=MONTHLY;BYDAY=1TU           | 2026-04-07T02:00",
                "--monthly=last fri,first mon| 02:00            | FREQ=MONTHLY;BYDAY=-1FR,1MO      | 2026-03-02T02:00",
                "--monthly=15,31             | 2026-03-16T02:00 | FREQ=MONTHLY;BYMONTHDAY=15,31    | 2026-03-31T02:00",
                "--monthly=last day          | 2028-02-01T02:00 | FREQ=MONTHLY;BYMONTHDAY=-1       | 2028-02-29T02:00",
                "--rule=RRULE:FREQ=YEARLY    | 2026-03-04T02:00 | FREQ=YEARLY                      | 2026-03-04T02:00",
            })
    void commonSchedulesNeedNoRule(String how, String start, String rule, String first) {
        Result result = add("--start", start, how);

        assertThat(result.err()).isEmpty();
        assertThat(added().getRule()).isEqualTo(rule);
        assertThat(added().getStart()).isEqualTo(first);
    }

    @Test
    void itOpensOnceUnlessItIsSaidHowItRecurs() {
        assertThat(add("--start", "2026-03-04T02:00:30").exitCode()).isZero();

        assertThat(added())
                .isEqualTo(Window.newBuilder()
                        .setName("w")
                        .setZone("Europe/Berlin")
                        .setStart("2026-03-04T02:00:30")
                        .setDurationMs(4 * 3_600_000)
                        .setScope(Scope.getDefaultInstance())
                        .build());
    }

    @Test
    void everythingThatWasSaidIsSent() {
        Result result = add(
                "--start=02:00",
                "--weekly=sun",
                "--every=2",
                "--until=2027-12-31",
                "--date=2026-04-04,2026-04-06T03:00",
                "--except=2026-12-27",
                "--cluster=chat,files",
                "--operation=upgrade,restart",
                "--mode=full-stop",
                "--replace");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.requests())
                .containsExactly(AddWindowRequest.newBuilder()
                        .setRequestId("request-1")
                        .setReplace(true)
                        .setWindow(Window.newBuilder()
                                .setName("w")
                                .setZone("Europe/Berlin")
                                .setStart("2026-03-01T02:00")
                                .setRule("FREQ=WEEKLY;BYDAY=SU;INTERVAL=2;UNTIL=20271231T235959")
                                .addDates("2026-04-04T02:00")
                                .addDates("2026-04-06T03:00")
                                .addExcept("2026-12-27T02:00")
                                .setDurationMs(4 * 3_600_000)
                                .setScope(Scope.newBuilder()
                                        .addClusters("chat")
                                        .addClusters("files")
                                        .addOperations("upgrade")
                                        .addOperations("restart")
                                        .addModes("full-stop")))
                        .build());
        assertThat(result.out()).contains("Next openings", "Sun 2026-03-29 03:00+02:00");
    }

    @Test
    void aDryRunShowsOpeningsAndAddsNothing() {
        Result result = add("--start=02:00", "--weekly=sun", "--dry-run");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.request(PreviewWindowsRequest.class).getDraft().getName())
                .isEqualTo("w");
        assertThat(result.out()).contains("Next openings", "Nothing was added");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--start=02:00",
                "--start=2026-03-04",
                "--start=tomorrow",
                "--start=02:00 --rule=FREQ=DAILY",
                "--start=02:00 --daily --weekly=sun",
                "--start=02:00 --weekly=someday",
                "--start=02:00 --monthly=fifth,tue",
                "--start=02:00 --monthly=32",
                "--start=02:00 --daily --every=0",
                "--start=2026-03-04T02:00 --every=2",
                "--start=2026-03-04T02:00 --except=02:00",
                "--start=2026-03-04T02:00 --operation=dance",
                "--start=02:00 --daily --zone=Mars/Olympus",
            })
    void whatMakesNoSenseIsRefusedBeforeAnythingIsSent(String options) {
        Result result = rota.line(
                "windows add w --duration 4h " + options,
                options.contains("--zone") ? "--every=1" : "--zone=Europe/Berlin");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).startsWith("rota: ");
        assertThat(rota.operator.requests()).isEmpty();
    }

    @Test
    void weekdaysAndDaysOfTheMonthDoNotMix() {
        Result result = add("--start=02:00", "--monthly=15,last fri");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains("not both in one window");
    }

    @ParameterizedTest
    @CsvSource({"90m, 5400000", "1h30m, 5400000", "2d, 172800000", "PT4H, 14400000", "P1D, 86400000"})
    void durationsMayBeLong(String text, long ms) {
        assertThat(rota.line("windows add w --zone UTC --start 02:00 --daily --duration " + text)
                        .exitCode())
                .isZero();
        assertThat(added().getDurationMs()).isEqualTo(ms);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0h", "4", "PT0S", "-2h", ""})
    void aDurationIsATime(String text) {
        assertThat(rota.run("windows", "add", "w", "--zone=UTC", "--start=02:00", "--daily", "--duration=" + text)
                        .exitCode())
                .isEqualTo(2);
    }

    @Test
    void aWindowThatIsNotThereIsNotFound() {
        Result result = rota.line("windows show monday");

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.err()).contains("there is no window 'monday'", "known windows: days, far, move, sunday");
        assertThat(rota.line("windows show sunday").out()).startsWith("window sunday\n");
    }
}
