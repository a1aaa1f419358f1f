/** Rules that follow the product's own cluster during a rollout: its quorum, its leader and its finalization. */
@NullMarked
package dev.rota.coordinator.rollout.cluster;

import org.jspecify.annotations.NullMarked;
