/** Commands that take the coordinator's checked remedies. */
@NullMarked
package dev.rota.cli.command.recovery;

import org.jspecify.annotations.NullMarked;
