package dev.rota.cli.view.layout;

import dev.rota.summary.Section;
import java.util.ArrayList;
import java.util.List;

/** Collects the lines of one view. */
public final class Text {
    private static final int LABEL_WIDTH = 12;

    private final Page page;
    private final List<String> lines = new ArrayList<>();

    public Text(Page page) {
        this.page = page;
    }

    public Page page() {
        return page;
    }

    /** Adds a line as it is, which must not end with spaces. */
    public Text line(String line) {
        lines.add(line);
        return this;
    }

    /** Adds indented lines. */
    public Text indented(int columns, List<String> more) {
        String indentation = " ".repeat(columns);
        more.forEach(line -> lines.add(line.isEmpty() ? "" : indentation + line));
        return this;
    }

    /** Adds an indented paragraph, wrapped to the page. */
    public Text paragraph(int columns, String text) {
        return indented(columns, folded(columns, text));
    }

    /** Adds a list item with a hanging indent. */
    public Text item(String text) {
        String start = "  - ";
        for (String part : folded(start.length(), text)) {
            lines.add(start + part);
            start = "    ";
        }
        return this;
    }

    /** Adds {@code label   value}, wrapping the value in its column. Adds nothing for a blank value. */
    public Text field(String label, String value) {
        return value.isBlank() ? this : field(label, value, Tone.PLAIN);
    }

    /** Adds {@code label   value} in a tone; a dash for an empty value. */
    public Text field(String label, String value, Tone tone) {
        String start = "  " + page.paint(Tone.FAINT, TextWidth.pad(label, LABEL_WIDTH)) + " ";
        for (String part : folded(LABEL_WIDTH + 3, TextWidth.orDash(value))) {
            lines.add(start + page.paint(tone, part));
            start = " ".repeat(LABEL_WIDTH + 3);
        }
        return this;
    }

    /** Adds an empty line and a heading. */
    public Text heading(String heading) {
        lines.add("");
        lines.add(page.paint(Tone.STRONG, heading));
        return this;
    }

    /** Adds an indented table. */
    public Text table(int columns, Table table) {
        return indented(columns, table.lines(page.indented(columns)));
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    public Text add(List<Section> sections) {
        sections.forEach(this::add);
        return this;
    }

    /** Adds a part of a shared description. A table that opens the view is not indented. */
    public Text add(Section section) {
        if (section.isEmpty()) {
            return this;
        }
        boolean opens = lines.isEmpty() && section.title().isEmpty();
        if (!section.title().isEmpty()) {
            heading(TextWidth.printable(section.title()));
        } else if (!opens && !section.rows().isEmpty()) {
            line("");
        }
        section.facts().forEach(fact -> field(fact.name(), fact.value(), Tone.of(fact.emphasis())));
        section.items().forEach(this::item);
        if (!section.rows().isEmpty()) {
            table(opens ? 0 : 2, Table.of(section));
        }
        section.notes().forEach(note -> paragraph(2, note));
        return this;
    }

    /** Adds a heading and its items, unless there are none. */
    public Text section(String title, List<String> items) {
        if (!items.isEmpty()) {
            heading(title);
            items.forEach(item -> item(TextWidth.printable(item)));
        }
        return this;
    }

    /** All lines, each ended by a line feed. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private List<String> folded(int columns, String text) {
        String clean = TextWidth.printable(text);
        return page.width() == Page.UNLIMITED
                ? List.of(clean.stripTrailing())
                : TextWidth.wrap(clean, page.width() - columns);
    }
}
