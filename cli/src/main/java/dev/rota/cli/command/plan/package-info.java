/** Commands that create and apply plans, with their shared options. */
@NullMarked
package dev.rota.cli.command.plan;

import org.jspecify.annotations.NullMarked;
