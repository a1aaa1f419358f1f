/** What the audit log and the step logs need from other coordinators and from the disk. */
@NullMarked
package dev.rota.coordinator.port.audit;

import org.jspecify.annotations.NullMarked;
