/** Calls of the program restic, which stores the copies of backups. */
@NullMarked
package dev.rota.internal.restic;

import org.jspecify.annotations.NullMarked;
