/** The audit log and the approvals of plans. */
@NullMarked
package dev.rota.coordinator.domain.audit;

import org.jspecify.annotations.NullMarked;
