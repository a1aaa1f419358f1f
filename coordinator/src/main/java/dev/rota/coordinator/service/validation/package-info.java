/** Checks uploaded releases and archives before they are committed. */
@NullMarked
package dev.rota.coordinator.service.validation;

import org.jspecify.annotations.NullMarked;
