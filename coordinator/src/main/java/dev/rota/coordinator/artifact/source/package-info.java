/** Reads GitHub releases, mirrors, registries and package lists, and verifies what it downloads. */
@NullMarked
package dev.rota.coordinator.artifact.source;

import org.jspecify.annotations.NullMarked;
