package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import dev.rota.coordinator.notes.text.Block;
import dev.rota.coordinator.notes.text.BlockKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows a note's steps that stop and start the product, to tell when the steps among them are due. */
final class Procedure {
    private static final Set<String> STOP = Lexicon.set("stop|shut|shutdown");
    private static final Set<String> PRODUCT = Lexicon.set("server|servers|service|services|node|nodes|cluster");

    private final Set<String> names;
    private List<String> section = List.of();
    private Due reached = Due.BEFORE;

    Procedure(Set<String> names) {
        this.names = names;
    }

    /** Reads the next sentence of the note. */
    void read(Wording w) {
        Block block = w.sentence().block();
        List<String> headings = block.headings();
        boolean inside = headings.size() >= section.size()
                && headings.subList(0, section.size()).equals(section);
        if (!inside) {
            reached = Due.BEFORE;
        }
        boolean step = block.kind() == BlockKind.LIST_ITEM || block.kind() == BlockKind.HEADING;
        if (step && stopsOrStarts(w)) {
            boolean stops = STOP.contains(w.word(w.head()));
            section = stops ? headings : section;
            reached = stops ? Due.BETWEEN : begun() ? Due.AFTER : reached;
        }
    }

    /** Whether a sentence or heading tells the reader to stop or to start the product, which Rota does. */
    boolean stopsOrStarts(Wording w) {
        int head = w.head();
        boolean starts = w.word(head).equals("start") && !w.word(head + 1).equals("from");
        return (starts || STOP.contains(w.word(head))) && namesProduct(w, head);
    }

    private boolean namesProduct(Wording w, int verb) {
        for (int i = verb + 1; i <= verb + 4; i++) {
            if (names.contains(w.word(i)) || PRODUCT.contains(w.word(i))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the product has been stopped in the section being read. */
    boolean begun() {
        return reached != Due.BEFORE;
    }

    /** The time that a sentence or heading names. */
    static Optional<Due> named(Wording w) {
        if (w.has(Signal.BEFORE)) {
            boolean between = w.has(Signal.BEFORE_START) && w.has(Signal.AFTER, Signal.BETWEEN);
            return Optional.of(between ? Due.BETWEEN : Due.BEFORE);
        }
        if (w.has(Signal.BETWEEN)) {
            return Optional.of(Due.BETWEEN);
        }
        boolean after = (w.has(Signal.AFTER) && !w.has(Signal.PLATFORM_UPGRADE))
                || w.word(w.tokens().size() - 1).equals("afterwards");
        return after ? Optional.of(Due.AFTER) : Optional.empty();
    }

    /**
     * When a cue is due. What the new release cannot start without comes first, even if it shows "after the upgrade".
     *
     * @param context the time that its heading, its paragraph or the introduction of its list names
     */
    Due due(Wording w, Cue cue, Optional<Due> context) {
        if (!cue.request() || w.has(Signal.BREAKAGE)) {
            return Due.BEFORE;
        }
        Due usual = cue.topic() == Topic.REINDEX ? Due.AFTER : reached;
        return named(w).filter(due -> due != Due.BEFORE || reached != Due.BETWEEN)
                .or(() -> context)
                .orElse(usual);
    }
}
