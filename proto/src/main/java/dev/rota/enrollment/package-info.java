/** Joining an installation and renewing certificates, as agents and the CLI both do. */
@NullMarked
package dev.rota.enrollment;

import org.jspecify.annotations.NullMarked;
