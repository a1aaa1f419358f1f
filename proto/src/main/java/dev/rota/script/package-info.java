/** Reads script files, for the command line and the console. */
@NullMarked
package dev.rota.script;

import org.jspecify.annotations.NullMarked;
