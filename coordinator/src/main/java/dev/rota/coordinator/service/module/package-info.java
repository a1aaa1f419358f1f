/** Shows the modules of nodes to operators. */
@NullMarked
package dev.rota.coordinator.service.module;

import org.jspecify.annotations.NullMarked;
