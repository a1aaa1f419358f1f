/** Reads the files and paths that users supply, the same way in all three programs. */
@NullMarked
package dev.rota.input;

import org.jspecify.annotations.NullMarked;
