/** Plans operations that keep the installed release: restart, patch and reload. */
@NullMarked
package dev.rota.coordinator.plan.maintenance;

import org.jspecify.annotations.NullMarked;
