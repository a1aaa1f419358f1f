/** A recipe's templates, and the names of the values in them. */
@NullMarked
package dev.rota.contract.template;

import org.jspecify.annotations.NullMarked;
