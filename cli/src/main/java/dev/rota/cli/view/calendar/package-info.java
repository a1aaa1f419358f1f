/** Renders maintenance windows, freezes and the global pause. */
@NullMarked
package dev.rota.cli.view.calendar;

import org.jspecify.annotations.NullMarked;
