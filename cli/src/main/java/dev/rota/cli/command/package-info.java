/** The root of the command tree, with help, completion and error reporting. */
@NullMarked
package dev.rota.cli.command;

import org.jspecify.annotations.NullMarked;
