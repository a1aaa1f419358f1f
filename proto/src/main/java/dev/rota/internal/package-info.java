/** Code that Rota's programs share. It is not part of the public API, and can change in any release. */
@NullMarked
package dev.rota.internal;

import org.jspecify.annotations.NullMarked;
