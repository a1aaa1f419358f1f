/** Backup, restore, and recovery from a lost majority. */
@NullMarked
package dev.rota.coordinator.app.recovery;

import org.jspecify.annotations.NullMarked;
