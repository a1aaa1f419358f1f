/** What the recipe classes share with Rota's programs. It is not part of the public API. */
@NullMarked
package dev.rota.contract.internal;

import org.jspecify.annotations.NullMarked;
