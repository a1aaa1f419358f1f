/** Planning with a cluster's default options. */
@NullMarked
package dev.rota.coordinator.runtime.defaults;

import org.jspecify.annotations.NullMarked;
