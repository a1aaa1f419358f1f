/** Releases and stored release notes. */
@NullMarked
package dev.rota.coordinator.domain.catalogue;

import org.jspecify.annotations.NullMarked;
