/** The names and the question of {@code rota-agent join-all}. */
@NullMarked
package dev.rota.agent.app.setup;

import org.jspecify.annotations.NullMarked;
