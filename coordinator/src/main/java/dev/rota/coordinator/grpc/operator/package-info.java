/** Adapts operator gRPC calls and streams to the service layer. */
@NullMarked
package dev.rota.coordinator.grpc.operator;

import org.jspecify.annotations.NullMarked;
