/** Turns plans into requests, and requests and remedies into text. */
@NullMarked
package dev.rota.coordinator.runtime.remedy;

import org.jspecify.annotations.NullMarked;
