/** Reads the configuration file and reports each error with its position. */
@NullMarked
package dev.rota.coordinator.config;

import org.jspecify.annotations.NullMarked;
