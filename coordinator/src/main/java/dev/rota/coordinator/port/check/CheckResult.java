package dev.rota.coordinator.port.check;

import dev.rota.contract.text.Text;
import java.util.Map;

/**
 * The result of an external check.
 *
 * @param ok whether the check passed
 * @param said the failure or command output, as one line of at most {@value #MAX_SAID} characters
 * @param series the result of a {@link Check.Query}: values by their labels
 * @param output what a {@link Check.Run} has printed
 */
public record CheckResult(boolean ok, String said, Map<String, Double> series, String output) {
    /** Longer messages are truncated. */
    public static final int MAX_SAID = 300;

    /** Reduces the message to one bounded line. */
    public CheckResult {
        said = said.strip().replaceAll("\\p{Cntrl}+", " ");
        said = Text.excerpt(said, MAX_SAID);
        series = Map.copyOf(series);
    }

    public CheckResult(boolean ok, String said) {
        this(ok, said, Map.of());
    }

    public CheckResult(boolean ok, String said, Map<String, Double> series) {
        this(ok, said, series, "");
    }
}
