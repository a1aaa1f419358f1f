/** Signing in to the console through OpenID Connect. */
@NullMarked
package dev.rota.coordinator.web.oidc;

import org.jspecify.annotations.NullMarked;
