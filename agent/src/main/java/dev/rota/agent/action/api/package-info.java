/** The interface that actions implement, with their inputs, results and shared helpers. */
@NullMarked
package dev.rota.agent.action.api;

import org.jspecify.annotations.NullMarked;
