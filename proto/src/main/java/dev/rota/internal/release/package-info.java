/** Downloads and packs the artifacts of releases, for the CLI and the coordinator. */
@NullMarked
package dev.rota.internal.release;

import org.jspecify.annotations.NullMarked;
