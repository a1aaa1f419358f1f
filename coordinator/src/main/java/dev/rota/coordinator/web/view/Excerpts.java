package dev.rota.coordinator.web.view;

import com.google.common.base.Ascii;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.wire.operator.v1.Citation;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Cuts cited lines out of a product's notes.
 *
 * @param notes by path
 */
public record Excerpts(String product, Map<String, SourceText> notes) {
    private static final int MAX_CITED_LINES = 200;
    private static final int MAX_LINE_CHARS = 4_000;

    /** A line of a note; {@code first} marks the start of the citation. */
    public record Line(int number, String text, boolean cited, boolean first) {}

    /** The cited lines with {@code context} lines around them; empty if the note or the line is not there. */
    public List<Line> lines(Citation c, int context) {
        SourceText note = notes.get(c.getFile());
        int first = c.getFirstLine();
        if (note == null || first < 1 || first > note.lines()) {
            return List.of();
        }
        int last = Math.max(first, c.getLastLine());
        return IntStream.rangeClosed(
                        Math.max(1, first - context),
                        Math.min(note.lines(), Math.min(last, first + MAX_CITED_LINES) + context))
                .mapToObj(n -> new Line(
                        n, Ascii.truncate(note.line(n), MAX_LINE_CHARS, " …"), n >= first && n <= last, n == first))
                .toList();
    }
}
