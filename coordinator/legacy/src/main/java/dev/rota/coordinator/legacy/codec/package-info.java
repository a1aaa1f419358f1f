/** The frozen codecs of plans and rollouts of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.codec;

import org.jspecify.annotations.NullMarked;
