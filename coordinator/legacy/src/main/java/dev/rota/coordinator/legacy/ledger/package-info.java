/** The frozen state machine of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.ledger;

import org.jspecify.annotations.NullMarked;
