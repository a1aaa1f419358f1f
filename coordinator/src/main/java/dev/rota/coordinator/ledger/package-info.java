/** The committed state of the coordinator and the rules by which entries change it. */
@NullMarked
package dev.rota.coordinator.ledger;

import org.jspecify.annotations.NullMarked;
