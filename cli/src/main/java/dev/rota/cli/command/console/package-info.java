/** Console I/O: streams, terminal, progress line, live screen and Ctrl-C. */
@NullMarked
package dev.rota.cli.command.console;

import org.jspecify.annotations.NullMarked;
