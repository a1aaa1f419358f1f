/** The format of a census, which agents and coordinators share. */
@NullMarked
package dev.rota.internal.census;

import org.jspecify.annotations.NullMarked;
