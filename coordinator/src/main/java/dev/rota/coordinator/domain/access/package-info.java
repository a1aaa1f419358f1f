/** Join tokens, known certificates and revocations. */
@NullMarked
package dev.rota.coordinator.domain.access;

import org.jspecify.annotations.NullMarked;
