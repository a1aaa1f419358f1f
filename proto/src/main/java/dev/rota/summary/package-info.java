/** The statements about plans, rollouts, backups and rehearsals that the command line and the console both show. */
@NullMarked
package dev.rota.summary;

import org.jspecify.annotations.NullMarked;
