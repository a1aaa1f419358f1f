package dev.rota.cli.command.calendar;

import dev.rota.cli.Golden;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What people mistype about times, and what they are told; the words are in the golden file. */
class CalendarMistakesTest {
    private static final String ADD = "windows add w --zone Europe/Berlin --duration 4h --start 02:00 ";

    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void everyMistakeIsMetWithWhatItIsAndWhatToDo() {
        StringBuilder all = new StringBuilder();
        for (String line : List.of(
                "windows add",
                "windows add w --zone Europe/Berln --start 02:00 --daily --duration 4h",
                "windows add w --zone CEST --start 02:00 --daily --duration 4h",
                "windows add w --zone Europe/Berlin --start 25:00 --daily --duration 4h",
                "windows add w --zone Europe/Berlin --start 2am --daily --duration 4h",
                "windows add w --zone Europe/Berlin --start 2026-02-30T02:00 --duration 4h",
                "windows add w --zone Europe/Berlin --start 02:00 --duration 4h",
                "windows add w --zone Europe/Berlin --start 2026-03-04 --duration 4h",
                "windows add w --zone Europe/Berlin --start 02:00 --daily --duration 4",
                "windows add w --zone Europe/Berlin --start 02:00 --daily --duration 40d",
                "windows add w --zone Europe/Berlin --start 02:00 --daily --duration 30s",
                ADD + "--weekly tuesady",
                ADD + "--weekly s",
                ADD + "--monthly 32",
                ADD + "--monthly 15,sun",
                ADD + "--daily --weekly sun",
                ADD + "--daily --every 0",
                ADD + "--daily --until 2027-13-01",
                ADD + "--daily --until soon",
                ADD + "--daily --except 03:00",
                ADD + "--daily --operation dance",
                ADD + "--rule FREQ=DAILY",
                ADD + "--rule=",
                "windows show monday",
                "windows preview --count 0",
                "windows lst",
                "freezes add --to +1h",
                "freezes add --to tomorrow --reason audit",
                "freezes add --to +1h --for 1h --reason audit",
                "freezes add --to 2026-12-24 --zone Berlin --reason audit",
                "freezes add --from 2026-12-24 --to 2026-12-23 --reason audit",
                "freezes add --from 2026-12-24 --to +3d --reason audit",
                "hold --all",
                "hold --all x --release",
                "plan chat --to 24.02 --at-close hold",
                "plan chat --to 24.02 --in-window --at-close never",
                "restart --in-window chat",
                "restart chat --no-wait",
                "apply 9f86d0 --in-window sunday")) {
            tell(line, all);
        }
        Golden.check("calendar-mistakes", all.toString());
    }

    @Test
    void theCoordinatorsRefusalOfAZoneComesWithTheOneThatWasMeant() {
        rota.operator.failing(
                Status.INVALID_ARGUMENT.withDescription("there is no time zone 'Europe/Berln'"), "WINDOW_BROKEN");
        StringBuilder all = new StringBuilder();

        tell("windows add w --zone Europe/Berln --start 2026-03-04T02:00 --duration 4h", all);

        Golden.check("calendar-mistaken-zone", all.toString());
    }

    private void tell(String line, StringBuilder all) {
        Result result = rota.line(line);
        all.append("$ rota ").append(line).append('\n').append(result.out()).append(result.err());
        all.append("exit code ").append(result.exitCode()).append("\n\n");
    }
}
