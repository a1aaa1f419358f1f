/** Known certificates, their expiry, and the transactions that change who may connect. */
@NullMarked
package dev.rota.coordinator.runtime.access;

import org.jspecify.annotations.NullMarked;
