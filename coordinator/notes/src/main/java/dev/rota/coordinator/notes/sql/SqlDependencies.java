package dev.rota.coordinator.notes.sql;

import static dev.rota.coordinator.notes.sql.SqlChecks.word;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Decides which statements must keep their order. Uses words rather than a grammar, and errs on the side of a dependency. */
public final class SqlDependencies {
    private static final Set<String> BEFORE_NAME = Set.of(
            "table",
            "index",
            "into",
            "update",
            "from",
            "truncate",
            "constraint",
            "sequence",
            "view",
            "function",
            "procedure",
            "trigger",
            "to");
    private static final Set<String> FILLERS = Set.of("if", "not", "exists", "only", "concurrently", "column");
    private static final Set<String> NOT_A_COLUMN =
            Set.of("primary", "unique", "constraint", "foreign", "check", "index", "key", "fulltext");

    private SqlDependencies() {}

    /** Whether one of the two mentions a table or another object that the other works on. */
    public static boolean related(SqlStatement a, SqlStatement b) {
        List<String> first = words(a);
        List<String> second = words(b);
        return mentions(second, objects(first)) || mentions(first, objects(second));
    }

    /** Whether all it does is to drop a column's default, which later additions to the table need not wait for. */
    public static boolean dropsDefault(SqlStatement s) {
        List<String> w = words(s);
        return w.equals(List.of("alter", "table", word(w, 2), "alter", word(w, 4), "drop", "default"));
    }

    /** Whether the new release may fail without it: it changes rows, adds or renames a column, or creates something other than an index. */
    public static boolean neededByNewRelease(SqlStatement s) {
        List<String> w = words(s);
        if (word(w, 0).equals("create")) {
            return !word(w, 1).equals("index") && !word(w, 2).equals("index");
        }
        return s.effect() == SqlStatement.Effect.DATA
                || IntStream.range(0, w.size()).anyMatch(i -> namesNewColumn(w, i));
    }

    private static boolean namesNewColumn(List<String> w, int i) {
        return switch (w.get(i)) {
            case "add" -> !NOT_A_COLUMN.contains(word(w, i + 1));
            case "change" -> !word(w, i + 1).equals(word(w, i + 2));
            default -> false;
        };
    }

    private static boolean mentions(List<String> words, List<String> objects) {
        return objects.isEmpty() || words.stream().anyMatch(objects::contains);
    }

    private static List<String> objects(List<String> words) {
        return IntStream.range(1, words.size())
                .filter(i -> BEFORE_NAME.contains(words.get(i - 1)))
                .mapToObj(words::get)
                .toList();
    }

    /** Without fillers, and without the qualifier of a name such as {@code public.users}. */
    private static List<String> words(SqlStatement s) {
        String dot = "_dot_";
        List<String> all = SqlChecks.words(s.text().replace(".", " " + dot + " "));
        return IntStream.range(0, all.size())
                .filter(i -> !word(all, i + 1).equals(dot))
                .mapToObj(all::get)
                .filter(w -> !w.equals(dot) && !FILLERS.contains(w))
                .toList();
    }
}
