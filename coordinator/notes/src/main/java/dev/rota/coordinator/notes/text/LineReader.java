package dev.rota.coordinator.notes.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Parses reStructuredText and plain text in linear time. Recognizes headings, lists, grid and simple tables,
 * directives, literal blocks and fences; anything else is a paragraph.
 */
final class LineReader {
    private static final Set<String> CODE = Set.of("code-block", "code", "sourcecode", "parsed-literal", "highlight");
    private static final Set<String> ADMONITIONS = Set.of(
            "note",
            "warning",
            "important",
            "tip",
            "caution",
            "danger",
            "attention",
            "hint",
            "error",
            "admonition",
            "versionadded",
            "versionchanged",
            "versionremoved",
            "seealso",
            "deprecated");
    private static final Set<String> INCLUDES =
            Set.of("include", "literalinclude", "mdinclude", "release-notes", "changelog");
    private static final Set<String> TITLED = Set.of("rubric", "topic", "sidebar", "dropdown", "centered");
    private static final int MAX_RELEASE_LINE = 100;
    private static final int MAX_DEPTH = 4;

    private final Outline out;
    private final String source;
    private final List<LineSpan> lines;
    private final BlockKind prose;
    private final int depth;
    private final Levels levels;
    private final List<LineSpan> paragraph = new ArrayList<>();
    private BlockKind paragraphKind;
    private int paragraphIndent;
    private int at;

    private LineReader(Outline out, List<LineSpan> lines, BlockKind prose, int depth, Levels levels) {
        this.out = out;
        this.source = out.source();
        this.lines = lines;
        this.prose = prose;
        this.depth = depth;
        this.levels = levels;
        this.paragraphKind = prose;
    }

    static void read(Outline out, List<LineSpan> lines, boolean plain) {
        new LineReader(out, lines, BlockKind.PARAGRAPH, 0, new Levels(plain)).run();
    }

    /** Reads nested content, such as a table cell or an admonition. Headings in it are paragraphs. */
    static void readInside(Outline out, List<LineSpan> lines, BlockKind prose, int depth) {
        new LineReader(out, lines, prose, depth + 1, new Levels(false)).run();
    }

    private void run() {
        while (at < lines.size()) {
            LineSpan line = lines.get(at);
            if (line.blank(source)) {
                flush();
                at++;
            } else if (!(heading() || table() || pipes(line) || fence(line) || directive(line))) {
                prose(line);
            }
        }
        flush();
    }

    private void flush() {
        out.add(paragraphKind, "", paragraph);
        paragraph.clear();
        paragraphKind = prose;
    }

    private void prose(LineSpan line) {
        int indent = line.indent(source);
        int marker = LineMarkers.item(source, line);
        if (LineMarkers.rule(source, line) != 0 || isDebianTrailer(line)) {
            flush();
            at++;
            return;
        }
        hideReferenceRoles(line);
        if (marker > 0) {
            flush();
            paragraphKind = BlockKind.LIST_ITEM;
            paragraphIndent = indent;
            paragraph.add(line.strip(source).from(marker));
        } else {
            if ((paragraphKind == BlockKind.LIST_ITEM && indent <= paragraphIndent) || startsRelease(line)) {
                flush();
            }
            paragraph.add(line);
        }
        at++;
        if (endsWith(line, "::")) {
            flush();
            literal(indent, "");
        }
    }

    private boolean isDebianTrailer(LineSpan line) {
        return source.startsWith(" -- ", line.start()) && line.in(source).contains(">  ");
    }

    /** A short line with a version, at the margin after indented text, starts the next entry of a NEWS file. */
    private boolean startsRelease(LineSpan line) {
        return levels.plain
                && !paragraph.isEmpty()
                && line.indent(source) == 0
                && line.length() <= MAX_RELEASE_LINE
                && lines.get(at - 1).indent(source) > 0
                && (at + 1 == lines.size()
                        || lines.get(at + 1).indent(source) > 0
                        || lines.get(at + 1).blank(source))
                && !endsWith(line, ".")
                && LineMarkers.hasVersion(source, line, line.length());
    }

