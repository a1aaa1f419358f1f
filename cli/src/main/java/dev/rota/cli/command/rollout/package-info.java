/** Commands that inspect and control rollouts. */
@NullMarked
package dev.rota.cli.command.rollout;

import org.jspecify.annotations.NullMarked;
