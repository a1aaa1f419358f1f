/** The connection to the coordinator; the only package that uses gRPC. */
@NullMarked
package dev.rota.agent.link;

import org.jspecify.annotations.NullMarked;
