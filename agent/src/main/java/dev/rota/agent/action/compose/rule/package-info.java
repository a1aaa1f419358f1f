/** Pure rules over the model: what belongs together, and what is stopped, backed up and restored. */
@NullMarked
package dev.rota.agent.action.compose.rule;

import org.jspecify.annotations.NullMarked;
