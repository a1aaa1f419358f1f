/** The gRPC services for tokens, enrolment, renewal and identities. */
@NullMarked
package dev.rota.coordinator.grpc.access;

import org.jspecify.annotations.NullMarked;
