package dev.rota.coordinator.notes.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses the block structure of AsciiDoc line by line. Both branches of a conditional are read. */
final class AsciiDocReader {
    private static final Set<String> ADMONITIONS = Set.of("NOTE", "TIP", "IMPORTANT", "WARNING", "CAUTION");
    private static final String UNDERLINES = "=-~^+";
    private static final int MAX_LABEL = 120;
    private static final int MAX_TITLE = 300;

    private final Outline out;
    private final String source;
    private final List<LineSpan> lines;
    private final Map<String, String> attributes = new TreeMap<>();
    private final List<LineSpan> paragraph = new ArrayList<>();
    private BlockKind kind = BlockKind.PARAGRAPH;
    /** The attribute list of the next block, such as {@code source,sql}. */
    private String style = "";
    /** The delimiter of the open admonition block, or empty. */
    private String admonition = "";

    private boolean table;
    private int at;

    private AsciiDocReader(Outline out, List<LineSpan> lines) {
        this.out = out;
        this.source = out.source();
        this.lines = lines;
    }

    static void read(Outline out, List<LineSpan> lines) {
        AsciiDocReader reader = new AsciiDocReader(out, lines);
        while (reader.at < lines.size()) {
            reader.line(lines.get(reader.at++).stripEnd(out.source()));
        }
        reader.flush();
    }

    private void line(LineSpan line) {
        String text = line.in(source);
        if (text.isEmpty() || text.equals("+")) {
            flush();
        } else if (!(delimiter(line, text) || metadata(line, text) || heading(line, text))) {
            prose(line.strip(source));
        }
    }

    private boolean delimiter(LineSpan line, String text) {
        char mark = text.charAt(0);
        boolean repeated = text.length() >= 4 && text.chars().allMatch(c -> c == mark);
        if ((repeated && "-./".indexOf(mark) >= 0) || (text.startsWith("```") && text.lastIndexOf('`') == 2)) {
            verbatim(line, text);
        } else if (text.startsWith("|===")) {
            flush();
            table = !table;
        } else if ((repeated && "=*_+".indexOf(mark) >= 0) || text.equals("--") || text.equals("'''")) {
            flush();
            if (text.equals(admonition)) {
                admonition = "";
            } else if (ADMONITIONS.contains(style)) {
                admonition = text;
            }
        } else {
            return false;
        }
        style = "";
        return true;
    }

    /** A listing or a comment. One that never ends is reported, and the rest of the note is read as prose. */
    private void verbatim(LineSpan opening, String text) {
        flush();
        boolean fenced = text.charAt(0) == '`';
        String close = fenced ? "```" : text;
        int first = at;
        while (at < lines.size() && !lines.get(at).stripEnd(source).in(source).equals(close)) {
            at++;
        }
        List<LineSpan> content = lines.subList(first, at);
        if (at++ == lines.size()) {
            out.neverEnds(text.charAt(0) == '/' ? "comment" : "code block", opening.line());
            LineReader.readInside(out, content, BlockKind.PARAGRAPH, 0);
        } else if (text.charAt(0) != '/') {
            content.forEach(line -> include(line, line.in(source)));
            out.verbatim(fenced ? text.substring(3).strip() : language(), content);
        }
    }

    private String language() {
        String[] parts = style.split(",", -1);
        return parts.length > 1 ? parts[1].strip().toLowerCase(Locale.ROOT) : "";
    }

    /** Comments, directives, attribute entries, attribute lists and block titles. */
    private boolean metadata(LineSpan line, String text) {
        boolean conditional = text.endsWith("]")
                && (text.startsWith("ifeval::")
                        || (text.endsWith("[]")
                                && Stream.of("ifdef::", "ifndef::", "endif::").anyMatch(text::startsWith)));
        if (text.startsWith("//") || conditional || include(line, text)) {
            return true;
        }
        int colon = text.indexOf(':', 1);
        if (paragraph.isEmpty() && text.startsWith(":") && colon > 1 && text.lastIndexOf(' ', colon) < 0) {
            String value = text.substring(colon + 1).strip();
            attributes.put(text.substring(1, colon), value.length() > MAX_LABEL ? "" : value);
            if (value.split(" ", -1).length >= 4) {
                out.add(BlockKind.PARAGRAPH, "", List.of(line.from(colon + 1))); // Prose that a reference inserts.
            }
            return true;
        }
        if (isAttributeList(text)) {
            flush();
            style = text.startsWith("[[") ? style : text.substring(1, text.length() - 1);
            return true;
        }
        if (paragraph.isEmpty() && text.length() > 1 && text.charAt(0) == '.' && ". ".indexOf(text.charAt(1)) < 0) {
            out.add(BlockKind.PARAGRAPH, "", List.of(line.from(1)));
            return true;
        }
        return false;
    }

    private static boolean isAttributeList(String text) {
        boolean bracketed = text.startsWith("[") && text.endsWith("]");
        return bracketed
                && (text.indexOf(' ') < 0
                        || text.indexOf('=') > 0
                        || text.startsWith("[[")
                        || text.startsWith("[source"));
    }

    private boolean include(LineSpan line, String text) {
        int bracket = text.indexOf('[');
        boolean include = text.startsWith("include::") && bracket > 0;
        if (include) {
            out.include(line, text.substring("include::".length(), bracket));
        }
        return include;
    }

