package dev.rota.cli.command.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rota.cli.CalendarSamples;
import dev.rota.cli.Golden;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.CalendarChange;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.CalendarProblem;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import dev.rota.wire.operator.v1.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCalendarTest {
    private static final String CONTENT = "BEGIN:VCALENDAR\nEND:VCALENDAR\n";

    @TempDir
    Path directory;

    private final Harness rota = new Harness();
    private Path file = Path.of("");

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(directory.resolve("ops.ics"), CONTENT);
    }

    @AfterEach
    void close() {
        rota.close();
    }

    private static CalendarChange.Builder change(String kind) {
        return CalendarChange.newBuilder().setChange(kind);
    }

    @Test
    void everythingThatWasSaidIsSent() {
        Result result = rota.line(
                "windows import --prefix shop --zone Europe/Berlin --cluster chat,files --prune --dry-run",
                file.toString());

        assertThat(result.err()).isEmpty();
        assertThat(rota.operator.requests())
                .containsExactly(ImportCalendarRequest.newBuilder()
                        .setRequestId("request-1")
                        .setFile(ByteString.copyFromUtf8(CONTENT))
                        .setPrefix("shop")
                        .setZone("Europe/Berlin")
                        .setScope(Scope.newBuilder().addClusters("chat").addClusters("files"))
                        .setPrune(true)
                        .setDryRun(true)
                        .build());
        assertThat(result.out()).isEqualTo("nothing to import (nothing was changed)\n");
    }

    @Test
    void whatHasChangedIsShown() {
        rota.operator.imports(CalendarImport.newBuilder()
                .addChanges(change("added").setWindow(CalendarSamples.sunday()))
                .addChanges(change("unchanged")
                        .setWindow(CalendarSamples.sunday().toBuilder().setName("night")))
                .addChanges(change("removed").setFreeze(CalendarSamples.endOfYear()))
                .setPassed(12)
                .build());

        Result result = rota.run("freezes", "import", file.toString());

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.request(ImportCalendarRequest.class).getFreezes())
                .isTrue();
        Golden.check("import", result.out());
    }

    @Test
    void everyProblemIsNamedWithItsLine() {
        rota.operator.imports(CalendarImport.newBuilder()
                .addProblems(CalendarProblem.newBuilder()
                        .setLine(14)
                        .setEvent("Sunday \u001b[2J")
                        .setSentence("it has no UID"))
                .addProblems(CalendarProblem.newBuilder().setLine(90).setSentence("the file ends before END:VCALENDAR"))
                .build());

        Result result = rota.run("windows", "import", file.toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines())
                .startsWith(
                        file + ":14: Sunday \\x1b[2J: it has no UID",
                        file + ":90: the file ends before END:VCALENDAR",
                        "rota: 2 problems in " + file + "; nothing was imported");

        Result json = rota.run("windows", "import", file.toString(), "--output=json");
        assertThat(json.exitCode()).isEqualTo(2);
        assertThat(json.out()).contains("\"line\": 14");
    }

    @Test
    void aFileIsNeeded() throws IOException {
        Path big = Files.write(directory.resolve("big.ics"), new byte[(1 << 20) + 1]);

        assertThat(rota.run("windows", "import", "nowhere.ics").err()).startsWith("rota: nowhere.ics does not exist");
        assertThat(rota.run("windows", "import", directory.toString()).err()).contains("is a directory");
        assertThat(rota.run("windows", "import", big.toString()).err()).contains("larger than 1 MB");
        assertThat(rota.operator.requests()).isEmpty();
    }
}
