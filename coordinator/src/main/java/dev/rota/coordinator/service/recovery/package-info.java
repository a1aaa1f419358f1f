/** Connects the adviser to the operator API: it reads plan requests, and converts advice to messages. */
@NullMarked
package dev.rota.coordinator.service.recovery;

import org.jspecify.annotations.NullMarked;
