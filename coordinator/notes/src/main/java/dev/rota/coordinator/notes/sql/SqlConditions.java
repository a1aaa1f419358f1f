package dev.rota.coordinator.notes.sql;

import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.stream.Stream;

/** Finds conditions in the text above an SQL block that its database and schema do not answer. */
public final class SqlConditions {
    private static final int MAX_WORDS = 30;
    private static final Set<String> OPENERS = Set.of("if", "unless", "only", "when", "case");
    private static final Set<String> ANSWERED = Set.of(
            "if",
            "only",
            "when",
            "in",
            "case",
            "for",
            "you",
            "your",
            "are",
            "re",
            "is",
            "use",
            "uses",
            "using",
            "a",
            "an",
            "the",
            "with",
            "or",
            "and",
            "as",
            "sql",
            "database",
            "storage",
            "backend");
    private static final Set<String> SCHEMA = Set.of("default", "old", "new", "schema");

    private SqlConditions() {}

    /** The first such condition in the block's section. */
    public static Optional<String> unanswered(Document note, SqlBlock sql) {
        List<Block> above = note.blocks().stream()
                .filter(b -> b.firstLine() <= sql.firstLine())
                .toList();
        int section = above.get(above.size() - 1).unit();
        Stream<String> prose = above.stream()
                .filter(b -> b.unit() == section && b.kind() != BlockKind.CODE)
                .map(Block::text);
        return Stream.concat(sql.headings().stream(), prose)
                .flatMap(text -> split(text.toLowerCase(Locale.ROOT), ",:;"))
                .map(clause -> split(clause, " \t\r\n.'\u2019\"`*_()[]")
                        .dropWhile(w -> !OPENERS.contains(w))
                        .limit(MAX_WORDS)
                        .toList())
                .filter(words -> !words.stream().allMatch(w -> answered(w, sql)))
                .map(words -> String.join(" ", words))
                .findFirst();
    }

    private static boolean answered(String word, SqlBlock sql) {
        return ANSWERED.contains(word)
                || (sql.schema() != Schema.ANY && SCHEMA.contains(word))
                || (sql.database() != Database.ANY && !Database.named(word).isEmpty());
    }

    private static Stream<String> split(String text, String delimiters) {
        return Collections.list(new StringTokenizer(text, delimiters)).stream().map(String::valueOf);
    }
}
