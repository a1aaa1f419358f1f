/** Reads and compares schema listings, without I/O. */
@NullMarked
package dev.rota.agent.schema;

import org.jspecify.annotations.NullMarked;
