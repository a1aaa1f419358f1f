package dev.rota.coordinator.domain.plan;

/** A number of nodes, given as a count or as a percentage of the cluster. */
public record CountOrPercent(int value, boolean percent) {
    /** One node. */
    public static final CountOrPercent ONE = count(1);

    /** A fixed number of nodes. */
    public static CountOrPercent count(int nodes) {
        return new CountOrPercent(nodes, false);
    }

    /** From the pair of fields that messages use: a percentage other than 0 takes precedence. */
    public static CountOrPercent of(int count, int percent) {
        return percent == 0 ? count(count) : new CountOrPercent(percent, true);
    }

    /** As an upper bound in a cluster of that size: a percentage rounds down, to at least one node. */
    public int atMost(int nodes) {
        return percent ? Math.max(1, nodes * value / 100) : value;
    }

    /** As a lower bound in a cluster of that size: a percentage rounds up. */
    public int atLeast(int nodes) {
        return percent ? (nodes * value + 99) / 100 : value;
    }

    /** The percentage, such as {@code 30%}; empty for a count. */
    public String percentText() {
        return percent ? value + "%" : "";
    }
}
