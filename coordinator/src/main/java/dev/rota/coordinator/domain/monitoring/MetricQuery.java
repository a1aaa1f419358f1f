package dev.rota.coordinator.domain.monitoring;

import dev.rota.contract.text.Text;
import java.time.Instant;
import java.util.Optional;

/**
 * An instant query.
 *
 * @param time the evaluation time; empty for now
 */
public record MetricQuery(String promql, Optional<Instant> time) {
    /** A query that names a thousand nodes is too long for evidence. */
    private static final int MAX_SHOWN = 2000;

    /** The query on one line. */
    public String text() {
        String line = promql.strip().replaceAll("\\s*\\R\\s*", " ");
        return Text.excerpt(line, MAX_SHOWN) + time.map(t -> " at " + t).orElse("");
    }
}
