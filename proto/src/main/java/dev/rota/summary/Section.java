package dev.rota.summary;

import java.util.ArrayList;
import java.util.List;

/**
 * A part of a description, which the command line prints and the console shows: facts, items, a table and notes, in that order. Its texts
 * are not escaped. This package fills it, and the clients only read it.
 */
public record Section(
        String title, List<Fact> facts, List<String> items, List<Column> columns, List<Row> rows, List<String> notes) {
    /** How much attention a value needs. */
    public enum Emphasis {
        PLAIN,
        GOOD,
        WARN,
        BAD
    }

    /** What a column holds. The emphasis of a row applies to its {@code RESULT}. */
    public enum Content {
        NAME,
        NUMBER,
        PROSE,
        RESULT
    }

    /** A named value. */
    public record Fact(String name, String value, Emphasis emphasis) {}

    /** A column of the table. */
    public record Column(String heading, Content content) {}

    /** A row of the table. If it {@code continues} the one above, its empty cells have that one's values. */
    public record Row(List<String> cells, Emphasis emphasis, boolean continues) {}

    /** Without a title, it continues the section before it. */
    Section(String title, Column... columns) {
        this(title, new ArrayList<>(), new ArrayList<>(), List.of(columns), new ArrayList<>(), new ArrayList<>());
    }

    static Column name(String heading) {
        return new Column(heading, Content.NAME);
    }

    static Column number(String heading) {
        return new Column(heading, Content.NUMBER);
    }

    static Column prose(String heading) {
        return new Column(heading, Content.PROSE);
    }

    static Column result(String heading) {
        return new Column(heading, Content.RESULT);
    }

    Section fact(String name, String value) {
        return fact(name, value, Emphasis.PLAIN);
    }

    /** Adds nothing for a blank value. */
    Section fact(String name, String value, Emphasis emphasis) {
        if (!value.isBlank()) {
            facts.add(new Fact(name, value, emphasis));
        }
        return this;
    }

    Section withItems(List<String> more) {
        items.addAll(more);
        return this;
    }

    Section withNotes(List<String> more) {
        notes.addAll(more);
        return this;
    }

    void row(String... cells) {
        row(Emphasis.PLAIN, false, cells);
    }

    void row(Emphasis emphasis, boolean continues, String... cells) {
        rows.add(new Row(List.of(cells), emphasis, continues));
    }

    /** An empty section is not shown, nor is its title. */
    public boolean isEmpty() {
        return facts.isEmpty() && items.isEmpty() && rows.isEmpty();
    }
}
