/** Parses option values: keywords, durations, times and zones. */
@NullMarked
package dev.rota.cli.command.option;

import org.jspecify.annotations.NullMarked;
