/** The certificate authority, identities, TLS trust and private files. */
@NullMarked
package dev.rota.coordinator.security;

import org.jspecify.annotations.NullMarked;
