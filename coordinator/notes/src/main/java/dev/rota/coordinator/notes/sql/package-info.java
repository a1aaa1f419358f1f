/** Finds SQL in release notes and checks whether it can run. */
@NullMarked
package dev.rota.coordinator.notes.sql;

import org.jspecify.annotations.NullMarked;
