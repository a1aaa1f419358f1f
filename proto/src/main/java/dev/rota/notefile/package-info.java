/** The names of release note files, on which the CLI and the coordinator agree. */
@NullMarked
package dev.rota.notefile;

import org.jspecify.annotations.NullMarked;
