/** The gRPC server: mutual TLS, caller identity, connection limits and error mapping. */
@NullMarked
package dev.rota.coordinator.grpc.transport;

import org.jspecify.annotations.NullMarked;
