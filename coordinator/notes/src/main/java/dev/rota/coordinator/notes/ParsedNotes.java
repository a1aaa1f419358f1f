package dev.rota.coordinator.notes;

import dev.rota.contract.text.Text;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.scope.FileNameVersions;
import dev.rota.coordinator.notes.scope.Heading;
import dev.rota.coordinator.notes.text.Document;
import dev.rota.coordinator.notes.text.DocumentReader;
import dev.rota.coordinator.notes.text.Note;
import dev.rota.coordinator.notes.text.SourceText;
import dev.rota.coordinator.notes.text.Whitespace;
import dev.rota.notefile.NoteNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Parsed release notes, and the files that could not be read.
 *
 * @param unreadable files that were given as notes and cannot be read; they make a verdict unclear
 * @param skippedFiles files that an import left out and that may hold notes
 */
public record ParsedNotes(List<Document> documents, List<Note.Unreadable> unreadable, List<Skipped> skippedFiles) {
    private static final int MAX_REASON = 160;

    public ParsedNotes {
        documents = List.copyOf(documents);
        unreadable = List.copyOf(unreadable);
        skippedFiles = List.copyOf(skippedFiles);
    }

    /**
     * A file or an include that was not read. It does not change the verdict, but an operator should read it.
     *
     * @param line of the include, counted from 1; 0 for a whole file
     * @param reason a phrase that follows the path, such as "includes a.adoc, which was not read"
     */
    public record Skipped(String path, int line, String reason) {
        public String sentence() {
            return path + (line > 0 ? ":" + line : "") + " " + reason;
        }
    }

    public static ParsedNotes of(List<Note> notes) {
        List<Document> documents = new ArrayList<>();
        List<Note.Unreadable> unreadable = new ArrayList<>();
        List<Skipped> skipped = new ArrayList<>();
        for (Note note : notes) {
            if (note instanceof SourceText source && note.path().endsWith(NoteNames.SKIPPED)) {
                String path = note.path().substring(0, note.path().length() - NoteNames.SKIPPED.length());
                skipped.add(new Skipped(
                        path, 0, Text.prefix("was not imported: " + Whitespace.fold(source.line(1)), MAX_REASON)));
            } else if (note instanceof SourceText source) {
                documents.add(DocumentReader.read(source));
            } else if (note instanceof Note.Unreadable bad) {
                unreadable.add(bad);
            }
        }
        Set<String> read = documents.stream().map(d -> d.source().path()).collect(Collectors.toSet());
        skipped.removeIf(file -> read.contains(file.path()));
        return new ParsedNotes(documents, unreadable, skipped);
    }

    /**
     * Selects the notes that matter for a hop. This includes notes about other releases that have general text, or that mention a release
     * series within the hop and so may announce a ban.
     */
    public ParsedNotes concerning(VersionHop hop) {
        List<Document> kept = new ArrayList<>();
        for (Document document : documents) {
            HopFinder.select(document, hop).ifPresent(kept::add);
        }
        return new ParsedNotes(kept, unreadable, skippedFiles);
    }

    /** The skipped files, and the includes whose target is not among these notes. */
    public List<Skipped> skipped() {
        List<Skipped> skipped = new ArrayList<>(skippedFiles);
        Set<String> paths = paths();
        documents.forEach(document -> unresolved(document, paths).forEach(i -> skipped.add(skipped(document, i))));
        return skipped;
    }

    /** Those of {@link #skipped()} that are not certainly about another release. */
    public List<Skipped> skipped(VersionHop hop) {
        List<Skipped> skipped = new ArrayList<>();
        skippedFiles.stream().filter(file -> mayConcern(file.path(), hop)).forEach(skipped::add);
        Set<String> paths = paths();
        for (Document document : documents) {
            List<Document.Include> includes = unresolved(document, paths);
            if (!includes.isEmpty()) {
                Sections sections = new Sections(document, hop);
                includes.stream()
                        .filter(include -> sections.at(include.place().start()) != Sections.Relation.OTHER)
                        .filter(include -> mayConcern(include.target(), hop))
                        .forEach(include -> skipped.add(skipped(document, include)));
            }
        }
        return skipped;
    }

    /** Describes the unreadable and damaged notes. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        unreadable.forEach(bad -> problems.add(bad.path() + " " + bad.problem()));
        for (Document document : documents) {
            document.damage().ifPresent(d -> problems.add(document.source().path() + ": " + d));
        }
        return problems;
    }

    private static boolean mayConcern(String path, VersionHop hop) {
        return FileNameVersions.read(path)
                .filter(name -> name.certainty() == Heading.Certainty.CERTAIN)
                .map(name -> name.isFor(hop) || name.isPartlyFor(hop))
                .orElse(true);
    }

    private Set<String> paths() {
        return documents.stream().map(d -> normalized(d.source().path())).collect(Collectors.toSet());
    }

    private static List<Document.Include> unresolved(Document document, Set<String> paths) {
        String path = document.source().path();
        String directory = path.substring(0, path.lastIndexOf('/') + 1);
        return document.includes().stream()
                .filter(include -> !paths.contains(normalized(directory + include.target())))
                .toList();
    }

    private static Skipped skipped(Document document, Document.Include include) {
        return new Skipped(
                document.source().path(),
                include.place().line(),
                Text.prefix("includes a file that was not read: " + include.target(), MAX_REASON));
    }

    private static String normalized(String path) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..") && !names.isEmpty() && !names.getLast().equals("..")) {
                names.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.addLast(name);
            }
        }
        return String.join("/", names);
    }
}
