/** Evaluates recipe conditions and queries without changing the node. */
@NullMarked
package dev.rota.agent.action.observe;

import org.jspecify.annotations.NullMarked;
