package dev.rota.coordinator.notes.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the title and the summary from YAML or TOML front matter. */
final class FrontMatter {
    private static final int MAX_LINES = 200;
    private static final Set<String> SUMMARIES = Set.of("description", "summary", "excerpt");

    private FrontMatter() {}

    /** Returns the number of lines that the front matter takes, or 0. */
    static int read(Outline out, SourceText source) {
        int last = lastLine(source);
        List<LineSpan> summary = new ArrayList<>();
        boolean inSummary = false;
        for (int line = 2; line < last; line++) {
            String text = source.line(line);
            int separator = separator(text);
            if (separator > 0) {
                out.add(BlockKind.PARAGRAPH, "", summary);
                summary.clear();
                String key = text.substring(0, separator).strip();
                inSummary = SUMMARIES.contains(key);
                if (key.equals("title") || key.equals("page_title")) {
                    out.title(text.substring(separator + 1));
                }
            }
            LineSpan value = source.span(line).from(separator + 1).strip(source.text());
            boolean scalarMarker = value.length() <= 2 && separator > 0;
            if (inSummary && value.length() > 0 && !scalarMarker) {
                summary.add(value);
            }
        }
        out.add(BlockKind.PARAGRAPH, "", summary);
        return last;
    }

    /** Text between two rules is not front matter unless it starts with a key. */
    private static int lastLine(SourceText source) {
        String fence = source.line(1).stripTrailing();
        if (!fence.equals("---") && !fence.equals("+++")) {
            return 0;
        }
        boolean keyed = false;
        for (int line = 2; line <= Math.min(source.lines(), MAX_LINES); line++) {
            String text = source.line(line).stripTrailing();
            if (text.equals(fence)) {
                return keyed || line == 2 ? line : 0;
            }
            keyed |= separator(text) > 0;
            if (!keyed && !text.isEmpty() && !text.startsWith("#")) {
                return 0;
            }
        }
        return 0;
    }

    /** The position of the colon or equal sign after a top-level key, or -1. */
    private static int separator(String line) {
        int at = 0;
        while (at < line.length()
                && (Character.isLetterOrDigit(line.charAt(at)) || "_-".indexOf(line.charAt(at)) >= 0)) {
            at++;
        }
        if (at > 0 && line.startsWith(" =", at)) {
            return at + 1;
        }
        return at > 0 && (line.startsWith(":", at) || line.startsWith("=", at)) ? at : -1;
    }
}
