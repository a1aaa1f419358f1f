/** Versions, their order and ranges, and the rules for the path between two releases. */
@NullMarked
package dev.rota.contract.version;

import org.jspecify.annotations.NullMarked;
