/** Builds operator responses from the state. */
@NullMarked
package dev.rota.coordinator.service.view;

import org.jspecify.annotations.NullMarked;
