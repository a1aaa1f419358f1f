/** Follows a rollout or script run as a live screen, plain lines or JSON. */
@NullMarked
package dev.rota.cli.command.watch;

import org.jspecify.annotations.NullMarked;
