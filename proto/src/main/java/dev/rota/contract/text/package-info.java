/** Digests, and the text forms of sizes, durations and progress that all programs share. */
@NullMarked
package dev.rota.contract.text;

import org.jspecify.annotations.NullMarked;
