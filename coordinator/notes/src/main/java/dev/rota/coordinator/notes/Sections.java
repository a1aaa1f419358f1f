package dev.rota.coordinator.notes;

import dev.rota.coordinator.notes.language.VersionHop;
import dev.rota.coordinator.notes.scope.NoteScope;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.Document;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Selects the parts of a note that apply to a hop: those under a heading that names it, or under no release heading.
 */
final class Sections {
    /** By the position at which each block starts. */
    private final NavigableMap<Integer, Relation> relations = new TreeMap<>();
    /** The relation of text under no release heading. */
    private final Relation unlabelled;

    /** How a block relates to the hop. */
    enum Relation {
        /** It is about the hop. */
        HOP,
        /** It is about the release that the hop stays in. Only sentences that name a release within the hop count. */
        PARTLY,
        /** It is about all hops. */
        GENERAL,
        /** It is about other hops. */
        OTHER
    }

    /** A note that was chosen for the hop is read whole if its headings name just one release, even another one. */
    Sections(Document document, VersionHop hop) {
        NoteScope scope = new NoteScope(document, hop);
        boolean single = scope.releases() <= 1;
        boolean whole = document.chosen() && single && !scope.hasSectionForHop();
        if (!document.chosen() && scope.namedForOther()) {
            this.unlabelled = Relation.OTHER;
        } else {
            this.unlabelled = (single || scope.namesOnlyHop()) && scope.namedForHop() ? Relation.HOP : Relation.GENERAL;
        }
        for (int i = 0; i < document.blocks().size(); i++) {
            Relation relation = switch (scope.of(i)) {
                case HOP -> Relation.HOP;
                case PARTLY -> whole ? unlabelled : Relation.PARTLY;
                case OTHER -> whole ? unlabelled : Relation.OTHER;
                case NONE -> unlabelled;
            };
            relations.put(document.blocks().get(i).pieces().get(0).start(), relation);
        }
    }

    Relation of(Block block) {
        return at(block.pieces().get(0).start());
    }

    /** The relation of the text at a position of the source. */
    Relation at(int offset) {
        Map.Entry<Integer, Relation> block = relations.floorEntry(offset);
        return block == null ? unlabelled : block.getValue();
    }
}
