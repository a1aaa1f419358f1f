/** The frozen plans of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.plan;

import org.jspecify.annotations.NullMarked;
