/** A loaded recipe and its sections. */
@NullMarked
package dev.rota.contract.recipe;

import org.jspecify.annotations.NullMarked;
