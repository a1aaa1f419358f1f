/** Plans the upgrade of Rota itself. */
@NullMarked
package dev.rota.coordinator.plan.self;

import org.jspecify.annotations.NullMarked;
