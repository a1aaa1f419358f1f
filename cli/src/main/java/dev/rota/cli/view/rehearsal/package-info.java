/** Renders rehearsals. */
@NullMarked
package dev.rota.cli.view.rehearsal;

import org.jspecify.annotations.NullMarked;
