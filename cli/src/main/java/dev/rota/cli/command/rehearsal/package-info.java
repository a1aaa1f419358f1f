/** The commands and options that rehearse an upgrade. */
@NullMarked
package dev.rota.cli.command.rehearsal;

import org.jspecify.annotations.NullMarked;
