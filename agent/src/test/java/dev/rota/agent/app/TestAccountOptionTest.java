package dev.rota.agent.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestAccountOptionTest {
    @ParameterizedTest
    @CsvSource({"'|', true", "'YES|', true", "'n|', false", "'maybe|no|', false", "'', false", "'maybe|', false"})
    void enterConsentsButTheEndOfTheInputDoesNot(String typed, boolean consent) throws IOException {
        BufferedReader in = new BufferedReader(new StringReader(typed.replace('|', '\n')));
        assertThat(TestAccountOption.ask(in, new PrintWriter(new StringWriter())))
                .isEqualTo(consent);
    }
}