    private boolean heading(LineSpan line, String text) {
        int marks = 0;
        while (marks < text.length() && text.charAt(marks) == text.charAt(0)) {
            marks++;
        }
        if (table || text.length() > MAX_TITLE) {
            return false;
        }
        if ("=#".indexOf(text.charAt(0)) >= 0 && marks <= 6 && text.startsWith(" ", marks)) {
            heading(marks, line.from(marks).strip(source));
            return true;
        }
        if (!paragraph.isEmpty() || at == lines.size() || !Character.isLetterOrDigit(text.charAt(0))) {
            return false;
        }
        LineSpan next = lines.get(at).stripEnd(source);
        int level = UNDERLINES.indexOf(LineMarkers.rule(source, next)) + 1;
        if (level > 0 && Math.abs(next.length() - line.length()) <= 1) {
            at++;
            heading(level, line);
            return true;
        }
        return false;
    }

    private void heading(int level, LineSpan title) {
        flush();
        hideMacros(title);
        out.heading(level, List.of(title), substituted(out.visible(title.start(), title.end())));
        style = "";
        admonition = "";
    }

    /** Replaces references such as {@code {version}} with the attributes defined so far. */
    private String substituted(String title) {
        StringBuilder result = new StringBuilder();
        int from = 0;
        for (int open = title.indexOf('{'); open >= 0; open = title.indexOf('{', open + 1)) {
            int close = title.indexOf('}', open);
            String value = open < from || close < 0 ? null : attributes.get(title.substring(open + 1, close));
            if (value != null) {
                result.append(title, from, open).append(value);
                from = close + 1;
            }
        }
        return result.append(title, from, title.length()).toString();
    }

    private void prose(LineSpan line) {
        String text = line.in(source);
        int marker = marker(line, text);
        int colon = text.indexOf(": ");
        if (table && text.startsWith("|") && text.indexOf('|', 1) > 0) {
            flush();
        }
        if (paragraph.isEmpty() && style.startsWith("source")) {
            kind = BlockKind.CODE;
        }
        if (kind == BlockKind.CODE) {
            paragraph.add(line);
            return;
        }
        hideMacros(line);
        if (marker > 0 && !table) {
            flush();
            kind = BlockKind.LIST_ITEM;
            paragraph.add(line.from(marker));
        } else if (paragraph.isEmpty() && colon > 0 && ADMONITIONS.contains(text.substring(0, colon))) {
            kind = BlockKind.ADMONITION;
            paragraph.add(line.from(colon + 2));
        } else if (text.endsWith("::") && !table) {
            flush();
            out.add(BlockKind.PARAGRAPH, "", List.of(line));
        } else {
            if (paragraph.isEmpty() && (!admonition.isEmpty() || ADMONITIONS.contains(style))) {
                kind = BlockKind.ADMONITION;
            }
            paragraph.add(text.endsWith(" +") ? new LineSpan(line.line(), line.start(), line.end() - 2) : line);
        }
    }

    /** The length of a list marker such as {@code **} or {@code .}, with its space; 0 if there is none. */
    private int marker(LineSpan line, String text) {
        int marks = 0;
        while (marks < text.length() && text.charAt(marks) == text.charAt(0)) {
            marks++;
        }
        boolean nested = marks > 0 && "*.".indexOf(text.charAt(0)) >= 0 && text.startsWith(" ", marks);
        return nested ? marks + 1 : LineMarkers.item(source, line);
    }

    /** Hides the targets of cross references, and separates a URL from the text of its link. */
    private void hideMacros(LineSpan line) {
        String text = line.in(source);
        int word = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == ' ' || c == '(') {
                word = i + 1;
            } else if (c == ',' && text.startsWith("<<", word)) {
                out.hide(line.start() + word, line.start() + i + 1);
                word = i + 1;
            } else if (c == '[') {
                boolean url = text.startsWith("http", word) || text.startsWith("link:http", word);
                if (url || text.startsWith("xref:", word) || text.startsWith("link:", word)) {
                    out.hide(line.start() + (url ? i : word), line.start() + i + 1);
                }
                word = i + 1;
            }
        }
    }

    private void flush() {
        if (paragraph.isEmpty()) {
            return;
        }
        if (table && kind != BlockKind.CODE) {
            out.open(label());
            out.add(BlockKind.TABLE_ROW, "", paragraph);
            out.close();
        } else {
            out.add(kind, kind == BlockKind.CODE ? language() : "", paragraph);
        }
        paragraph.clear();
        kind = BlockKind.PARAGRAPH;
        style = "";
    }

    /** The first cell labels a row, unless a later line starts with a number too and so may be another row. */
    private String label() {
        String first = paragraph.get(0).in(source);
        boolean ambiguous = paragraph.stream()
                .skip(1)
                .anyMatch(line -> source.startsWith("|", line.start())
                        && LineMarkers.hasVersion(source, line.from(1).strip(source), 3));
        int end = first.indexOf('|', 1);
        String cell = first.startsWith("|") ? first.substring(1, end < 0 ? first.length() : end) : "";
        return ambiguous || cell.length() > MAX_LABEL ? "" : Whitespace.fold(cell);
    }
}
