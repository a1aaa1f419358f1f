/** Reads script files, and starts and controls their runs. */
@NullMarked
package dev.rota.cli.command.script;

import org.jspecify.annotations.NullMarked;
