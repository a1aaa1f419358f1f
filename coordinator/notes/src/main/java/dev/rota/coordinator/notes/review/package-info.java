/** Rates how likely a passage of the notes is to matter for an upgrade, without relying on the phrases of any rule. */
@NullMarked
package dev.rota.coordinator.notes.review;

import org.jspecify.annotations.NullMarked;
