package dev.rota.coordinator.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9                                | ''                            | 9
            1.5                              | ''                            | 2
            99999999999999999999999          | ''                            | 600
            Sun, 05 Sep 2027 08:00:09 GMT    | ''                            | 9
            Sunday, 05-Sep-27 08:00:09 GMT   | ''                            | 9
            Sun Sep  5 08:00:09 2027         | ''                            | 9
            Sun, 05 Sep 2027 10:00:09 +0200  | ''                            | 9
            Sun, 05 Sep 2027 07:00:09 GMT    | Sun, 05 Sep 2027 07:00:00 GMT | 9
            Sun, 05 Sep 2027 07:00:09 GMT    | ''                            | 0
            Mon, 06 Sep 2027 08:00:00 GMT    | ''                            | 600
            soon                             | ''                            | 0
            """)
    void readsSecondsAndDates(String value, String date, long seconds) {
        Map<String, String> headers = Map.of("Retry-After", value, "Date", date);

        assertThat(RetryAfter.delay(headers, Instant.parse("2027-09-05T08:00:00Z")))
                .hasSeconds(seconds);
    }
}
