package dev.rota.agent.action.compose.model;

import java.util.regex.Pattern;

/** A line of {@code docker stats}, which prints texts such as {@code 0.25%} and {@code 4.1kB / 12MB}. */
public record ContainerLoad(double cpuPercent, long diskBytes) {
    private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?(?:e\\+\\d+)?)([kMGT]?)");

    public static ContainerLoad of(JsonFields json) {
        return new ContainerLoad(
                sum(json.at("CPUPerc").text()), (long) sum(json.at("BlockIO").text()));
    }

    private static double sum(String text) {
        return AMOUNT.matcher(text)
                .results()
                .mapToDouble(
                        found -> Double.parseDouble(found.group(1)) * Math.pow(1000, " kMGT".indexOf(found.group(2))))
                .sum();
    }
}
