/** The offline commands that analyse release notes. */
@NullMarked
package dev.rota.coordinator.app.notes;

import org.jspecify.annotations.NullMarked;
