/** The durable record of steps and of the highest coordinator term. */
@NullMarked
package dev.rota.agent.job.store;

import org.jspecify.annotations.NullMarked;