    /** In "upgrade to :ref:`2.4 <x>`" the name of the role would separate the version from its preposition. */
    private void hideReferenceRoles(LineSpan line) {
        String text = line.in(source);
        for (String role : List.of(":ref:`", ":doc:`")) {
            for (int found = text.indexOf(role); found >= 0; found = text.indexOf(role, found + 1)) {
                if (LineMarkers.hasVersion(source, line.from(found + role.length()), 3)) {
                    out.hide(line.start() + found, line.start() + found + role.length() - 2);
                }
            }
        }
    }

    private boolean endsWith(LineSpan line, String end) {
        LineSpan stripped = line.strip(source);
        return source.startsWith(end, Math.max(stripped.start(), stripped.end() - end.length()));
    }

    /** Title with a line of punctuation under it, and maybe over it; in plain text also number signs before it. */
    private boolean heading() {
        if (depth > 0) {
            return false;
        }
        LineSpan line = lines.get(at);
        Optional<String> debian = LineMarkers.debianVersion(line.in(source));
        if (debian.isPresent()) {
            flush();
            out.heading(1, List.of(line), "Version " + debian.get());
            at++;
            return true;
        }
        char under = at + 1 < lines.size() ? LineMarkers.rule(source, lines.get(at + 1)) : 0;
        boolean fitted = under != 0
                && Math.abs(lines.get(at + 1).stripEnd(source).length()
                                - line.stripEnd(source).length())
                        <= 2;
        if (line.indent(source) == 0 && ((fitted && under != '`') || LineMarkers.numberSigns(source, line) > 1)) {
            flush(); // No blank line precedes this heading.
        }
        if (!paragraph.isEmpty()) {
            return false;
        }
        char over = LineMarkers.rule(source, line);
        if (over != 0
                && at + 2 < lines.size()
                && LineMarkers.rule(source, lines.get(at + 2)) == over
                && !lines.get(at + 1).blank(source)) {
            return heading(levels.of(over, true), at + 1, 3);
        }
        boolean item = LineMarkers.item(source, line) > 0 && !fitted;
        if (over == 0 && under != 0 && (under != '`' || fitted) && line.indent(source) == 0 && !item) {
            return heading(levels.of(under, false), at, 2);
        }
        int signs = LineMarkers.numberSigns(source, line);
        if (signs > 0) {
            out.heading(
                    signs,
                    List.of(line.strip(source).from(signs)),
                    line.strip(source).from(signs).in(source));
            at++;
            return true;
        }
        return false;
    }

    private boolean heading(int level, int title, int taken) {
        LineSpan line = lines.get(title).strip(source);
        out.heading(level, List.of(line), line.in(source));
        at += taken;
        return true;
    }

    private boolean table() {
        LineSpan line = lines.get(at).strip(source);
        boolean grid = LineMarkers.gridSeparator(source, line);
        if (!grid && !LineMarkers.simpleTable(source, line)) {
            return false;
        }
        flush();
        int first = at;
        if (grid) {
            while (at < lines.size()
                    && LineMarkers.gridLine(source, lines.get(at).strip(source))) {
                at++;
            }
            if (depth < MAX_DEPTH) {
                new GridTable(out, depth).read(lines.subList(first, at));
            } else {
                out.add(BlockKind.TABLE_ROW, "", lines.subList(first, at));
            }
        } else {
            simpleRows();
        }
        return true;
    }

    /** A row of a Markdown table. */
    private boolean pipes(LineSpan line) {
        LineSpan row = line.strip(source);
        boolean bars = row.length() > 1 && source.charAt(row.start()) == '|' && source.charAt(row.end() - 1) == '|';
        if (bars) {
            flush();
            out.add(BlockKind.TABLE_ROW, "", List.of(row));
            at++;
        }
        return bars;
    }

    private void simpleRows() {
        SimpleTable rows = new SimpleTable(out, lines.get(at));
        at++;
        while (at < lines.size() && !lines.get(at).blank(source)) {
            if (LineMarkers.simpleTable(source, lines.get(at).strip(source))) {
                rows.end();
            } else {
                rows.line(lines.get(at));
            }
            at++;
        }
        rows.end();
    }

