package dev.rota.coordinator.service.request;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RequestsTest {
    @Test
    void aDateIsNotTruncatedToItsYear() {
        assertThatThrownBy(() -> Requests.version("2024-01-16"))
                .hasMessage(
                        "'2024-01-16' would be read as version 2024; use numbers separated by dots, such as 2024.01.16");
    }
}
