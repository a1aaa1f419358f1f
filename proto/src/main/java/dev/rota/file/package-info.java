/** Writes files durably and hashes them, the same way in all three programs. */
@NullMarked
package dev.rota.file;

import org.jspecify.annotations.NullMarked;
