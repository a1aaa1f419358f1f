package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.text.Sentence;
import java.util.List;

/**
 * An action and its place in a note.
 *
 * @param sentence the sentence that names it best
 * @param focus where the decisive words of that sentence start in its block
 * @param conditions what all of it depends on, as written
 * @param binding whether a rollout waits for it; otherwise it is advice
 */
public record FoundAction(
        OperatorAction action,
        Sentence sentence,
        int focus,
        int firstLine,
        int lastLine,
        List<String> conditions,
        boolean binding) {
    public FoundAction {
        conditions = List.copyOf(conditions);
    }
}
