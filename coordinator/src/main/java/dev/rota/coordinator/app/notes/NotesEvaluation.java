package dev.rota.coordinator.app.notes;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.notes.Finding;
import dev.rota.coordinator.notes.HopDecision;
import dev.rota.coordinator.notes.NotesReading;
import dev.rota.coordinator.notes.ParsedNotes;
import dev.rota.coordinator.notes.language.Assumptions;
import dev.rota.coordinator.notes.language.ReleaseRange;
import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.text.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Evaluates a table of hops, reading each note file once. */
final class NotesEvaluation {
    private static final Set<String> MODULES = Set.of("app", "apps", "module", "modules", "plugin", "plugins");

    private final Path root;
    private final Recipes recipes;
    private final Map<String, ParsedNotes> notes = new TreeMap<>();

    NotesEvaluation(Path root, Recipes recipes) {
        this.recipes = recipes;
        this.root = root.toAbsolutePath().normalize();
    }

    /** The result for one row. */
    record Answer(NotesRow row, Mode mode, String code, Optional<Finding> evidence, Optional<NotesReading> reading) {
        /** The fields, separated by tabs. */
        String line() {
            String place = evidence.map(f -> f.file() + "\t" + f.firstLine() + "\t" + f.lastLine() + "\t" + f.quote())
                    .orElse(row.file() + "\t\t\t");
            return row.product() + "\t" + row.from() + "\t" + row.to() + "\t" + mode.label() + "\t" + code + "\t"
                    + place;
        }
    }

    Answer answer(NotesRow row) throws IOException {
        if (MODULES.contains(row.from()) && MODULES.contains(row.to())) {
            // Modules are reloaded node by node, whatever the product's notes say about upgrades.
            return new Answer(row, Mode.SOFT, "PROCEDURE_DEFAULT", Optional.empty(), Optional.empty());
        }
        Optional<Version> from = version(row.from());
        Optional<Version> to = version(row.to());
        if (from.isEmpty() || to.isEmpty()) {
            return new Answer(row, Mode.FULL_STOP, "NOTES_UNCLEAR", Optional.empty(), Optional.empty());
        }
        HopDecision decision = HopDecision.of(
                NotesProduct.of(row.product(), recipes),
                new VersionHop(from.get(), to.get()),
                parsed(row.file()),
                Assumptions.none());
        return new Answer(
                row,
                Mode.softIf(decision.soft()),
                decision.code(),
                decision.evidence(),
                Optional.of(decision.reading()));
    }

    /** Parses the first word as a version. A range such as 2.1.1x yields its lowest version. */
    private static Optional<Version> version(String text) {
        String word = text.strip().split(" ", 2)[0];
        return Version.tryParse(word).or(() -> ReleaseRange.of(word).map(ReleaseRange::low));
    }

    /** Whether a file of the table is below the root. */
    boolean exists(String file) {
        Path path = root.resolve(file).normalize();
        return !file.isEmpty() && path.startsWith(root) && Files.isRegularFile(path);
    }

    private ParsedNotes parsed(String file) throws IOException {
        if (!notes.containsKey(file)) {
            Note note = exists(file)
                    ? NotesFiles.read(root.resolve(file).normalize(), file)
                    : new Note.Unreadable(file, "does not exist");
            notes.put(file, ParsedNotes.of(List.of(note)));
        }
        return notes.getOrDefault(file, ParsedNotes.of(List.of()));
    }
}
