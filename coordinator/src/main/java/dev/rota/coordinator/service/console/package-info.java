/** Sign-in to the web console, and the reads that only its pages need. */
@NullMarked
package dev.rota.coordinator.service.console;

import org.jspecify.annotations.NullMarked;
