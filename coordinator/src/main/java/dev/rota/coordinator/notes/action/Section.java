package dev.rota.coordinator.notes.action;

import dev.rota.coordinator.notes.action.OperatorAction.Due;
import dev.rota.coordinator.notes.language.Condition;
import java.util.List;
import java.util.Optional;

/**
 * What the headings above a block say about the actions in it.
 *
 * @param subject the headings down to the one that names a subject, or empty; what is under it is one action
 * @param spared whether the section is for a database that the cluster does not use
 */
record Section(Genre genre, List<String> subject, List<Condition> conditions, Optional<Due> due, boolean spared) {}
