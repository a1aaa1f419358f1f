/** External probes, blockers and downtime budgets. */
@NullMarked
package dev.rota.coordinator.domain.monitoring;

import org.jspecify.annotations.NullMarked;
