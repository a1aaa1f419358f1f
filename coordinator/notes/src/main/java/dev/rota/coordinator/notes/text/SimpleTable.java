package dev.rota.coordinator.notes.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses a reStructuredText simple table. Runs of equal signs define the columns. The first column labels a row; if it
 * is empty, the line continues the previous row.
 */
final class SimpleTable {
    private final Outline out;
    private final String source;
    private final int second;
    private final List<LineSpan> labels = new ArrayList<>();
    private final List<LineSpan> rest = new ArrayList<>();

    /** Starts a table from its first border line. */
    SimpleTable(Outline out, LineSpan rule) {
        this.out = out;
        this.source = out.source();
        int at = rule.indent(source);
        while (at < rule.length() && source.charAt(rule.start() + at) == '=') {
            at++;
        }
        while (at < rule.length() && source.charAt(rule.start() + at) == ' ') {
            at++;
        }
        this.second = at;
    }

    /** Adds a line that is not a border. */
    void line(LineSpan line) {
        int cut = Math.min(line.end(), line.start() + second);
        LineSpan label = new LineSpan(line.line(), line.start(), cut);
        boolean crosses = cut < line.end() && cut > line.start() && !Whitespace.isSpace(source.charAt(cut - 1));
        if (crosses || !label.blank(source)) {
            end();
        }
        labels.add(crosses ? line : label);
        if (!crosses && cut < line.end()) {
            rest.add(new LineSpan(line.line(), cut, line.end()));
        }
    }

    /** Ends the row that is open. */
    void end() {
        if (!labels.isEmpty()) {
            out.open(Whitespace.fold(labels.get(0).in(source)));
            out.add(BlockKind.TABLE_ROW, "", List.copyOf(labels));
            out.add(BlockKind.TABLE_ROW, "", List.copyOf(rest));
            out.close();
        }
        labels.clear();
        rest.clear();
    }
}
