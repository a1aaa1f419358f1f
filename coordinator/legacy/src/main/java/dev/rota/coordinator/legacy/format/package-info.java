/** The frozen codecs of entries, snapshots and state changes of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.format;

import org.jspecify.annotations.NullMarked;
