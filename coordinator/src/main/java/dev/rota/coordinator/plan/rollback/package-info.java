/** Plans rollbacks, restores and repairs. */
@NullMarked
package dev.rota.coordinator.plan.rollback;

import org.jspecify.annotations.NullMarked;
