/** Join tokens, enrolment, renewal and revocation. */
@NullMarked
package dev.rota.coordinator.service.access;

import org.jspecify.annotations.NullMarked;
