package dev.rota.agent.schema;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The tables of one or more stores, as a recipe's stage {@code schema} lists them. */
public final class Schema {
    private static final int MAX_QUOTED = 200;

    final SortedMap<Name, Table> tables =
            new TreeMap<>(Comparator.comparing(Name::store).thenComparing(Name::table));

    record Name(String store, String table) {}

    record Column(String type, boolean notNull, boolean hasDefault) {
        /** Whether an insert must name it. */
        boolean required() {
            return notNull && !hasDefault;
        }
    }

    static final class Table {
        final SortedMap<String, Column> columns = new TreeMap<>();
        /** The order of a key's columns does not change what it allows. */
        final Set<SortedSet<String>> uniqueKeys = new LinkedHashSet<>();

        final SortedSet<String> primaryKey = new TreeSet<>();
        String fields = "";
    }

    private Schema() {}

    /**
     * Reads a listing.
     *
     * @throws IllegalArgumentException if it is empty or has an invalid line
     */
    public static Schema parse(String listing) {
        Schema schema = new Schema();
        int number = 0;
        for (String line : listing.lines().toList()) {
            number++;
            if (!line.isBlank() && !schema.add(List.of(line.split("\t", -1)))) {
                // A cut line could end in a part of a secret, which would not be masked.
                throw new IllegalArgumentException("line " + number + " of the schema listing is invalid"
                        + (line.length() <= MAX_QUOTED ? ": " + line.replace("\t", "\\t") : ""));
            }
        }
        if (schema.tables.isEmpty()) {
            throw new IllegalArgumentException("the schema listing is empty");
        }
        return schema;
    }

    private boolean add(List<String> fields) {
        if (fields.size() < 3 || fields.get(1).isBlank() || fields.get(2).isBlank()) {
            return false;
        }
        Table table = tables.computeIfAbsent(new Name(fields.get(1), fields.get(2)), name -> new Table());
        List<String> rest = fields.subList(3, fields.size());
        return switch (fields.get(0)) {
            case "table" -> rest.isEmpty();
            case "column" -> rest.size() == 4 && addColumn(table, rest);
            case "key" -> rest.size() == 2 && addKey(table, rest.get(0), rest.get(1));
            case "record" -> {
                table.fields = String.join(" ", rest).strip();
                yield !table.fields.isEmpty();
            }
            default -> false;
        };
    }

    /** SQLite's columns may have no type. */
    private static boolean addColumn(Table table, List<String> fields) {
        Column column = new Column(
                fields.get(1).strip(),
                fields.get(2).equals("not-null"),
                fields.get(3).equals("default"));
        Column earlier = table.columns.put(fields.get(0), column);
        return !fields.get(0).isBlank()
                && fields.get(2).matches("null|not-null")
                && fields.get(3).matches("default|no-default")
                && (earlier == null || earlier.equals(column));
    }

    private static boolean addKey(Table table, String kind, String columns) {
        SortedSet<String> key = new TreeSet<>(List.of(columns.strip().split("\\s*,\\s*", -1)));
        if (kind.equals("primary")) {
            table.primaryKey.addAll(key);
        } else {
            table.uniqueKeys.add(key);
        }
        return kind.matches("primary|unique") && !columns.isBlank();
    }
}
