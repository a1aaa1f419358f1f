/** Keeps the proxies in front of a service working. */
@NullMarked
package dev.rota.agent.action.compose.proxy;

import org.jspecify.annotations.NullMarked;
