/** Brings the nodes of a lost host back on an empty one. */
@NullMarked
package dev.rota.agent.host;

import org.jspecify.annotations.NullMarked;
