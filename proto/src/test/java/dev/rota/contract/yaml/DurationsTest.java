package dev.rota.contract.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DurationsTest {
    @Test
    void daysAreReadAsTheManualWritesThem() {
        assertThat(Units.duration("7d")).contains(Duration.ofDays(7));
        assertThat(Units.duration("1d12h")).contains(Duration.ofHours(36));
    }
}
