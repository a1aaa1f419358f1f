/** Encodes notifications for webhooks, for disk and for other coordinators. */
@NullMarked
package dev.rota.coordinator.codec.notification;

import org.jspecify.annotations.NullMarked;
