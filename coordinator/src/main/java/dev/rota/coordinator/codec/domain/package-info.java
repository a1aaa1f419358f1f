/** Encodes plans, scripts and other domain values, and computes content addresses. */
@NullMarked
package dev.rota.coordinator.codec.domain;

import org.jspecify.annotations.NullMarked;
