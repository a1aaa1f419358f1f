/** Upgrades a real cluster repeatedly with injected faults, and checks each outcome. */
@NullMarked
package dev.rota.chaos;

import org.jspecify.annotations.NullMarked;
