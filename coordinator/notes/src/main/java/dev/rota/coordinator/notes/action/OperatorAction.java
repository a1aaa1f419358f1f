package dev.rota.coordinator.notes.action;

import java.util.List;

/**
 * Something that a note asks an operator to do.
 *
 * @param summary one line
 * @param lines the sentences and code of the note that describe it
 * @param commands the commands to run, if the action consists of nothing else
 */
public record OperatorAction(Topic topic, Due due, String summary, List<String> lines, List<String> commands) {
    public OperatorAction {
        lines = List.copyOf(lines);
        commands = List.copyOf(commands);
    }

    /** What an action is about. */
    public enum Topic {
        REQUIREMENT,
        REMOVAL,
        RENAME,
        REINDEX,
        CONFIGURATION,
        PROXY,
        DNS,
        COMMAND,
        OTHER
    }

    /** When an action is due. */
    public enum Due {
        /** Before the first node is taken out. */
        BEFORE,
        /** After the old release has stopped, and before the new one starts. */
        BETWEEN,
        /** When all nodes run the new release. */
        AFTER
    }
}
