/** Run-time changes of the inventory, and reloads of the configuration. */
@NullMarked
package dev.rota.coordinator.runtime.inventory;

import org.jspecify.annotations.NullMarked;
