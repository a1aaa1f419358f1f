/** Keeps clients away from the containers of a release that has not passed its checks. */
@NullMarked
package dev.rota.agent.action.compose.barrier;

import org.jspecify.annotations.NullMarked;
