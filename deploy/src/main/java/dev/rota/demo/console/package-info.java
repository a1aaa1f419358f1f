/** What the demo prints: its transcript, and commands for the user to paste. */
@NullMarked
package dev.rota.demo.console;

import org.jspecify.annotations.NullMarked;
