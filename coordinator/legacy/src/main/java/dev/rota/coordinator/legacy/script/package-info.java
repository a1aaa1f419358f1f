/** The frozen script runs of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.script;

import org.jspecify.annotations.NullMarked;
