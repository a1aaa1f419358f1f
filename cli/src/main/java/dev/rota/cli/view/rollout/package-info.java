/** Renders rollouts, their progress and their holds. */
@NullMarked
package dev.rota.cli.view.rollout;

import org.jspecify.annotations.NullMarked;
