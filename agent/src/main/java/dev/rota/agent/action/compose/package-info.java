/** The commands of the Compose script: each reads the host, asks the rules, and acts through Docker and Compose. */
@NullMarked
package dev.rota.agent.action.compose;

import org.jspecify.annotations.NullMarked;
