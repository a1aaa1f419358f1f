package dev.rota.coordinator.domain.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricVerdictTest {
    private static final MetricGate RANGE = gate(Optional.of(1.0), Optional.of(2.0), Optional.empty());
    private static final MetricGate RELATIVE = gate(
            Optional.empty(),
            Optional.empty(),
            Optional.of(new MetricGate.Baseline(Optional.of(0.5), Optional.of(2.0), 0.25)));

    private static MetricGate gate(Optional<Double> min, Optional<Double> max, Optional<MetricGate.Baseline> baseline) {
        return new MetricGate("g", "up{instance=~\"${nodes}:80\"}", false, Duration.ofMinutes(1), min, max, baseline);
    }

    private static MetricResult value(double value) {
        return MetricResult.of(Map.of("", value));
    }

    @ParameterizedTest
    @CsvSource({
        "0.99, BREACHED",
        "1, PASSED",
        "2, PASSED",
        "2.01, BREACHED",
        "NaN, NO_DATA",
        "Infinity, NO_DATA",
        "-Infinity, NO_DATA"
    })
    void limitsAreInclusiveAndOnlyAFiniteNumberPasses(double value, MetricVerdict.Outcome expected) {
        assertThat(MetricVerdict.of(RANGE, value(value), Optional.empty()).outcome())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0.25, 0, PASSED",
        "0.26, 0, BREACHED",
        "8.25, 4, PASSED",
        "8.26, 4, BREACHED",
        "1.75, 4, PASSED",
        "1.74, 4, BREACHED",
        "1, NaN, NO_DATA",
        "1, Infinity, NO_DATA"
    })
    void aBaselineGivesARatioAndATolerance(double value, double baseline, MetricVerdict.Outcome expected) {
        assertThat(MetricVerdict.of(RELATIVE, value(value), Optional.of(value(baseline)))
                        .outcome())
                .isEqualTo(expected);
    }

    @Test
    void anEmptyResultOnEitherSideFails() {
        MetricResult empty = MetricResult.of(Map.of());

        assertThat(MetricVerdict.of(RANGE, empty, Optional.empty()))
                .isEqualTo(new MetricVerdict(MetricVerdict.Outcome.NO_DATA, "the query returned no data"));
        assertThat(MetricVerdict.of(RELATIVE, value(0), Optional.of(empty)))
                .isEqualTo(new MetricVerdict(MetricVerdict.Outcome.NO_DATA, "the baseline query returned no data"));
    }

    @Test
    void everySeriesMustPassAgainstItsCounterpartOrTheMean() {
        MetricResult baseline = MetricResult.of(Map.of("{fast}", 1.0, "{slow}", 9.0));
        MetricResult result = MetricResult.of(Map.of("{fast}", 3.0, "{slow}", 9.0, "{new}", 11.0));

        assertThat(MetricVerdict.of(RELATIVE, result, Optional.of(baseline)))
                .isEqualTo(new MetricVerdict(
                        MetricVerdict.Outcome.BREACHED,
                        "{fast} 3, min 0.25, max 2.25, baseline 1; {new} 11, min 2.25, max 10.25, baseline 5"));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "100, 100",
        "0.30000000004, 0.3",
        "10.05, 10.05",
        "1234567, 1.23457e+06",
        "0.00001, 1e-05",
        "NaN, NaN"
    })
    void numbersAreShort(double value, String text) {
        assertThat(MetricGate.number(value)).isEqualTo(text);
    }

    @Test
    void nodesAreMappedAndQuoted() {
        MetricPolicy policy =
                new MetricPolicy("http://p", new TreeMap<>(Map.of("n2", "[::1]", "n3", "a+b$1")), List.of(RANGE));

        assertThat(policy.expand(RANGE, List.of("web.1", "n2", "n3")))
                .isEqualTo("up{instance=~\"(web[.]1|[[]::1[]]|a[+]b[$]1):80\"}");
    }
}
