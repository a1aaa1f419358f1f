/** Renders scripts and their runs. */
@NullMarked
package dev.rota.cli.view.script;

import org.jspecify.annotations.NullMarked;
