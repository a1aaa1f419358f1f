/** Serves sign-in links and HTML reports over gRPC. */
@NullMarked
package dev.rota.coordinator.grpc.console;

import org.jspecify.annotations.NullMarked;
