/** What an operator whose role is limited to some clusters may see and change. */
@NullMarked
package dev.rota.coordinator.service.rights;

import org.jspecify.annotations.NullMarked;
