/** Operator requests independent of the transport: authorization, validation, execution and response. */
@NullMarked
package dev.rota.coordinator.service;

import org.jspecify.annotations.NullMarked;
