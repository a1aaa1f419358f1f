/** Orders nodes and phases into batches and estimates their duration. */
@NullMarked
package dev.rota.coordinator.plan.layout;

import org.jspecify.annotations.NullMarked;
