/** Manages releases and release notes, and replicates their files. */
@NullMarked
package dev.rota.coordinator.runtime.catalogue;

import org.jspecify.annotations.NullMarked;
