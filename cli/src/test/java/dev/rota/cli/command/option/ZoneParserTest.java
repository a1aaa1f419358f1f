package dev.rota.cli.command.option;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneParserTest {
    @ParameterizedTest
    @CsvSource({
        "Europe/Berln, Europe/Berlin",
        "Europe/Beriln, Europe/Berlin",
        "europe/berlin, Europe/Berlin",
        "Berlin, Europe/Berlin",
        "Germany/Berlin, Europe/Berlin",
        "New York, America/New_York",
        "America/NewYork, America/New_York",
        "Asia/Calcuta, Asia/Calcutta",
        "Australia/Sidney, Australia/Sydney",
        "Rome, Europe/Rome",
    })
    void whatIsWrittenAlmostRightIsKnown(String typed, String meant) {
        assertThat(ZoneParser.meant(typed)).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Europe/Berlin", "UTC", "CET", "CEST", "BST", "PST", "Mars/Olympus", "", "here", "GMT+1", "UTC-3"
            })
    void nothingIsGuessedWhereNothingIsAlike(String typed) {
        assertThat(ZoneParser.meant(typed)).isEqualTo(Optional.empty());
    }
}
