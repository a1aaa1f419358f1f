/** Validates operator requests and converts them to domain values. */
@NullMarked
package dev.rota.coordinator.service.request;

import org.jspecify.annotations.NullMarked;
