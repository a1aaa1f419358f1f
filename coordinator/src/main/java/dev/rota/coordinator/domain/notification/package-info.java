/** Notifications and their delivery backlog. */
@NullMarked
package dev.rota.coordinator.domain.notification;

import org.jspecify.annotations.NullMarked;
