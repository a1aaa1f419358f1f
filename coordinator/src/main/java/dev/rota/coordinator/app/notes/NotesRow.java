package dev.rota.coordinator.app.notes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One hop of a table of hops. */
record NotesRow(String product, String from, String to, String file) {
    private static final List<String> COLUMNS = List.of("product", "from", "to", "file");

    /** Reads the four columns that the header line names, and ignores the others. */
    static List<NotesRow> table(String text) {
        return fields(text, COLUMNS).stream()
                .map(fields -> of(fields, fields.getOrDefault("file", "")))
                .toList();
    }

    static NotesRow of(Map<String, String> fields, String file) {
        return new NotesRow(
                fields.getOrDefault("product", ""),
                fields.getOrDefault("from", ""),
                fields.getOrDefault("to", ""),
                file);
    }

    /** The fields of each row by the names in the first line, which must include the required ones. */
    static List<Map<String, String>> fields(String text, List<String> required) {
        List<String> lines = text.lines().toList();
        List<String> names =
                lines.isEmpty() ? List.of() : List.of(lines.get(0).strip().split("\t", -1));
        if (!names.containsAll(required)) {
            throw new IllegalArgumentException(
                    "the first line of the table must name the columns " + required + ", found " + names);
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            if (!line.isBlank()) {
                String[] values = line.split("\t", -1);
                Map<String, String> fields = new TreeMap<>();
                for (int i = 0; i < Math.min(names.size(), values.length); i++) {
                    fields.putIfAbsent(names.get(i), unquoted(values[i].strip()));
                }
                rows.add(fields);
            }
        }
        return rows;
    }

    private static String unquoted(String field) {
        boolean quoted = field.length() > 1 && field.startsWith("\"") && field.endsWith("\"");
        return quoted ? field.substring(1, field.length() - 1) : field;
    }
}
