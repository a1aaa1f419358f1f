/** The effects of steps on a cluster's data, and the rules that every plan must keep. */
@NullMarked
package dev.rota.coordinator.plan.data;

import org.jspecify.annotations.NullMarked;
