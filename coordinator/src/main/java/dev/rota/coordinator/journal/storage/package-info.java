/** The journal's files: log segments, snapshots, votes and member identity. */
@NullMarked
package dev.rota.coordinator.journal.storage;

import org.jspecify.annotations.NullMarked;
