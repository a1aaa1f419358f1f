package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.action.OperatorAction.Topic;
import dev.rota.coordinator.notes.language.Condition;
import java.util.List;
import java.util.Optional;

/**
 * What the headings above a block say about the actions in it.
 *
 * @param subject the headings down to the one that names a subject, or empty; what is under it is one action
 * @param topic what the innermost heading with a topic is about
 * @param spared whether the section is for a database that the cluster does not use
 * @param automated whether the section describes how to stop or start the product
 * @param programming whether the section is about an interface for programmers
 */
record Section(
        Genre genre,
        List<String> subject,
        List<Condition> conditions,
        Optional<Due> due,
        Topic topic,
        boolean spared,
        boolean automated,
        boolean programming) {
    static final Section NONE =
            new Section(Genre.UNKNOWN, List.of(), List.of(), Optional.empty(), Topic.OTHER, false, false, false);
}
