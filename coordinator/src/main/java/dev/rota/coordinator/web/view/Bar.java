package dev.rota.coordinator.web.view;

/**
 * A period in a chart.
 *
 * @param from its start, as a share of the chart's width
 * @param style its CSS class
 * @param name drawn inside it if there is room
 * @param title its tooltip
 */
public record Bar(double from, double to, String style, String name, String title) {
    /** Keeps a short step visible. */
    private static final double MIN_WIDTH = 0.002;

    private static final double WIDTH_PER_CHARACTER = 0.0078;

    public String x() {
        return percent(Math.min(from, 1 - MIN_WIDTH));
    }

    public String width() {
        return percent(Math.max(to - from, MIN_WIDTH));
    }

    /** The name if it fits; otherwise empty. */
    public String label() {
        return to - from >= (name.length() + 1) * WIDTH_PER_CHARACTER ? name : "";
    }

    /** The parts of one rollout may share a lane. */
    boolean overlaps(Bar other) {
        boolean sameThing = style.equals(other.style) && name.equals(other.name);
        return !sameThing && from < other.to && other.from < to;
    }

    private static String percent(double share) {
        return Math.round(share * 10_000) / 100.0 + "%";
    }
}
