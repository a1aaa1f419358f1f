/** Finds recipe files, reads their sections, and reports their errors and risky constructs. */
@NullMarked
package dev.rota.contract.loader;

import org.jspecify.annotations.NullMarked;
