package dev.rota.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.port.check.ClusterChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricGatesConfigTest {
    private static final String GATES = """
            prometheus: https://prometheus.example.org/
            labels: {n1: "10.0.0.1:9100"}
            checks:
              - name: errors
                query: 'ratio{instance=~"${nodes}"}'
                max: 0.05
              - name: latency
                query: 'p99{job="chat", instance=~"${nodes}"}'
                after: canaries
                observe: 10m
                baseline: {max_ratio: 1.5, tolerance: 1e-2}
            """;

    @TempDir
    Path directory;

    private ClusterChecks.Metrics load(String gates) throws IOException {
        Path file = Files.writeString(directory.resolve("coordinator.yaml"), """
                name: c1
                data: data
                listen: 127.0.0.1:7443
                clusters:
                  chat:
                    metric_gates:
                """ + gates.indent(6));
        return Objects.requireNonNull(CoordinatorConfig.load(file).checks().get("chat"))
                .metrics()
                .orElseThrow();
    }

    @Test
    void readsGatesWithTheirDefaults() throws IOException {
        MetricPolicy policy = load(GATES).policy();

        assertThat(policy.prometheus()).isEqualTo("https://prometheus.example.org");
        assertThat(policy.labels()).isEqualTo(Map.of("n1", "10.0.0.1:9100"));
        assertThat(policy.gates())
                .extracting(g -> g.name() + " " + g.canariesOnly() + " " + g.observe() + " " + g.limits())
                .containsExactly("errors false PT5M at most 0.05", "latency true PT10M at most 1.5 * baseline + 0.01");
    }

    @Test
    void aSecretComesFromAFileAndIsNoPartOfThePlan() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "Bearer s3cret\n");
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-------"));

        ClusterChecks.Metrics metrics = load(GATES + "headers: {Authorization: {file: token}}");

        assertThat(metrics.headers()).isEqualTo(Map.of("Authorization", "Bearer s3cret"));
        assertThat(metrics.policy()).isEqualTo(load(GATES).policy());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            https://            | https://ann:s3cret@ | 7:19  | must not contain a user
            .org/               | .org/?key=s3cret    | 7:19  | must not contain a user
            10.0.0.1:9100       | a'b                 | 8:20  | without quotes
            0.05                | 5%                  | 12:16 | expected a number such as 0.05
            0.05                | 0,05                | 12:16 | expected a number such as 0.05
            0.05                | NaN                 | 12:16 | expected a number such as 0.05
            max: 0.05           | observe: 1m         | 10:11 | at least one of min, max, baseline
            name: latency       | name: errors        | 13:17 | listed twice
            ratio{instance=~    | ratio{instance=     | 11:18 | match it with =~
            ratio{              | ratio{a="${node}",  | 11:18 | unknown placeholder ${node}
            , instance=~"${nodes}" | ``               | 14:18 | compared with itself
            canaries            | canary              | 15:18 | one of node, canaries
            max_ratio: 1.5,     | ``                  | 17:21 | needs min_ratio, max_ratio or both
            {max_ratio          | {min_ratio: 2, max_ratio | 17:33 | min_ratio is greater than max_ratio
            1e-2                | -1                  | 17:49 | not negative
            """)
    void aMistakeIsReportedAtItsPlace(String right, String wrong, String place, String message) {
        assertThatThrownBy(() -> load(GATES.replace(right, wrong)))
                .hasMessageContaining("coordinator.yaml:" + place)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }
}
