package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.SentenceReader;
import dev.rota.coordinator.notes.language.Statement;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.phrase.PhraseBook;
import dev.rota.coordinator.notes.phrase.StatementKind;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.Note;
import java.util.ArrayList;
import java.util.List;

/** Analyses a product's release notes for a hop. The result is deterministic. */
public final class NotesReader {
    /** The total number of findings after which no further note is read. */
    private static final int MAX_TOTAL = 2 * DocumentFindings.MAX_FINDINGS;

    private final RecipePhrases phrases;
    private final SentenceReader sentences;

    /** A reader with the general rules and those of a recipe. */
    public NotesReader(RecipePhrases phrases) {
        this.phrases = phrases;
        PhraseBook book = SentenceReader.general();
        for (String name : phrases.names()) {
            if (!name.isEmpty() && name.chars().allMatch(Character::isLetterOrDigit)) {
                book.add("stop-step", StatementKind.STOPS, List.of("stop|shutdown|shut ..5 " + name));
            }
        }
        book.add(Statement.RECIPE_BAN, StatementKind.FORBIDS, phrases.bans());
        book.add("recipe-permission", StatementKind.ALLOWS, phrases.permissions());
        this.sentences = new SentenceReader(book, phrases.names());
    }

    /** Reads notes; a file that cannot be read makes the verdict unclear. */
    public NotesReading read(List<Note> notes, VersionHop hop, Assumptions assumptions) {
        return read(ParsedNotes.of(notes), hop, assumptions);
    }

    /** Reads notes that are already parsed. */
    public NotesReading read(ParsedNotes notes, VersionHop hop, Assumptions assumptions) {
        List<String> problems = notes.problems();
        VerdictBuilder verdicts = new VerdictBuilder(hop, assumptions, phrases.schemaChangesNeedPermission());
        List<Finding> findings = new ArrayList<>();
        ReviewList review = new ReviewList();
        notes.unreadable().forEach(note -> review.skipped(note.path(), 0, note.problem()));
        notes.skipped(hop).forEach(file -> review.skipped(file.path(), file.line(), file.reason()));
        boolean covered = false;
        List<Finding> actions = new ArrayList<>();
        for (Document document : notes.documents()) {
            String path = document.source().path();
            DocumentFindings found = new DocumentFindings(document, hop, sentences, verdicts, review);
            boolean full = findings.size() + actions.size() >= MAX_TOTAL;
            if (!full) {
                findings.addAll(found.read());
                actions.addAll(ActionFindings.of(document, hop, phrases.names(), sentences, assumptions));
            }
            covered |= found.coversHop();
            document.damage().ifPresent(damage -> review.skipped(path, 0, damage));
            if (full || found.tooMany()) {
                String why = "more than " + DocumentFindings.MAX_FINDINGS
                        + " findings, the rest was not read; check that this file is a release note";
                problems.add(path + ": " + why);
                review.skipped(path, 0, why);
            }
        }
        if (!covered) {
            review.missing("release notes are missing: no note is about the upgrade from " + hop);
        }
        findings.addAll(actions);
        return new NotesReading(verdicts.verdict(problems), findings, problems, review.passages());
    }
}
