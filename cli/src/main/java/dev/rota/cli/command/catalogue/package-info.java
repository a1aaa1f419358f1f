/** Commands for releases, release notes and recipes. */
@NullMarked
package dev.rota.cli.command.catalogue;

import org.jspecify.annotations.NullMarked;
