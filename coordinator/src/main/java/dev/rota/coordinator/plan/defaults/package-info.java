/** The plan options that a cluster stores as its defaults. */
@NullMarked
package dev.rota.coordinator.plan.defaults;

import org.jspecify.annotations.NullMarked;
