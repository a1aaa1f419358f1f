package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.notes.Citation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A task that an operator must confirm before a rollout continues.
 *
 * @param id short and unique in its plan, such as {@code m1}
 * @param beforeBatch the index of the batch that waits for it; the number of batches if it follows the last one
 * @param title one line
 * @param lines the instructions from the notes; displayed, never run
 * @param cited the lines that ask for it
 * @param only the assumptions under which the recipe asks for it
 * @param sql present if the lines are SQL, complete and due under no further condition
 */
public record ManualStep(
        String id,
        int beforeBatch,
        String title,
        List<String> lines,
        Optional<Citation> cited,
        SortedMap<String, String> only,
        Optional<Sql> sql) {
    public ManualStep {
        lines = List.copyOf(lines);
        only = Collections.unmodifiableSortedMap(new TreeMap<>(only));
    }

    public ManualStep(String id, int beforeBatch, String title, List<String> lines, Optional<Citation> cited) {
        this(id, beforeBatch, title, lines, cited, new TreeMap<>(), Optional.empty());
    }

    /** The SQL statements without delimiters; empty unless all of them can be run as they are written. */
    public List<String> statements() {
        List<String> all = Stream.of((String.join("\n", lines) + "\n").split(";\n", -1))
                .filter(text -> !text.isEmpty())
                .toList();
        // The body of a procedure has delimiters of its own.
        return sql.filter(s -> s.runnable() == all.size()).isPresent() ? all : List.of();
    }

    /**
     * SQL for a database and a schema, each empty for any.
     *
     * @param runnable the number of statements; 0 if an operator must review one of them
     */
    public record Sql(int runnable, String database, String schema) {}
}
