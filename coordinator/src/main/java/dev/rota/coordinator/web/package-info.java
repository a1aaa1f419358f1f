/** The web console: turns HTTP requests into calls of the service layer, and their results into pages. */
@NullMarked
package dev.rota.coordinator.web;

import org.jspecify.annotations.NullMarked;
