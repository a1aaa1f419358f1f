/** Derives notifications from committed changes. */
@NullMarked
package dev.rota.coordinator.notification;

import org.jspecify.annotations.NullMarked;
