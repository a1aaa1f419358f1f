/** Base classes and the context that all commands share. */
@NullMarked
package dev.rota.cli.command.base;

import org.jspecify.annotations.NullMarked;
