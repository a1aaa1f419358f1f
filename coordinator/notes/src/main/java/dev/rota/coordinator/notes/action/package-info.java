/** Finds the actions that release notes ask of an operator, other than SQL. It has no part in the verdict. */
@NullMarked
package dev.rota.coordinator.notes.action;

import org.jspecify.annotations.NullMarked;
