package dev.rota.agent.schema;

import dev.rota.contract.text.Text;
import dev.rota.wire.agent.v1.SchemaChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the differences between two schemas, and judges whether nodes that expect the first can work with the second. */
public final class SchemaComparison {
    private static final int MAX_TEXT = 500;

    private final Schema.Name name;
    private final List<SchemaChange> changes;

    private SchemaComparison(Schema.Name name, List<SchemaChange> changes) {
        this.name = name;
        this.changes = changes;
    }

    /** The changes, those that break old nodes first. */
    public static List<SchemaChange> changes(Schema before, Schema after) {
        List<SchemaChange> changes = new ArrayList<>();
        before.tables.forEach((name, old) -> {
            Schema.Table fresh = after.tables.get(name);
            SchemaComparison comparison = new SchemaComparison(name, changes);
            if (fresh == null) {
                comparison.add("", "table dropped or renamed", true);
            } else {
                comparison.compare(old, fresh);
            }
        });
        after.tables.keySet().stream()
                .filter(name -> !before.tables.containsKey(name))
                .forEach(name -> new SchemaComparison(name, changes).add("", "table added", false));
        changes.sort(Comparator.comparing(change -> !change.getBreaksOldNodes()));
        return changes;
    }

    private void compare(Schema.Table old, Schema.Table fresh) {
        if (!old.fields.equals(fresh.fields)) {
            add("", "record changed from " + shown(old.fields) + " to " + shown(fresh.fields), true);
        }
        old.columns.forEach((column, was) -> {
            Schema.Column is = fresh.columns.get(column);
            if (is == null) {
                add(column, "column dropped or renamed", true);
            } else {
                compareColumn(column, was, is);
            }
        });
        fresh.columns.forEach((column, is) -> {
            if (!old.columns.containsKey(column)) {
                add(column, is.required() ? "added as NOT NULL without a default" : "column added", is.required());
            }
        });
        compareKeys(old, fresh);
    }

    private static String shown(String fields) {
        return fields.isEmpty() ? "none" : fields;
    }

    private void compareColumn(String column, Schema.Column was, Schema.Column is) {
        if (!was.type().equalsIgnoreCase(is.type())) {
            boolean wider = ColumnType.widens(name.store(), was.type(), is.type());
            add(column, "type changed from " + was.type() + " to " + is.type(), !wider);
        }
        if (was.notNull() != is.notNull()) {
            String constraint = is.hasDefault() ? "NOT NULL with a default" : "NOT NULL without a default";
            add(column, "changed to " + (is.notNull() ? constraint : "nullable"), is.required());
        } else if (was.hasDefault() != is.hasDefault()) {
            String removed = is.notNull() ? "default removed from a NOT NULL column" : "default removed";
            add(column, is.hasDefault() ? "default added" : removed, is.required());
        }
    }

    private void compareKeys(Schema.Table old, Schema.Table fresh) {
        if (old.primaryKey.isEmpty() && !fresh.primaryKey.isEmpty()) {
            add("", "primary key " + list(fresh.primaryKey) + " added", rejectsOldWrites(fresh.primaryKey, old, fresh));
        } else if (!old.primaryKey.equals(fresh.primaryKey)) {
            String change = fresh.primaryKey.isEmpty() ? " dropped" : " changed to " + list(fresh.primaryKey);
            add("", "primary key " + list(old.primaryKey) + change, true);
        }
        fresh.uniqueKeys.stream()
                .filter(key -> !old.uniqueKeys.contains(key))
                .forEach(key -> add("", "unique key " + list(key) + " added", rejectsOldWrites(key, old, fresh)));
        old.uniqueKeys.stream()
                .filter(key -> !fresh.uniqueKeys.contains(key))
                .forEach(key -> add("", "unique key " + list(key) + " dropped", false));
    }

    /**
     * Old nodes cannot violate a key that contains an earlier one, or a new column that they leave NULL. A key of one new column with a
     * default is assumed to be a generated id.
     */
    private static boolean rejectsOldWrites(Set<String> key, Schema.Table old, Schema.Table fresh) {
        boolean implied = Stream.concat(Stream.of(old.primaryKey), old.uniqueKeys.stream())
                .anyMatch(earlier -> !earlier.isEmpty() && key.containsAll(earlier));
        boolean unused = key.stream()
                .filter(column -> !old.columns.containsKey(column))
                .flatMap(column -> Stream.ofNullable(fresh.columns.get(column)))
                .anyMatch(added ->
                        added.hasDefault() ? key.equals(fresh.primaryKey) && key.size() == 1 : !added.notNull());
        return !implied && !unused;
    }

    private static String list(Set<String> columns) {
        return "(" + String.join(", ", columns) + ")";
    }

    private void add(String column, String change, boolean breaks) {
        changes.add(SchemaChange.newBuilder()
                .setStore(name.store())
                .setObject(column.isEmpty() ? name.table() : name.table() + "." + column)
                .setChange(Text.shorten(change, MAX_TEXT))
                .setBreaksOldNodes(breaks)
                .build());
    }
}
