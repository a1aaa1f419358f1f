/** The gRPC adapters of the audit log, approvals and step log copies. */
@NullMarked
package dev.rota.coordinator.grpc.audit;

import org.jspecify.annotations.NullMarked;
