/** The adviser, which finds the ways out of a cluster's trouble and checks each with the planners and the engine. */
@NullMarked
package dev.rota.coordinator.service.recovery;

import org.jspecify.annotations.NullMarked;
