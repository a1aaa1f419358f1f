/** Starts, inspects and signals operating system processes. */
@NullMarked
package dev.rota.agent.exec;

import org.jspecify.annotations.NullMarked;
