/** The rota-agent program: command line, logging and wiring. */
@NullMarked
package dev.rota.agent.app;

import org.jspecify.annotations.NullMarked;
