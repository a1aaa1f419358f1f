/** Plans upgrades. */
@NullMarked
package dev.rota.coordinator.plan.upgrade;

import org.jspecify.annotations.NullMarked;