    /** Three backticks, as in Markdown; a fence that never ends takes the rest. */
    private boolean fence(LineSpan line) {
        LineSpan stripped = line.strip(source);
        if (!source.startsWith("```", stripped.start()) || stripped.length() < 3) {
            return false;
        }
        String info = stripped.from(3).strip(source).in(source);
        if (info.indexOf('`') >= 0) {
            return false;
        }
        flush();
        int first = ++at;
        while (at < lines.size()
                && !source.startsWith("```", lines.get(at).strip(source).start())) {
            at++;
        }
        out.verbatim(info, lines.subList(first, at));
        at++;
        return true;
    }

    /** {@code .. name:: argument} with what is indented under it; comments and labels are left out. */
    private boolean directive(LineSpan line) {
        LineSpan stripped = line.strip(source);
        if (!source.startsWith("..", stripped.start())
                || (stripped.length() > 2 && source.charAt(stripped.start() + 2) != ' ')) {
            return false;
        }
        flush();
        int indent = line.indent(source);
        String words = stripped.from(2).strip(source).in(source);
        int colons = words.indexOf("::");
        at++;
        if (colons <= 0 && (words.startsWith("[") || levels.plain) && !words.startsWith("_")) {
            admonition(line, words, indent); // A footnote; plain text has no comments.
            return true;
        }
        if (colons <= 0 || words.startsWith("_")) {
            skipIndented(indent);
            return true;
        }
        String name = words.substring(0, colons).strip().toLowerCase(Locale.ROOT);
        String argument = words.substring(colons + 2).strip();
        skipOptions();
        if (INCLUDES.contains(name)) {
            out.include(stripped, argument.isEmpty() ? name : argument);
        } else if (TITLED.contains(name) && !argument.isEmpty()) {
            out.add(prose, "", List.of(stripped.from(stripped.length() - argument.length())));
        } else if (CODE.contains(name)) {
            literal(indent, argument);
        } else if (name.equals("list-table") && depth < MAX_DEPTH) {
            new ListTable(out, depth).read(indented(indent));
        } else if (ADMONITIONS.contains(name)) {
            admonition(line, argument, indent);
        }
        return true;
    }

    private void skipOptions() {
        while (at < lines.size() && LineMarkers.option(source, lines.get(at).strip(source))) {
            at++;
        }
    }

    private void admonition(LineSpan line, String argument, int indent) {
        List<LineSpan> inside = new ArrayList<>();
        if (!argument.isEmpty()) {
            LineSpan stripped = line.strip(source);
            inside.add(new LineSpan(line.line(), stripped.end() - argument.length(), stripped.end()));
        }
        inside.addAll(indented(indent));
        if (depth < MAX_DEPTH) {
            readInside(out, inside, prose == BlockKind.TABLE_ROW ? prose : BlockKind.ADMONITION, depth);
        } else {
            out.add(BlockKind.ADMONITION, "", inside);
        }
    }

    private void literal(int indent, String info) {
        List<LineSpan> code = indented(indent);
        int first = 0;
        int last = code.size();
        while (first < last && code.get(first).blank(source)) {
            first++;
        }
        while (last > first && code.get(last - 1).blank(source)) {
            last--;
        }
        out.verbatim(info, code.subList(first, last));
    }

    private void skipIndented(int indent) {
        indented(indent);
    }

    /** The lines from here on that are blank or indented deeper. */
    private List<LineSpan> indented(int indent) {
        int first = at;
        while (at < lines.size()
                && (lines.get(at).blank(source) || lines.get(at).indent(source) > indent)) {
            at++;
        }
        return lines.subList(first, at);
    }

    /**
     * The order in which punctuation is first used for headings gives its level. In plain text, equal signs outrank
     * dashes whichever comes first.
     */
    private static final class Levels {
        private final List<String> seen = new ArrayList<>();
        private final boolean plain;

        Levels(boolean plain) {
            this.plain = plain;
        }

        int of(char mark, boolean over) {
            String style = (over ? "^" : "_") + mark;
            if (plain && style.equals("_-") && !seen.contains("_=")) {
                seen.add("_=");
            }
            if (!seen.contains(style)) {
                seen.add(style);
            }
            return seen.indexOf(style) + 1;
        }
    }
}
