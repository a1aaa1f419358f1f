/** The frozen inventory, calendar and observations of journal formats 1 to 6. Do not change. */
@NullMarked
package dev.rota.coordinator.legacy.domain;

import org.jspecify.annotations.NullMarked;
