/** The gRPC service that agents connect to. */
@NullMarked
package dev.rota.coordinator.grpc.agent;

import org.jspecify.annotations.NullMarked;
