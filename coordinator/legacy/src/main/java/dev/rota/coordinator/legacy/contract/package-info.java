/** The frozen versions and phases of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.contract;

import org.jspecify.annotations.NullMarked;
