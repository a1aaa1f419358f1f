/** The gRPC service and clients that coordinators use with each other. */
@NullMarked
package dev.rota.coordinator.grpc.peer;

import org.jspecify.annotations.NullMarked;
