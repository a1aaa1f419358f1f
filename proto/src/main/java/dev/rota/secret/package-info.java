/** Finds secrets in text, also in encoded or truncated form, and masks them. */
@NullMarked
package dev.rota.secret;

import org.jspecify.annotations.NullMarked;
