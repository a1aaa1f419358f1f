/** Interfaces and settings for delivering and storing notifications. */
@NullMarked
package dev.rota.coordinator.port.notification;

import org.jspecify.annotations.NullMarked;
