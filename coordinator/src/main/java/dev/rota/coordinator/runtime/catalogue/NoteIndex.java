package dev.rota.coordinator.runtime.catalogue;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.notes.FoundHop;
import dev.rota.coordinator.notes.HopFinder;
import dev.rota.coordinator.notes.ParsedNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An index of a product's notes and the hops they cover.
 *
 * @param hops the hops that the notes name, ordered by target release; at most {@link #MAX_HOPS}
 * @param hopCount the number of hops that the notes name
 * @param problems notes and parts of notes that were not read, and why
 */
public record NoteIndex(List<NoteRef> refs, List<FoundHop> hops, int hopCount, List<String> problems) {
    /** The maximum number of hops in the index. A real product has a few hundred. */
    public static final int MAX_HOPS = 20_000;

    static NoteIndex of(List<NoteRef> refs, ParsedNotes parsed, Optional<String> ignored) {
        List<String> problems = new ArrayList<>(parsed.problems());
        ignored.ifPresent(sentence -> problems.add(0, sentence));
        parsed.skipped().forEach(skipped -> problems.add(skipped.sentence()));
        List<FoundHop> hops = HopFinder.find(parsed.documents());
        return new NoteIndex(
                List.copyOf(refs),
                List.copyOf(hops.subList(0, Math.min(hops.size(), MAX_HOPS))),
                hops.size(),
                List.copyOf(problems));
    }

    /** The hops that lead to a release. */
    public List<FoundHop> to(Version release) {
        return hops.stream().filter(hop -> hop.to().contains(release)).toList();
    }

    /** The notes that mention a hop to a release. */
    public List<NoteRef> notesTo(Version release) {
        List<String> files = to(release).stream().map(FoundHop::file).distinct().toList();
        return refs.stream().filter(ref -> files.contains(ref.path())).toList();
    }

    /** The size of all notes together. */
    public long sizeBytes() {
        return refs.stream().mapToLong(NoteRef::sizeBytes).sum();
    }
}
