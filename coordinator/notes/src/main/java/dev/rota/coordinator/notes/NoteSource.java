package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.text.Note;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A product's notes. Callers receive only the results of analyses, so the source decides how much parsed text is in memory. */
public interface NoteSource {
    NoteSource NONE = of(List.of());

    /**
     * Applies a pure function to the notes.
     *
     * @param key a name and everything else that the result depends on; the source may reuse the result of an equal key
     */
    <T> T analyse(List<?> key, Function<ParsedNotes, T> analysis);

    /** A sentence that names the stored files that the recipe does not count as notes. */
    default Optional<String> ignored() {
        return Optional.empty();
    }

    default boolean isEmpty() {
        return analyse(List.of("empty"), notes -> notes.equals(ParsedNotes.of(List.of())));
    }

    static NoteSource of(List<Note> notes) {
        ParsedNotes parsed = ParsedNotes.of(notes);
        return new NoteSource() {
            @Override
            public <T> T analyse(List<?> key, Function<ParsedNotes, T> analysis) {
                return analysis.apply(parsed);
            }
        };
    }
}
