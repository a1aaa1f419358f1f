package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.Finding.Kind;
import dev.rota.coordinator.notes.Finding.Timing;
import dev.rota.coordinator.notes.Sections.Relation;
import dev.rota.coordinator.notes.action.ActionFinder;
import dev.rota.coordinator.notes.action.FoundAction;
import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.Scope;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.SentenceReader;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.scope.FileNameVersions;
import dev.rota.coordinator.notes.sql.SqlBlock;
import dev.rota.coordinator.notes.sql.SqlBlocks;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reports what the notes of a hop ask of an operator as findings of the kinds {@code action} and {@code advice}. */
final class ActionFindings {
    private ActionFindings() {}

    static List<Finding> of(
            Document document, VersionHop hop, Set<String> names, SentenceReader reader, Assumptions facts) {

        Sections own = new Sections(document, hop);
        Scope general = isGuide(document) || isHistory(document, own, hop) ? Scope.GUIDE : Scope.UNDATED;
        Set<Integer> sql = sqlLines(document, own);
        return new ActionFinder(document, hop, names, reader, facts)
                        .find(
                                b -> scope(own.of(b), general),
                                b -> b.kind() == BlockKind.CODE && sql.contains(b.firstLine()))
                        .stream()
                        .map(found -> finding(document, found))
                        .toList();
    }

    /** Whether the title says that the note describes upgrading in general. */
    private static boolean isGuide(Document document) {
        String title = document.blocks().stream()
                .filter(b -> b.kind() == BlockKind.HEADING)
                .findFirst()
                .map(b -> b.text().toLowerCase(Locale.ROOT))
                .orElse("");
        return title.startsWith("how to") || title.contains("procedure") || title.contains("guide");
    }

    /** Whether the note covers other releases too, so that its preface and appendix are for all of them. */
    private static boolean isHistory(Document document, Sections sections, VersionHop hop) {
        boolean named = FileNameVersions.read(document.source().path())
                .filter(name -> name.isFor(hop))
                .isPresent();
        return !named && document.blocks().stream().anyMatch(b -> sections.of(b) == Relation.OTHER);
    }

    private static Scope scope(Relation relation, Scope general) {
        if (relation == Relation.GENERAL) {
            return general;
        }
        return relation == Relation.HOP ? Scope.HOP : relation == Relation.PARTLY ? Scope.PARTLY : Scope.OTHER;
    }

    /** The first lines of the code blocks that hold SQL for the hop. */
    private static Set<Integer> sqlLines(Document document, Sections sections) {
        Set<Integer> lines = new TreeSet<>();
        List<Block> blocks = document.blocks();
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            if (block.kind() == BlockKind.CODE
                    && sections.of(block) != Relation.OTHER
                    && SqlBlocks.of(blocks, i).stream().anyMatch(SqlBlock::changes)) {
                lines.add(block.firstLine());
            }
        }
        return lines;
    }

    private static Finding finding(Document document, FoundAction found) {
        Sentence sentence = found.sentence();
        return new Finding(
                found.binding() ? Kind.ACTION : Kind.ADVICE,
                document.source().path(),
                found.firstLine(),
                found.lastLine(),
                sentence.block().headings(),
                Quotes.of(document.source().text(), sentence, found.focus(), sentence.end()),
                "action-" + found.action().topic().name().toLowerCase(Locale.ROOT),
                found.conditions(),
                Optional.of(found.action().due() == Due.AFTER ? Timing.AFTER : Timing.BEFORE),
                !found.binding(),
                Optional.empty(),
                Optional.of(found.action()));
    }
}
