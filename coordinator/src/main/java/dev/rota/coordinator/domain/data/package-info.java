/** The record of what step results prove about a cluster's data and backups. */
@NullMarked
package dev.rota.coordinator.domain.data;

import org.jspecify.annotations.NullMarked;
