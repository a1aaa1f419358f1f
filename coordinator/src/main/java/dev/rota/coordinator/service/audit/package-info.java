/** Describes requests for the audit log, lists that log, and approves plans. */
@NullMarked
package dev.rota.coordinator.service.audit;

import org.jspecify.annotations.NullMarked;
