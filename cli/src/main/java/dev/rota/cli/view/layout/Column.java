package dev.rota.cli.view.layout;

import dev.rota.summary.Section;
import java.util.Locale;

/**
 * A column of a table.
 *
 * @param right whether values are right-aligned
 * @param narrowest the minimum width on a narrow page; {@link #RIGID} if the column never shrinks
 * @param cut whether long values are truncated instead of wrapped
 */
public record Column(String heading, boolean right, int narrowest, boolean cut) {
    /** Width of columns that never become narrower than their values. */
    static final int RIGID = Integer.MAX_VALUE;

    static Column of(Section.Column shared) {
        String heading = shared.heading().toUpperCase(Locale.ROOT);
        return switch (shared.content()) {
            case NAME -> left(heading);
            case NUMBER -> right(heading);
            case PROSE -> folded(heading, 16);
            case RESULT -> folded(heading, 11);
        };
    }

    public static Column left(String heading) {
        return new Column(heading, false, RIGID, false);
    }

    public static Column right(String heading) {
        return new Column(heading, true, RIGID, false);
    }

    /** A column that wraps on a narrow page. */
    public static Column folded(String heading, int narrowest) {
        return new Column(heading, false, narrowest, false);
    }

    /** A column that truncates on a narrow page, so that each row stays on one line. */
    public static Column cut(String heading, int narrowest) {
        return new Column(heading, false, narrowest, true);
    }
}
