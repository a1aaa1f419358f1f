/** Encodes journal records and snapshots, and applies recorded state changes. */
@NullMarked
package dev.rota.coordinator.codec;

import org.jspecify.annotations.NullMarked;
