/** Takes a remedy to its end, whether or not its client stays. */
@NullMarked
package dev.rota.coordinator.service.remedy;

import org.jspecify.annotations.NullMarked;
