package dev.rota.coordinator.calendar.ics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneNamesTest {
    private static final Instant WINTER = Instant.parse("2026-01-15T12:00:00Z");

    /** With the hour clocks show in January when it is noon in UTC. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Europe/Berlin                                            | Europe/Berlin       | 13:00
                    W. Europe Standard Time                                  | Europe/Berlin       | 13:00
                    Central Europe Standard Time                             | Europe/Budapest     | 13:00
                    GMT Standard Time                                        | Europe/London       | 12:00
                    Eastern Standard Time                                    | America/New_York    | 07:00
                    India Standard Time                                      | Asia/Kolkata        | 17:30
                    AUS Eastern Standard Time                                | Australia/Sydney    | 23:00
                    Arabian Standard Time                                    | Asia/Dubai          | 16:00
                    Arab Standard Time                                       | Asia/Riyadh         | 15:00
                    tzone://Microsoft/Utc                                    | Etc/UTC             | 12:00
                    /mozilla.org/20050126_1/America/Argentina/Buenos_Aires   | America/Argentina/Buenos_Aires | 09:00
                    (UTC-06:00) Guadalajara, Mexico City, Monterrey          | America/Mexico_City | 06:00
                    (UTC+01:00) Amsterdam\\, Berlin\\, Bern                  | Europe/Amsterdam    | 13:00
                    """)
    void namesOfOtherProgramsAreKnown(String name, String zone, String clock) {
        assertThat(ZoneNames.find(name)).contains(zone);
        assertThat(WINTER.atZone(ZoneId.of(zone)).toLocalTime()).hasToString(clock);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Customized Time Zone",
                "tzone://Microsoft/Custom",
                "(UTC-05:00) Eastern Time (US & Canada)",
                "Berlin"
            })
    void aNameThatMayMeanAnythingIsNone(String name) {
        assertThat(ZoneNames.find(name)).isEmpty();
    }
}
