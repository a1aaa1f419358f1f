package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import dev.rota.wire.operator.v1.Window;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calendar files over the wire; it is the beginning of 1970. */
class CalendarImportServiceTest {
    private static final String NIGHTS = event("a", "Nights", "19700105T220000", "RRULE:FREQ=WEEKLY");
    private static final String MOVE = event("b", "Move", "19700201T080000", "STATUS:CONFIRMED");

    @TempDir
    Path directory;

    private OperatorHarness rota;
    private int requests;

    @BeforeEach
    void start() throws Exception {
        rota = new OperatorHarness(directory);
    }

    @AfterEach
    void stop() throws Exception {
        rota.close();
    }

    private static String event(String uid, String title, String start, String more) {
        return "BEGIN:VEVENT\nUID:" + uid + "\nSUMMARY:" + title + "\nDTSTART;TZID=Europe/Berlin:" + start
                + "\nDURATION:PT4H\n" + more + "\nEND:VEVENT\n";
    }

    private ImportCalendarRequest.Builder file(String... events) {
        return ImportCalendarRequest.newBuilder()
                .setRequestId("q" + requests++)
                .setFile(ByteString.copyFromUtf8("BEGIN:VCALENDAR\n" + String.join("", events) + "END:VCALENDAR\n"));
    }

    private List<String> take(ImportCalendarRequest.Builder q) {
        CalendarImport answer = rota.stub().importCalendar(q.build());
        assertThat(answer.getProblemsList()).isEmpty();
        return answer.getChangesList().stream()
                .map(c -> c.getChange() + " "
                        + (c.hasWindow()
                                ? c.getWindow().getName()
                                : c.getFreeze().getName()))
                .toList();
    }

    private Calendar calendar() {
        return rota.stub().getCalendar(GetCalendarRequest.getDefaultInstance());
    }

    @Test
    void aFileIsTakenAndTakenAgain() {
        assertThat(take(file(NIGHTS, MOVE).setPrefix("shop"))).containsExactly("added shop-nights", "added shop-move");
        assertThat(calendar().getWindowsList())
                .extracting(Window::getName, Window::getBy, Window::getProblem)
                .containsExactly(tuple("shop-move", "ada", ""), tuple("shop-nights", "ada", ""));

        assertThat(take(file(NIGHTS, MOVE).setPrefix("shop")))
                .containsExactly("unchanged shop-nights", "unchanged shop-move");
        assertThat(take(file(NIGHTS).setPrefix("shop").setPrune(true)))
                .containsExactly("unchanged shop-nights", "removed shop-move");
        assertThat(calendar().getWindowsList()).extracting(Window::getName).containsExactly("shop-nights");
    }

    @Test
    void freezesComeFromEventsToo() {
        assertThat(take(file(MOVE).setFreezes(true))).containsExactly("added move");
        assertThat(calendar().getFreezesList())
                .extracting(Freeze::getName, Freeze::getReason)
                .containsExactly(tuple("move", "Move"));
    }

    @Test
    void nothingIsTakenOfAFileWithABadEvent() {
        CalendarImport answer = rota.stub()
                .importCalendar(file(NIGHTS, event("b", "Bad", "19700230T080000", "X-A:b"))
                        .build());

        assertThat(answer.getChangesList()).isEmpty();
        assertThat(answer.getProblemsList()).singleElement().satisfies(p -> {
            assertThat(p.getLine()).isEqualTo(12);
            assertThat(p.getEvent()).isEqualTo("Bad");
        });
        assertThat(calendar().getWindowsCount()).isZero();
    }

    /** What the ledger refuses in the middle, it refuses from the beginning. */
    @Test
    void whatDoesNotFitIntoTheCalendarIsRefusedAsAWhole() {
        for (int i = 0; i < 199; i++) {
            Window window = Window.newBuilder()
                    .setName("w" + i)
                    .setZone("Etc/UTC")
                    .setStart("1970-02-01T02:00")
                    .setDurationMs(3_600_000)
                    .build();
            var unused = rota.stub()
                    .addWindow(AddWindowRequest.newBuilder()
                            .setRequestId("w" + i)
                            .setWindow(window)
                            .build());
        }

        assertThatThrownBy(() -> take(file(NIGHTS, MOVE)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("would exceed its limit of 200 windows");
        assertThat(calendar().getWindowsCount()).isEqualTo(199);
    }

    @Test
    void viewersMayOnlySeeWhatWouldChange() {
        rota.caller(new Identity.Operator("eve", Role.VIEWER));

        assertThat(take(file(NIGHTS).setDryRun(true))).containsExactly("added nights");
        assertThatThrownBy(() -> take(file(NIGHTS))).hasMessageContaining("PERMISSION_DENIED");
        assertThat(calendar().getWindowsCount()).isZero();
    }

    /** A calendar that cannot be seen any more is often exported as an empty one. */
    @Test
    void anEmptyFileDoesNotLiftAllFreezes() {
        assertThat(take(file(MOVE).setFreezes(true))).hasSize(1);

        assertThat(take(file().setFreezes(true))).isEmpty();
        assertThatThrownBy(() -> take(file().setFreezes(true).setPrune(true)))
                .hasMessageContaining("contains no events");
        assertThat(calendar().getFreezesCount()).isOne();
    }

    @Test
    void whatCannotBeMeantIsRefused() {
        assertThatThrownBy(() -> take(file(NIGHTS).setPrefix("a prefix")))
                .hasMessageContaining("is not a valid calendar name");
        assertThatThrownBy(() -> take(file(NIGHTS).setPrefix("a-prefix-that-is-long")))
                .hasMessageContaining("at most 20");
        assertThatThrownBy(() -> take(file(NIGHTS).setZone("Berlin")))
                .hasMessageContaining("unknown time zone 'Berlin'");
        assertThatThrownBy(() -> take(file("X:" + "y".repeat(1 << 20) + "\n")))
                .hasMessageContaining("at most 1048576 bytes");
    }

    @Test
    void anAllDaySeriesIsStoredAsImported() {
        String days = "BEGIN:VEVENT\nUID:d\nSUMMARY:Days\nDTSTART;VALUE=DATE:20360330\nRRULE:FREQ=WEEKLY\nEND:VEVENT\n";
        assertThat(take(file(days).setZone("Europe/Berlin"))).containsExactly("added days");
        assertThat(take(file(days).setZone("Europe/Berlin"))).containsExactly("unchanged days");
    }
}
