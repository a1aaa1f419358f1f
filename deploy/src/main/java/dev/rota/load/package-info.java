/** A small load balancer for a cluster under test, and clients that count failures. */
@NullMarked
package dev.rota.load;

import org.jspecify.annotations.NullMarked;
