/** Writes audit events to the journal, and copies step logs between coordinators. */
@NullMarked
package dev.rota.coordinator.runtime.audit;

import org.jspecify.annotations.NullMarked;
