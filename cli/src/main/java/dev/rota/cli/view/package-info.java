/** Formatting that all views share. Views are pure functions from responses to text or JSON. */
@NullMarked
package dev.rota.cli.view;

import org.jspecify.annotations.NullMarked;
