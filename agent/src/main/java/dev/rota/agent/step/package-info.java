/** The pure state machine of one step: no clock, files or threads. */
@NullMarked
package dev.rota.agent.step;

import org.jspecify.annotations.NullMarked;
