/** The secrets that the agent knows, and their removal from its messages. */
@NullMarked
package dev.rota.agent.secret;

import org.jspecify.annotations.NullMarked;
