/** Commands for maintenance windows, freezes and the global pause. */
@NullMarked
package dev.rota.cli.command.calendar;

import org.jspecify.annotations.NullMarked;
