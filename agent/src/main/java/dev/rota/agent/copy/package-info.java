/** The copies of backups in a restic repository, and the setup that lets an empty host use them. */
@NullMarked
package dev.rota.agent.copy;

import org.jspecify.annotations.NullMarked;
