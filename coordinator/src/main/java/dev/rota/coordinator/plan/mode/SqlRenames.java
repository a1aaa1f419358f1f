package dev.rota.coordinator.plan.mode;

import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reason.Code;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.sql.SqlStatement;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;

/**
 * Finds statements that rename a table or column. These cannot run while old and new nodes are both up, since each
 * needs a different name.
 */
final class SqlRenames {
    /** Longer statements are assumed not to be renames. */
    private static final int MAX_LENGTH = 10_000;
    /** Objects that are safe to rename, because the product does not refer to them by name. */
    private static final Set<String> HARMLESS = Set.of("index", "key", "constraint");

    private SqlRenames() {}

    /** The first rename that applies to the cluster. */
    static Optional<Reason> find(HopNotes notes) {
        return notes.findings().stream()
                .filter(f -> !f.optional() && f.sql().filter(notes::concerns).isPresent())
                .filter(f ->
                        f.sql().stream().flatMap(b -> b.statements().stream()).anyMatch(SqlRenames::renames))
                .findFirst()
                .map(SqlRenames::reason);
    }

    private static boolean renames(SqlStatement statement) {
        if (statement.text().length() > MAX_LENGTH) {
            return false;
        }
        List<String> words =
                Collections.list(new StringTokenizer(statement.text().toLowerCase(Locale.ROOT), " \t\r\n,;()'\"`[]."))
                        .stream()
                        .map(String::valueOf)
                        .toList();
        int rename = words.indexOf("rename");
        if (rename < 0 || rename + 1 == words.size()) {
            return words.contains("sp_rename");
        }
        String what = words.get(rename + 1);
        boolean alter = words.get(0).equals("alter") && words.get(1).equals("table");
        return rename == 0 ? what.equals("table") : alter && !HARMLESS.contains(what);
    }

    private static Reason reason(Finding f) {
        return new Reason(
                Code.SCHEMA_HAZARD,
                "the upgrade renames a table or column, so old nodes cannot find it",
                true,
                Optional.of(HopNotes.citation(f)));
    }
}
